// SPDX-License-Identifier: GPL-3.0-or-later
// The same transactions as PostgreSQL and MariaDB list them, made by the managers themselves: whose they are and which belong together.
#include "xa/databases/maker.h"

#include "support/test_main.h"
#include "xa/databases/judge.h"

using namespace indoubt::databases;

class MakerTest : public QObject {
    Q_OBJECT

  private slots:
    void each_manager_is_known_by_its_ids_data() {
        QTest::addColumn<QString>("gid");
        QTest::addColumn<QString>("manager");
        QTest::addColumn<QString>("instance");
        const auto row = [](const char* gid, const char* manager, const char* instance = "") {
            QTest::newRow(gid) << QString(gid) << QString(manager) << QString(instance);
        };
        row("131077_AAAAAAAAAAAAAP//fwAAAQAApKtrJwv+AAAAAm5vZGUx_AAAAAAAAAAAAAP//fwAAAQAApKtrJwv+AAAABgAAAAAAAAAA", "narayana", "node1");
        row("131077_AAAAAAAAAAAAAP//fwAAAQAAhJ9rJwwBAAAAAm5vZGUx_AAAAAAAAAAAAAP//fwAAAQAAhJ9rJwwBAAAABgAAAAAAAAAA", "narayana", "node1");
        row("131077_AAAAAAAAAAAAAP//fwAAAQAAk1drJwwIAAAAAm5vZGUy_AAAAAAAAAAAAAP//fwAAAQAAk1drJwwIAAAAAwAAAAAAAAAA", "narayana", "node2");
        row("1096044365_cGF5bWVudHMtYTE3OTc3MjExNTI3MjgwMDAwMQ==_cGF5bWVudHMtYTI=", "atomikos", "payments-a");
        row("1114926712_cGF5LW5vZGUtMwAAAAAAKLX7AAAAAQ==_cGF5LW5vZGUtMwAAAAAAKLYuAAAAAg==", "bitronix", "pay-node-3");
        row("1114926712_cGF5LW5vZGUtMQAAAAAAKMqjAAAAAQ==_cGF5LW5vZGUtMQAAAAAAKMq8AAAAAg==", "bitronix", "pay-node-1");
        row("1114926712_MTI3LjAuMC4xAAAAAAAo1JEAAAAB_MTI3LjAuMC4xAAAAAAAo1MQAAAAC", "bitronix", "127.0.0.1");
        row("9752_MTAuMjAuMC41OjgwOTE6OTg2NDQzNDU4ODM2NDgwMQ==_LTk4NjQ0MzQ1ODgzNjQ4MDI=", "seata", "10.20.0.5:8091");
        row("_sa_0ec03c65aaa4e8514dc04a5902d45ebe", "sqlalchemy");
        row("pg_gid_24597_1114", "subscription");
        row("9f21a5a5-91d9-4f9c-b81b-4ebf6cd0dde0:6644", "npgsql");
        row("9f21a5a5-91d9-4f9c-b81b-4ebf6cd0dde0/6644", "npgsql");
        row("citus_0_1496350_7_0", "citus");
        row("pgfdw_731_16402_5411_front_1", "postgres-fdw-plus", "front_1");
        row("pgfdw_731_16402_5411_null", "postgres-fdw-plus");
        // The ids of these three are built by following their generators' source: PgDog's TwoPcTransactionOnShard, SemanticXidGenerator
        // of Flink and of SeaTunnel, and Flink's TransactionId. The programs themselves were not run.
        row("__pgdog_2pc_18446744073709551614_0", "pgdog");
        row("__pgdog_2pc_3fa94c01_1678_1", "pgdog", "3fa94c01");
        row("__pgdog_2pc_1_3fa94c01_1678_1", "pgdog", "1_3fa94c01");
        row("201_XxyeCns9TGKo4fCdM7fCFAIAAAAHAAAAAAAAAA==_mtJBfg==", "flink", "5f1c9e0a7b3d4c62a8e1f09d33b7c214");
        row("202_XxyeCns9TGKo4fCdM7fCFAAAAAIAAAAAAAAAAAAAAAAAAA==_AAAABAAAAAAAAAAHAA==", "flink", "5f1c9e0a7b3d4c62a8e1f09d33b7c214");
        row("201_OTAxMjM0NTY3ODkwMTIzNzc3AAAAAAAAAAAAAAAAAAABAAAAYMC4sKIBAAA=_mtJBfg==", "seatunnel", "901234567890123777");
        row("201_ZzE=_Yg==", "unknown");
        row("42_b3JkZXItNzc=_cGctYQ==", "unknown");
        row("0_ZzE=_Yg==", "unknown");
        row("plain name", "unknown");
        row("", "unknown");
    }
    void each_manager_is_known_by_its_ids() {
        QFETCH(QString, gid);
        QFETCH(QString, manager);
        QFETCH(QString, instance);
        const Maker maker = maker_of_gid(gid.toStdString());
        QCOMPARE(QString::fromStdString(std::string(word(maker.manager))), manager);
        QCOMPARE(QString::fromStdString(maker.instance), instance);
        QCOMPARE(maker.leave_alone, manager == "subscription");
    }

    void branches_of_one_transaction_are_grouped_over_both_databases_data() {
        QTest::addColumn<QString>("gid");
        QTest::addColumn<QString>("sql");
        QTest::newRow("narayana") << "131077_AAAAAAAAAAAAAP//fwAAAQAApKtrJwv+AAAAAm5vZGUx_AAAAAAAAAAAAAP//fwAAAQAApKtrJwv+AAAABgAAAAAAAAAA"
                                  << "X'00000000000000000000ffff7f0000010000a4ab6b270bfe000000026e6f646531',"
                                     "X'00000000000000000000ffff7f0000010000a4ab6b270bfe000000090000000000000000',131077";
        QTest::newRow("atomikos") << "1096044365_cGF5bWVudHMtYTE3OTc3MjExNTI3MjgwMDAwMQ==_cGF5bWVudHMtYTI="
                                  << "'payments-a179772115272800001','payments-a3',1096044365";
        QTest::newRow("bitronix")
            << "1114926712_cGF5LW5vZGUtMwAAAAAAKLX7AAAAAQ==_cGF5LW5vZGUtMwAAAAAAKLYuAAAAAg=="
            << "X'7061792d6e6f64652d33000000000028b5fb00000001',X'7061792d6e6f64652d33000000000028b69b00000003',1114926712";
        QTest::newRow("seata")
            << "9752_MTAuMjAuMC41OjgwOTE6OTg2NDQzNDU4ODM2NDgwMQ==_LTk4NjQ0MzQ1ODgzNjQ4MDI="
            << "X'31302e32302e302e353a383039313a39383634343334353838333634383031',X'2d39383634343334353838333634383033',9752";
        QTest::newRow("binary") << "4660_8PHy8/T19vf4+fr7/P3+/w==_AQ=="
                                << "X'f0f1f2f3f4f5f6f7f8f9fafbfcfdfeff',X'02',4660";
        QTest::newRow("binary without padding") << "7_nEHSfgWzqhDEWB9t_"
                                                << "X'9c41d27e05b3aa10c4581f6d',X'02',7";
        QTest::newRow("counter") << "7_AAAAAAAB_AAAB"
                                 << "X'000000000001',X'000002',7";
        QTest::newRow("binary branch") << "1_b3JkZXI3_AAE="
                                       << "'order7','b'";
        QTest::newRow("format 1, no branch") << "1_eA==_"
                                             << "'x'";
        QTest::newRow("format 0, not UTF-8") << "0_6Q==_"
                                             << "X'e9',X'',0";
        QTest::newRow("negative format") << "-5_eA==_YQ=="
                                         << "'x','b',4294967291";
    }
    void branches_of_one_transaction_are_grouped_over_both_databases() {
        QFETCH(QString, gid);
        QFETCH(QString, sql);
        const auto id = xa_of_sql(sql.toStdString());
        QVERIFY(id);
        const Maker here = maker_of_gid(gid.toStdString()), there = maker_of(*id);
        QVERIFY(!here.alone);
        QCOMPARE(here.group, there.group);
        QCOMPARE(here.global, there.global);
    }

    void the_connections_of_citus_and_of_postgres_fdw_plus_are_one_transaction() {
        QCOMPARE(maker_of_gid("citus_0_1496350_7_0").group, maker_of_gid("citus_0_1496350_7_3").group);
        QVERIFY(maker_of_gid("citus_0_1496350_7_0").group != maker_of_gid("citus_0_1496350_8_0").group);
        QCOMPARE(maker_of_gid("pgfdw_731_16402_5411_front").group, maker_of_gid("pgfdw_731_16407_5411_front").group);
    }

    void what_has_nothing_in_common_is_not_grouped() {
        const std::string first = "_sa_0ec03c65aaa4e8514dc04a5902d45ebe", second = "_sa_b7967c9c0710a50dfb24e2a5df6b89a3";
        QVERIFY(maker_of_gid(first).alone);
        QVERIFY(maker_of_gid(first).group != maker_of_gid(second).group);
        const std::string zero = "00000000-0000-0000-0000-000000000000/";
        QVERIFY(maker_of_gid(zero + "71").group != maker_of_gid(zero + "72").group);
        QVERIFY(maker_of_gid("plain name").group != maker_of_gid("plain name 2").group);
        QVERIFY(maker_of_gid("7_2026_0001").group != maker_of_gid("7_2026_0002").group);  // no XA ids, though they can be read as such
        QCOMPARE(maker_of_gid("7_2026_0001").global, std::string("7_2026_0001"));
        // In MariaDB SQLAlchemy's ids are the global part, and the format is 1.
        QVERIFY(maker_of({1, first, ""}).alone);
        QCOMPARE(maker_of({1, first, ""}).manager, Manager::sqlalchemy);
    }

    void names_that_happen_to_be_base64_stay_plain() {
        for (const char* gid : {"7_20260101_0001", "12_order123_east", "3_ORDER123_EAST", "1_shopCart_Main", "5_2026_"})
            QVERIFY2(maker_of_gid(gid).alone && maker_of_gid(gid).global == gid, gid);
    }

    void the_ids_of_released_versions_are_unchanged() {
        QCOMPARE(maker_of_gid("42_b3JkZXItNzc=_cGctYQ==").group, std::string("42:order-77"));
        QCOMPARE(maker_of_gid("-5_eA==_YQ==").group, std::string("-5:x"));
        QCOMPARE(maker_of(*xa_of_sql("'x'")).group, std::string("1:x"));
        const std::string flink = "202_XxyeCns9TGKo4fCdM7fCFAAAAAIAAAAAAAAAAAAAAAAAAA==_AAAABAAAAAAAAAAHAA==";
        QCOMPARE(maker_of_gid(flink).group, flink);
    }

    void the_same_plain_name_makes_namesakes() {
        const Maker postgres = maker_of_gid("x"), mysql = maker_of(*xa_of_sql("'x'")), other = maker_of_gid("y");
        QVERIFY(postgres.group != mysql.group);
        QVERIFY(plain_name(postgres) == "x" && plain_name(mysql) == "x" && plain_name(other) == "y");
        const Maker subscription = maker_of_gid("pg_gid_24597_1114");
        QVERIFY(plain_name(subscription).empty());
    }

    void the_shards_of_pgdog_are_one_transaction() {
        QCOMPARE(maker_of_gid("__pgdog_2pc_1678_0").group, maker_of_gid("__pgdog_2pc_1678_1").group);
        QCOMPARE(maker_of_gid("__pgdog_2pc_5_1678_0").group, maker_of_gid("__pgdog_2pc_5_1678_12").group);
        QVERIFY(maker_of_gid("__pgdog_2pc_5_1678_0").group != maker_of_gid("__pgdog_2pc_5_1679_0").group);
    }

    void checkpoints_and_restarts_of_a_job_are_separate_transactions() {
        const Maker seventh = maker_of_gid("202_XxyeCns9TGKo4fCdM7fCFAAAAAIAAAAAAAAAAAAAAAAAAA==_AAAABAAAAAAAAAAHAA==");
        QCOMPARE(seventh.global, std::string("5f1c9e0a7b3d4c62a8e1f09d33b7c214 subtask 2 checkpoint 7"));
        QVERIFY(seventh.group != maker_of_gid("202_XxyeCns9TGKo4fCdM7fCFAAAAAIAAAAAAAAAAAAAAAAAAA==_AAAABAAAAAAAAAAIAA==").group);
        const Maker generated = maker_of_gid("201_XxyeCns9TGKo4fCdM7fCFAIAAAAHAAAAAAAAAA==_mtJBfg==");
        QCOMPARE(generated.global, seventh.global);
        QVERIFY(is_named(generated, "201:5f1c9e0a7b3d4c62a8e1f09d33b7c214020000000700000000000000:9ad2417e"));
        QVERIFY(maker_of_gid("201_XxyeCns9TGKo4fCdM7fCFAIAAAAAAAAAAAAAAA==_mtJBfg==").group !=
                maker_of_gid("201_XxyeCns9TGKo4fCdM7fCFAIAAAAAAAAAAAAAAA==_YWJjZA==").group);
        const Maker seatunnel = maker_of_gid("201_OTAxMjM0NTY3ODkwMTIzNzc3AAAAAAAAAAAAAAAAAAABAAAAYMC4sKIBAAA=_mtJBfg==");
        QCOMPARE(seatunnel.made_ms, std::int64_t{1798261227616});
        for (const Maker& maker : {seventh, seatunnel}) {
            const Judgement judgement = judge(maker, {});
            QVERIFY(!judgement.resolution && judgement.why.find("duplicates rows") != std::string::npos);
        }
    }

    void an_id_from_a_managers_log_line_names_its_transaction() {
        const Maker maker =
            maker_of_gid("131077_AAAAAAAAAAAAAP//fwAAAe+Gq7FrL0noAAAAAG5vZGUx_AAAAAAAAAAAAAP//fwAAAe+Gq7FrL0noAAAAAQAAAAAAAAAA");
        const char* const printed_xid =
            "< formatId=131077, gtrid_length=33, bqual_length=36, tx_uid=0:ffff7f000001:-1079544f:6b2f49e8:0, node_name=node1, "
            "branch_uid=0:ffff7f000001:-1079544f:6b2f49e8:3, subordinatenodename=null, eis_name=0 >";
        for (const char* typed : {"0:ffff7f000001:-1079544f:6b2f49e8:0", "0_ffff7f000001_-1079544f_6b2f49e8_0",
                                  " 0:FFFF7F000001:EF86ABB1:6B2F49E8:0\r\n", "0:ffff7f000001:-1079544f:6b2f49e8:1",
                                  "BasicAction: 0:ffff7f000001:-1079544f:6b2f49e8:0 status: ActionStatus.COMMITTING", printed_xid})
            QVERIFY2(is_named(maker, typed), typed);
        for (const char* typed : {"", "0", "node1", "0:ffff7f000001:-1079544f:6b2f49e8", "0:ffff7f000001:-1079544f:6b2f49e8:10",
                                  "0:ffff7f000001:1079544f:6b2f49e8:0"})
            QVERIFY2(!is_named(maker, typed), typed);
        const Maker bitronix = maker_of_gid("1114926712_cGF5LW5vZGUtMwAAAAAAKLX7AAAAAQ==_cGF5LW5vZGUtMwAAAAAAKLYuAAAAAg==");
        QVERIFY(is_named(bitronix, "7061792D6E6F64652D33000000000028B5FB00000001"));
        QVERIFY(!is_named(bitronix, "7061792D6E6F64652D33000000000028B5FB00000002"));
    }

    void the_id_tells_when_it_was_made_and_where_the_decision_is() {
        QCOMPARE(maker_of({1096044365, "payments-a179772115272800001", "payments-a2"}).made_ms, std::int64_t{1797721152728});
        const auto narayana =
            maker_of_gid("131077_AAAAAAAAAAAAAP//fwAAAQAApKtrJwv+AAAAAm5vZGUx_AAAAAAAAAAAAAP//fwAAAQAApKtrJwv+AAAABgAAAAAAAAAA");
        QCOMPARE(narayana.record, std::string("0_ffff7f000001_a4ab_6b270bfe_2"));
    }

    void a_narayana_name_is_signed_and_its_unsigned_form_is_still_understood() {
        const std::string name = "0_ffff7f000001_-1079544f_6b2f49e8_0";
        QCOMPARE(maker_of_name(Manager::narayana, name).record, name);
        QCOMPARE(maker_of_name(Manager::narayana, "0_ffff7f000001_ef86abb1_6b2f49e8_0").record, name);
    }
};

INDOUBT_TEST(MakerTest);
#include "maker_test.moc"
