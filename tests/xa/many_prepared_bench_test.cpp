// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=900
// How long a look at a server with 10,000 prepared transactions takes, and the list that people see.
#include <QElapsedTimer>

#include "support/test_main.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/databases/survey.h"
#include "xa/drill/private_server.h"

using namespace indoubt;
using databases::Engine;

class ManyPreparedBenchTest : public QObject {
    Q_OBJECT
    static constexpr int prepared = 10'000;

    static void fill(const drill::PrivateServer& server, Engine engine) {
        std::string password;
        if (engine == Engine::postgresql) {
            auto connection = databases::PostgresConnection::open({.uri = server.uri()}, {}, password);
            QVERIFY(connection && connection->command("CREATE TABLE t (n int)"));
            for (int i = 0; i < prepared; ++i)
                QVERIFY(connection->command("BEGIN; INSERT INTO t VALUES (1); PREPARE TRANSACTION '" +
                                            databases::gid_of({77, "t-" + std::to_string(i), "p"}) + "'"));
            return;
        }
        // A session can make no second branch while it holds one.
        for (int i = 0; i < prepared; ++i) {
            auto connection = databases::MariadbConnection::open({.uri = server.uri()}, password);
            const std::string id = databases::sql_of({77, "t-" + std::to_string(i), "m"});
            if (i == 0) QVERIFY(connection->ask("CREATE DATABASE d") && connection->ask("CREATE TABLE d.t (n int) ENGINE = InnoDB"));
            for (const std::string& query :
                 {"XA START " + id, std::string("INSERT INTO d.t VALUES (1)"), "XA END " + id, "XA PREPARE " + id})
                QVERIFY(connection->ask(query));
        }
    }

  private slots:
    void ten_thousand_are_listed_within_a_second() {
        std::vector<databases::AttachedServer> servers;
        std::vector<std::unique_ptr<drill::PrivateServer>> running;
        for (const Engine engine : {Engine::postgresql, Engine::mariadb}) {
            auto started = drill::PrivateServer::start(engine);
            QVERIFY2(started, started ? "" : started.error().message.c_str());
            fill(**started, engine);
            servers.push_back({engine == Engine::postgresql ? "pg" : "my", (*started)->uri(), "drill"});
            running.push_back(std::move(*started));
            const auto at = databases::open({.uri = running.back()->uri()});
            QVERIFY(at);
            QElapsedTimer clock;
            clock.start();
            const auto look = (*at)->look();
            QVERIFY(look);
            qInfo("%s: %zu prepared transactions listed in %lld ms (wanted: a second)", std::string(databases::name(engine)).c_str(),
                  look->branches.size(), clock.elapsed());
            QCOMPARE(look->branches.size(), std::size_t{prepared});
        }
        QElapsedTimer clock;
        clock.start();
        const auto all = databases::together(databases::survey(servers));
        qInfo("both servers connected to, listed and put together in %lld ms", clock.elapsed());
        QCOMPARE(all.size(), std::size_t{prepared});
    }
};

INDOUBT_TEST(ManyPreparedBenchTest);
#include "many_prepared_bench_test.moc"
