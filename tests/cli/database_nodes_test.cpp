// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// A daemon attached to real database servers finds, explains and resolves stuck transactions. What it reports afterwards matches the
// servers, whenever the daemon or a server was killed.
#include "cli/stuck_databases.h"
#include "support/test_main.h"

using namespace indoubt;

class DatabaseNodesTest : public QObject {
    Q_OBJECT
    tests::StuckDatabases m_stuck;

  private slots:
    void initTestCase() {
        const QString problem = m_stuck.start();
        QVERIFY2(problem.isEmpty(), qPrintable(problem));
    }

    void one_action_resolves_a_transaction_at_every_server() {
        const int first = m_stuck.stuck(2);
        const auto commit =
            m_stuck.daemon().ctl({"branches", "resolve", QString("t-%1").arg(first), "--commit", "--reason", "the shop has the order"});
        QVERIFY2(commit.code == 0, commit.text());
        const auto rollback = m_stuck.daemon().ctl(
            {"branches", "resolve", QString("t-%1").arg(first + 1), "--rollback", "--reason", "the shop has no order"});
        QVERIFY2(rollback.code == 0, rollback.text());
        QCOMPARE(m_stuck.servers().held(first), QString("1 1"));
        QCOMPARE(m_stuck.servers().held(first + 1), QString("0 0"));
        QTRY_COMPARE(m_stuck.state(first), QString("committed"));
        QTRY_COMPARE(m_stuck.state(first + 1), QString("aborted"));
        const QString audit = m_stuck.daemon().ctl({"audit"}).out;
        QVERIFY2(audit.contains("ana") && audit.contains("the shop has the order"), qPrintable(audit));
    }

    void nothing_is_resolved_against_the_decision() {
        const int first = m_stuck.stuck(1);
        const QString name = QString("t-%1").arg(first);
        QCOMPARE(m_stuck.daemon().ctl({"branches", "resolve", name, "--commit", "--server", "pg", "--reason", "paid"}).code, 0);
        QCOMPARE(m_stuck.servers().held(first), QString("1 0"));
        const auto other = m_stuck.daemon().ctl({"branches", "resolve", name, "--rollback", "--reason", "or not"});
        QVERIFY2(other.code == 1, other.text());
        QCOMPARE(m_stuck.servers().held(first), QString("1 0"));
        const auto deliver = m_stuck.daemon().ctl({"tx", "deliver", m_stuck.shown(first).value("xid").toString()});
        QVERIFY2(deliver.code == 0, deliver.text());
        QCOMPARE(m_stuck.servers().held(first), QString("1 1"));
    }

    // An administrator resolves a branch with the server's own client.
    void a_branch_resolved_elsewhere_is_reported() {
        const int first = m_stuck.stuck(1);
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = m_stuck.servers().postgres->uri()}, {}, password);
        QVERIFY(connection && connection->command("COMMIT PREPARED '" + databases::gid_of({77, "t-" + std::to_string(first), "p"}) + "'"));
        QTRY_COMPARE_WITH_TIMEOUT(m_stuck.state(first), QString("committing"), 10'000);  // so the other branch has to commit, too
        QCOMPARE(m_stuck.daemon().ctl({"tx", "deliver", m_stuck.shown(first).value("xid").toString()}).code, 0);
        QCOMPARE(m_stuck.servers().held(first), QString("1 1"));
    }

    void the_xid_that_the_console_shows_names_it() {
        const int first = m_stuck.stuck(1);
        const QString name = QString("t-%1").arg(first), xid = m_stuck.shown(first).value("xid").toString();
        for (const QString& typed : {xid, xid.first(4) + ".." + xid.last(4)}) {
            const auto shown = m_stuck.daemon().ctl({"branches", "show", typed});
            QVERIFY2(shown.code == 0 && shown.out.contains(name), shown.text());
        }
        const auto commit = m_stuck.daemon().ctl({"branches", "resolve", xid, "--commit", "--reason", "paid"});
        QVERIFY2(commit.code == 0 && !commit.out.contains("forced"), commit.text());
        QCOMPARE(m_stuck.servers().held(first), QString("1 1"));
    }

    // Each server lists only its prepared branches, so the mixed outcome would otherwise go unnoticed.
    void a_mixed_outcome_is_reported_until_it_is_repaired() {
        const int first = m_stuck.stuck(1);
        const auto& daemon = m_stuck.daemon();
        const QString name = QString("t-%1").arg(first), xid = m_stuck.shown(first).value("xid").toString();
        QCOMPARE(daemon.ctl({"branches", "resolve", name, "--commit", "--server", "my", "--reason", "paid"}).code, 0);
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = m_stuck.servers().postgres->uri()}, {}, password);
        QVERIFY(connection && connection->command("ROLLBACK PREPARED '" + databases::gid_of({77, name.toStdString(), "p"}) + "'"));
        const auto list = [&] { return daemon.ctl({"branches", "list"}).out; };
        QTRY_VERIFY_WITH_TIMEOUT(list().contains("Mixed outcome: "), 20'000);
        QVERIFY2(list().contains(name) && list().contains("pg has rolled back"), qPrintable(list()));
        QCOMPARE(daemon.json({"branches", "list"}).json().value("ended_both_ways").toArray().size(), 1);
        const auto advice = daemon.ctl({"tx", "advise", xid});
        QVERIFY2(advice.out.contains("tx forget " + xid + " --branch pg") && !advice.out.contains("compensate"), advice.text());
        const auto forget = daemon.ctl({"tx", "forget", xid, "--branch", "pg", "--reason", "the row was written by hand"});
        QVERIFY2(forget.code == 0, forget.text());
        QTRY_VERIFY(!list().contains("Mixed outcome"));
        QVERIFY(daemon.ctl({"tx", "advise", xid}).out.contains("Mixed outcome, corrected"));
    }

    // A subscription finishes its own prepared transactions, and stops permanently if anything else finishes one.
    void a_subscription_is_to_be_left_alone() {
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = m_stuck.servers().postgres->uri()}, {}, password);
        QVERIFY(connection && connection->command("BEGIN; UPDATE done SET n = n WHERE id = 199; PREPARE TRANSACTION 'pg_gid_24597_1114'"));
        const auto& daemon = m_stuck.daemon();
        const auto alerts = [&] { return daemon.ctl({"alerts"}).out; };
        QTRY_VERIFY_WITH_TIMEOUT(alerts().contains("PostgreSQL subscription"), 30'000);
        QVERIFY2(alerts().contains("do not resolve them") && !alerts().contains("pg-subs") && !alerts().contains("tx advise"),
                 qPrintable(alerts()));
        const auto advice = daemon.ctl({"tx", "advise", "pg_gid_24597_1114"});
        QVERIFY2(advice.out.startsWith("Do not resolve."), advice.text());
        for (const char* wrong : {"indoubtctl", "Customer", "customer", "Undetermined"})
            QVERIFY2(!advice.out.contains(wrong), advice.text());
        QVERIFY(connection->command("ROLLBACK PREPARED 'pg_gid_24597_1114'"));
    }

    void the_metrics_count_prepared_branches() {
        const auto& daemon = m_stuck.daemon();
        QFile token(daemon.token_file());
        QVERIFY(token.open(QIODevice::ReadOnly));
        const QString header = "Authorization: Bearer " + QString::fromUtf8(token.readAll().trimmed());
        const auto page = [&] {
            QProcess curl;
            curl.start("curl", {"--silent", "--noproxy", "*", "--header", header, daemon.metrics()});
            curl.waitForFinished();
            return curl.readAllStandardOutput();
        };
        if (page().isEmpty()) QSKIP("there is no curl here");
        const int first = m_stuck.stuck(1);
        QTRY_VERIFY2_WITH_TIMEOUT(page().contains("indoubt_xa_prepared_branches{server=\"my\",environment=\"drill\"} 1\n"), page(), 20'000);
        QCOMPARE(daemon.ctl({"branches", "resolve", QString("t-%1").arg(first), "--rollback", "--reason", "counted"}).code, 0);
    }

    void servers_can_be_removed_and_added_at_any_time() {
        auto& daemon = m_stuck.daemon();
        const QString uri = QString::fromStdString(m_stuck.servers().mariadb->uri()), name = "my-prod.eu-west-1";
        const int before = m_stuck.stuck(1);
        QCOMPARE(daemon.ctl({"branches", "resolve", QString("t-%1").arg(before), "--commit", "--reason", "before the move"}).code, 0);
        daemon.stop();
        QCOMPARE(daemon.ctl({"database", "remove", "my"}).code, 0);
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(m_stuck.shown(before).value("votes").toObject().keys(), QStringList({"my", "pg"}));

        QCOMPARE(daemon.ctl({"database", "add", name, uri, "--environment", "drill"}).code, 0);
        const int after = m_stuck.stuck(1);
        const QString xid = m_stuck.shown(after).value("xid").toString();
        QCOMPARE(m_stuck.shown(after).value("votes").toObject().keys(), QStringList({name, "pg"}));
        QCOMPARE(daemon.json({"tx", "list", "--filter", "node:" + name}).json().value("transactions").toArray().size(), 1);
        const auto forced = daemon.ctl({"tx", "resolve", xid, "--commit", "--branch", name, "--reason", "after the move"});
        QVERIFY2(forced.code == 0, forced.text());
        QCOMPARE(m_stuck.servers().held(after), QString("0 1"));
        QCOMPARE(daemon.ctl({"tx", "deliver", xid}).code, 0);
        const QString shown = daemon.ctl({"tx", "show", xid}).out, report = daemon.ctl({"report", "payment", xid}).out;
        QVERIFY2(shown.contains("decision: COMMIT (ana: after the move)") && shown.contains(name) && !shown.contains("VOTE"),
                 qPrintable(shown));
        QVERIFY2(report.contains(name), qPrintable(report));

        QCOMPARE(daemon.ctl({"database", "remove", name}).code, 0);
        QTRY_VERIFY_WITH_TIMEOUT(!daemon.ctl({"node", "list"}).out.contains(name), 20'000);
        QCOMPARE(daemon.ctl({"database", "add", "my", uri, "--environment", "drill"}).code, 0);
    }

    void reports_match_the_servers_after_a_kill_at_any_time() { m_stuck.kill_and_settle(3); }
};

INDOUBT_TEST(DatabaseNodesTest);
#include "database_nodes_test.moc"
