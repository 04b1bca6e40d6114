// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Advice about the transactions of other managers, and their resolution, through the real programs and real database servers.
#include <QTemporaryDir>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>

#include "cli/stuck_databases.h"
#include "support/test_main.h"
#include "xa/drill/manager_logs.h"
#include "xa/drill/private_server.h"
#include "xa/manager_log_files.h"

using namespace indoubt;
using namespace std::chrono_literals;

class XaAdviceTest : public QObject {
    Q_OBJECT
    using XaId = databases::XaId;
    using Resolution = databases::Resolution;
    tests::StuckDatabases m_stuck;
    QTemporaryDir m_logs;

    std::filesystem::path logs(const std::string& name) const { return m_logs.filePath(QString::fromStdString(name)).toStdString(); }
    static databases::PostgresConnection connect_to(const drill::PrivateServer& server, const std::string& database = {}) {
        std::string password;
        return databases::PostgresConnection::open({.uri = server.uri()}, database, password).value();
    }
    databases::PostgresConnection postgres() { return connect_to(*m_stuck.servers().postgres); }
    databases::MariadbConnection mariadb() {
        std::string password;
        return databases::MariadbConnection::open({.uri = m_stuck.servers().mariadb->uri()}, password).value();
    }
    static std::string preparing(const std::string& gid) { return "BEGIN; SELECT txid_current(); PREPARE TRANSACTION '" + gid + "'"; }
    // The open transaction with this reference, once the service lists that many of its branches.
    static QJsonObject listed(const tests::Daemon& daemon, const std::string& reference, int branches = 1) {
        QJsonObject found;
        static_cast<void>(QTest::qWaitFor(
            [&] {
                const QString filter = QString("is:open ref:\"%1\"").arg(QString::fromStdString(reference));
                found = daemon.json({"tx", "list", "--filter", filter}).json().value("transactions").toArray().at(0).toObject();
                if (found.value("votes").toObject().size() == branches) return true;
                QTest::qWait(200);
                return false;
            },
            tests::wait_limit_ms));
        return found;
    }
    tests::Answer resolve(const QString& id, const char* resolution) {
        return m_stuck.daemon().ctl({"branches", "resolve", id, resolution, "--reason", "a test"});
    }

  private slots:
    void initTestCase() {
        const QString problem = m_stuck.start();
        QVERIFY2(problem.isEmpty(), qPrintable(problem));
    }

    void each_log_gives_the_right_advice_data() {
        QTest::addColumn<QString>("gid");
        QTest::addColumn<QString>("advice");
        const auto row = [this](const char* name, const XaId& id, const std::string& file, const std::string& bytes, const char* advice) {
            tests::write_log(logs(name) / file, bytes);
            QTest::newRow(name) << QString::fromStdString(databases::gid_of(id)) << advice;
        };
        const XaId id = drill::narayana_branch({"node1", 0x1234, 0x6b000000}, 0, 1);
        const XaId negative = drill::narayana_branch({"node1", -0x1234, 0x6b000000}, 0, 1);
        const std::string records = std::string(drill::narayana_records) + "/";
        const std::string name = "0_ffff7f000001_1234_6b000000_0";
        const std::string commit = drill::narayana_record({id}, Resolution::commit, 1);
        row("committing", id, "ObjectStore/" + records + name, commit, "COMMIT");
        row("aborted", id, "ObjectStore/" + records + name, drill::narayana_record({id}, Resolution::rollback, 1), "ROLLBACK");
        row("negative", negative, "ObjectStore/" + records + "0_ffff7f000001_-1234_6b000000_0",
            drill::narayana_record({negative}, Resolution::commit, 1), "COMMIT");
        row("hashed", id, "ObjectStore/" + records + "#130#/" + name, commit, "COMMIT");
        row("expired", id, "ObjectStore/" + records + "Expired/" + name, commit, "COMMIT");
        row("wildfly", id, "standalone/data/tx-object-store/" + records + name, commit, "COMMIT");
        row("truncated", id, "ObjectStore/" + records + name, commit.substr(0, commit.size() - 4), "");
        row("foreign", negative, "ObjectStore/" + records + name, commit, "");
        const XaId shop = tests::atomikos_branch("shop", 25h);
        const std::string committing = drill::atomikos_line(shop.global, "COMMITTING", 1, "shop");
        row("atomikos-4", shop, "tmlog0.log", tests::atomikos4_line(shop.global, true, "COMMITTING", 1, "shop"), "COMMIT");
        row("atomikos-6", shop, "tmlog0.log", committing, "COMMIT");
        row("terminated", shop, "tmlog1.log", committing + drill::atomikos_line(shop.global, "TERMINATED", 1, "shop"), "COMMIT");
        row("purged", shop, "tmlog1.log", "", "");
    }
    void each_log_gives_the_right_advice() {
        QFETCH(QString, gid);
        QFETCH(QString, advice);
        QVERIFY(postgres().command(preparing(gid.toStdString())));
        const auto answer = m_stuck.daemon().json({"branches", "show", gid, "--decisions", m_logs.filePath(QTest::currentDataTag())});
        QVERIFY(postgres().command("ROLLBACK PREPARED '" + gid.toStdString() + "'"));
        QCOMPARE(answer.json().value("advice").toString(), advice);
        QCOMPARE(answer.json().value("sure").toString(), advice.isEmpty() ? "unknown" : "certain");
        const QJsonObject commands = answer.json().value("branches").toArray().at(0).toObject().value("commands").toObject();
        QCOMPARE(commands.value("commit").isString(), advice != "ROLLBACK");
        QCOMPARE(commands.value("rollback").isString(), advice != "COMMIT");
    }

    void the_service_follows_a_recorded_rollback() {
        const XaId id = drill::narayana_branch({"node1", -7, 0x6b000001}, 0, 1);
        const std::string name = "0_ffff7f000001_-7_6b000001_0";
        const QString gid = QString::fromStdString(databases::gid_of(id));
        const auto& daemon = m_stuck.daemon();
        tests::write_log(logs("read") / "ObjectStore" / drill::narayana_records / name,
                         drill::narayana_record({id}, Resolution::rollback, 1));
        QCOMPARE(daemon.ctl({"database", "decisions", m_logs.filePath("read")}).code, 0);
        QVERIFY(postgres().command(preparing(gid.toStdString())));
        const QString xid = listed(daemon, "6b000001").value("xid").toString();
        QVERIFY(QTest::qWaitFor(
            [&] {
                return daemon.ctl({"tx", "advise", xid}).out.startsWith("Safe to roll back.");
            },
            tests::wait_limit_ms));
        QCOMPARE(resolve(gid, "--commit").code, 1);
        const auto report = [&] { return daemon.ctl({"report", "payment", xid}).out; };
        QVERIFY2(QTest::qWaitFor([&] { return report().contains("ROLLBACK PREPARED"); }, tests::wait_limit_ms), qPrintable(report()));
        QVERIFY(!report().contains("COMMIT PREPARED"));
        QCOMPARE(resolve(gid, "--rollback").code, 0);
    }

    void a_live_manager_on_one_branch_stops_the_resolution_of_all() {
        const std::string sql = databases::sql_of({77, "live", "m"});
        auto manager = mariadb();
        for (const std::string& query :
             {"XA START " + sql, std::string("UPDATE shop.done SET n = 1 WHERE id = 150"), "XA END " + sql, "XA PREPARE " + sql})
            QVERIFY(manager.ask(query));
        const std::string gid = databases::gid_of({77, "live", "p"});
        QVERIFY(postgres().command(preparing(gid)));
        QVERIFY(!listed(m_stuck.daemon(), "live", 2).isEmpty());
        const auto answer = resolve("live", "--rollback");
        QVERIFY(manager.ask("XA COMMIT " + sql));
        QVERIFY2(answer.code == 1 && answer.err.contains("is still open"), answer.text());
        QVERIFY(postgres().command("COMMIT PREPARED '" + gid + "'"));
    }

    void a_partial_result_fails_and_names_what_is_left() {
        const int row = m_stuck.stuck(1);
        const QString name = QString("t-%1").arg(row);
        auto admin = mariadb();
        QVERIFY(admin.ask("REVOKE READ_ONLY ADMIN, SUPER ON *.* FROM drill@'127.0.0.1'") && admin.ask("SET GLOBAL read_only = 1"));
        const auto answer = resolve(name, "--commit");
        QVERIFY(admin.ask("SET GLOBAL read_only = 0"));
        QCOMPARE(m_stuck.servers().held(row), "1 0");
        QVERIFY2(answer.code == 1 && answer.err.contains("Not resolved at my"), answer.text());
        const auto shown = m_stuck.daemon().ctl({"branches", "show", name});
        QVERIFY2(shown.out.contains("XA COMMIT") && !shown.out.contains("XA ROLLBACK"), shown.text());
        QCOMPARE(resolve(name, "--commit").code, 0);
        QCOMPARE(m_stuck.servers().held(row), "1 1");
    }

    void a_reused_id_does_not_inherit_a_decision_data() {
        QTest::addColumn<QString>("gid");
        QTest::addColumn<bool>("noticed");
        QTest::newRow("after the service saw the end") << "citus_0_41_7" << true;
        QTest::newRow("while the service was down") << "citus_0_42_7" << false;
    }
    void a_reused_id_does_not_inherit_a_decision() {
        QFETCH(QString, gid);
        QFETCH(bool, noticed);
        auto& daemon = m_stuck.daemon();
        const std::string name = gid.toStdString();
        QVERIFY(postgres().command(preparing(name + "_0")));
        const QString first = listed(daemon, name).value("xid").toString();
        const auto committed = [&] { return daemon.json({"tx", "show", first}).json().value("state") == "committed"; };
        if (!noticed) daemon.stop();
        QVERIFY(postgres().command("COMMIT PREPARED '" + name + "_0'"));
        if (noticed) QVERIFY(QTest::qWaitFor(committed, tests::wait_limit_ms));
        QVERIFY(postgres().command(preparing(name + "_0")));
        if (!noticed) daemon.start();
        QVERIFY(QTest::qWaitFor(committed, tests::wait_limit_ms));
        QVERIFY(listed(daemon, name).value("xid").toString() != first);
        const auto answer = resolve(gid, "--rollback");
        QVERIFY2(answer.code == 0, answer.text());
    }

    void a_transaction_number_past_32_bits_is_resolved() {
        auto& server = *m_stuck.servers().postgres;
        QVERIFY(postgres().command("CHECKPOINT"));
        const auto facts = postgres().read("SELECT current_setting('data_directory'), setting FROM pg_config WHERE name = 'BINDIR'");
        QVERIFY(facts);
        server.kill();
        const auto reset =
            drill::run_program({databases::text(facts->front(), 1) + "/pg_resetwal", "-f", "-e", "3", databases::text(facts->front(), 0)},
                               logs("resetwal"), "postgres");
        QVERIFY(server.restart());
        QVERIFY2(reset, reset ? "" : reset.error().message.c_str());
        QVERIFY(postgres().command(preparing("wrapped")));
        QVERIFY(!listed(m_stuck.daemon(), "wrapped").isEmpty());
        const auto answer = resolve("wrapped", "--commit");
        QVERIFY2(answer.code == 0, answer.text());
    }

    // Like an alias of a connection pool, this address leads to the second server for a database that is read-only at the first.
    void a_database_name_that_leads_to_another_server_is_rejected() {
        const auto& first = *m_stuck.servers().postgres;
        const auto second = drill::PrivateServer::start(databases::Engine::postgresql);
        QVERIFY(second && connect_to(**second).command("CREATE DATABASE shop") && postgres().command("CREATE DATABASE shop"));
        QVERIFY(connect_to(first, "shop").command(preparing("aliased")));
        QVERIFY(postgres().command("ALTER DATABASE shop SET default_transaction_read_only = on"));
        std::string passwords;
        for (const std::string& uri : {first.uri(), (*second)->uri()}) {
            std::ifstream file(uri.substr(uri.find('=') + 1));
            passwords.append(std::istreambuf_iterator<char>(file), {});
        }
        tests::write_log(logs("pgpass"), passwords);
        std::filesystem::permissions(logs("pgpass"), std::filesystem::perms::owner_read);
        auto attached = databases::Attached::read(databases::Attached::file());
        QVERIFY(attached && attached->remove("pg"));
        QVERIFY(attached->add({"pg",
                               "postgresql://drill@127.0.0.1:" + std::to_string(first.port()) +
                                   ",127.0.0.1:" + std::to_string((*second)->port()) +
                                   "/postgres?target_session_attrs=read-write&passfile=" + logs("pgpass").string(),
                               "drill"}));
        QVERIFY(attached->write());
        m_stuck.daemon().stop();
        m_stuck.daemon().start();
        QVERIFY(!listed(m_stuck.daemon(), "aliased").isEmpty());
        const auto shown = m_stuck.daemon().ctl({"branches", "show", "aliased"});
        QVERIFY2(shown.out.contains("leads to another server"), shown.text());
        const auto answer = resolve("aliased", "--commit");
        QVERIFY2(answer.code == 1 && answer.err.contains("leads to another server"), answer.text());
    }

    void an_unreachable_server_is_not_reported_as_clean() {
        const auto& daemon = m_stuck.daemon();
        m_stuck.servers().postgres->kill();
        const auto list = daemon.ctl({"branches", "list"});
        QVERIFY2(
            list.code == 1 && !list.out.contains("No prepared transaction") && list.out.contains("prepared transactions at pg are unknown"),
            list.text());
        const auto json = daemon.json({"branches", "list"});
        QCOMPARE(json.code, 1);
        QCOMPARE(json.json().value("unchecked").toArray(), QJsonArray{"pg"});
        const auto shown = daemon.ctl({"branches", "show", "aliased"});
        QVERIFY2(shown.code == 1 && shown.err.contains("may be prepared at pg"), shown.text());
        QVERIFY(QTest::qWaitFor(
            [&] {
                return daemon.ctl({"report", "shift"}).out.contains("pg cannot be checked");
            },
            tests::wait_limit_ms));
    }
};

INDOUBT_TEST(XaAdviceTest);
#include "xa_advice_test.moc"
