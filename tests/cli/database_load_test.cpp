// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// The load on an attached server: one cheap poll per second, however many transactions are prepared there.
#include "cli/stuck_databases.h"
#include "support/test_main.h"

using namespace indoubt;

class DatabaseLoadTest : public QObject {
    Q_OBJECT
    tests::StuckDatabases m_stuck;

    int questions() {  // includes this query
        std::string password;
        auto there = databases::MariadbConnection::open({.uri = m_stuck.servers().mariadb->uri()}, password);
        const auto rows = there ? there->ask("SHOW GLOBAL STATUS LIKE 'Questions'") : base::Result<databases::Rows>(there.error());
        return rows ? std::stoi(databases::text(rows->front(), 1)) : -1;
    }
    int transactions() {
        std::string password;
        auto there = databases::PostgresConnection::open({.uri = m_stuck.servers().postgres->uri()}, {}, password);
        const auto rows = there ? there->read("SELECT xact_commit + xact_rollback FROM pg_stat_database WHERE datname = 'postgres'")
                                : base::Result<databases::Rows>(there.error());
        return rows ? std::stoi(databases::text(rows->front(), 0)) : -1;
    }

  private slots:
    void a_server_is_polled_once_a_second() {
        const QString problem = m_stuck.start();
        QVERIFY2(problem.isEmpty(), qPrintable(problem));
        m_stuck.stuck(20);
        QTest::qWait(3000);                    // listing the transactions may have triggered additional queries
        constexpr int others = 4;              // this test's own queries, and PostgreSQL's delayed statistics
        constexpr int questions_per_look = 4;  // MariaDB: the list, its role, the age and its clock
        QElapsedTimer time;                    // on a busy machine this test wakes late while polling continues
        time.start();
        const int here = questions(), there = transactions();
        QTest::qWait(15'000);
        const int asked = questions() - here, begun = transactions() - there;
        const int seconds = static_cast<int>(time.elapsed() / 1000) + 1;
        const QByteArray reported =
            QByteArray::number(asked) + " and " + QByteArray::number(begun) + " in " + QByteArray::number(seconds) + " s";
        QVERIFY2(asked >= seconds / 3 && asked <= questions_per_look * seconds + others, reported);
        QVERIFY2(begun >= seconds / 3 && begun <= seconds + others, reported);
    }

    void ten_thousand_transactions_are_listed_and_survive_a_kill() {
        constexpr int many = 10'000, earlier = 20;
        std::string password;
        auto there = databases::PostgresConnection::open({.uri = m_stuck.servers().postgres->uri()}, {}, password);
        QVERIFY(there);
        std::string statements;
        for (int i = 0; i < many; ++i) {
            statements += "BEGIN; PREPARE TRANSACTION 'many-" + std::to_string(i) + "';";
            if (i % 50 == 49) QVERIFY(there->command(std::exchange(statements, {})));
        }
        // Once a later transaction has committed, all of them are in every snapshot that the server takes.
        QVERIFY(there->command("UPDATE done SET n = n WHERE id = 199"));
        auto& daemon = m_stuck.daemon();
        const auto open = [&] {
            return daemon.json({"tx", "list", "--filter", "is:open", "--limit", "1"}).json().value("matched").toInt();
        };
        QTRY_VERIFY_WITH_TIMEOUT(open() > earlier, 60'000);
        daemon.kill();  // usually in the middle of the copy
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(open(), many + earlier, 120'000);
        const auto forced = daemon.ctl({"tx", "resolve", "many-9999", "--rollback", "--branch", "pg", "--reason", "one of many"});
        QVERIFY2(forced.code == 0, forced.text());
        QCOMPARE(open(), many + earlier - 1);
    }
};

INDOUBT_TEST(DatabaseLoadTest);
#include "database_load_test.moc"
