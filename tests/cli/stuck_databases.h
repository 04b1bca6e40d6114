// SPDX-License-Identifier: GPL-3.0-or-later
// Two real database servers with abandoned prepared transactions, and a daemon attached to them.
#pragma once
#include "cli/process.h"
#include "xa/databases/attached.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/drill/private_server.h"

namespace indoubt::tests {

using databases::Engine;
using databases::XaId;

// One row for each transaction at each server: it holds 1 once that branch is committed.
class DatabaseServers {
  public:
    QString start() {
        for (const Engine engine : {Engine::postgresql, Engine::mariadb}) {
            auto started = drill::PrivateServer::start(engine);
            if (!started) return QString::fromStdString(started.error().message);
            (engine == Engine::postgresql ? postgres : mariadb) = std::move(*started);
        }
        at_postgres("CREATE TABLE done (id int PRIMARY KEY, n int); INSERT INTO done SELECT i, 0 FROM generate_series(0, 199) i");
        at_mariadb({"CREATE DATABASE shop", "CREATE TABLE shop.done (id int PRIMARY KEY, n int) ENGINE = InnoDB",
                    "INSERT INTO shop.done SELECT seq, 0 FROM shop.seq_0_to_199"});
        auto attached = databases::Attached::read(databases::Attached::file());
        if (!attached || !attached->add({"pg", postgres->uri(), "drill"}) || !attached->add({"my", mariadb->uri(), "drill"}) ||
            !attached->write())
            return "the list of servers cannot be written";
        return {};
    }
    void prepare(int i) {
        const XaId here{77, "t-" + std::to_string(i), "p"}, there{77, here.global, "m"};
        const std::string row = std::to_string(i), id = databases::sql_of(there);
        at_postgres("BEGIN; UPDATE done SET n = n + 1 WHERE id = " + row + "; PREPARE TRANSACTION '" + databases::gid_of(here) + "'");
        at_mariadb({"XA START " + id, "UPDATE shop.done SET n = n + 1 WHERE id = " + row, "XA END " + id, "XA PREPARE " + id});
    }
    // "1 1": committed at both.
    QString held(int i) {
        std::string password;
        const std::string row = std::to_string(i);
        auto one = databases::PostgresConnection::open({.uri = postgres->uri()}, {}, password);
        auto other = databases::MariadbConnection::open({.uri = mariadb->uri()}, password);
        if (!one || !other) return "no answer";
        const auto a = one->read("SELECT n FROM done WHERE id = " + row);
        const auto b = other->ask("SELECT n FROM shop.done WHERE id = " + row);
        return a && b ? QString::fromStdString(databases::text(a->front(), 0) + " " + databases::text(b->front(), 0)) : "no answer";
    }
    std::size_t prepared() {
        std::size_t count = 0;
        for (const auto* server : {postgres.get(), mariadb.get()}) {
            const auto at = databases::open({.uri = server->uri()});
            const auto look = at ? (*at)->look() : base::Result<databases::Look>(at.error());
            count += look ? look->branches.size() : 1000;
        }
        return count;
    }
    std::unique_ptr<drill::PrivateServer> postgres, mariadb;

    void at_postgres(const std::string& commands) {
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = postgres->uri()}, {}, password);
        const auto done = connection ? connection->command(commands) : base::Result<std::string>(connection.error());
        if (!done) qFatal("%s: %s", commands.c_str(), done.error().message.c_str());
    }
    void at_mariadb(const std::vector<std::string>& commands) {
        std::string password;
        auto connection = databases::MariadbConnection::open({.uri = mariadb->uri()}, password);
        for (const auto& command : commands) {
            const auto done = connection ? connection->ask(command) : base::Result<databases::Rows>(connection.error());
            if (!done) qFatal("%s: %s", command.c_str(), done.error().message.c_str());
        }
    }
};

class StuckDatabases {
  public:
    // Returns an error message, or nothing if they started.
    QString start() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath("databases.json").toUtf8());
        if (QString problem = m_servers.start(); !problem.isEmpty()) return problem;
        m_daemon = std::make_unique<Daemon>(QStringList{"--databases", "--environment", "drill", "--metrics", "127.0.0.1:0"});
        return m_daemon->up() ? QString() : m_daemon->problem();
    }
    Daemon& daemon() { return *m_daemon; }
    DatabaseServers& servers() { return m_servers; }

    QJsonObject shown(int i) {
        const auto payments = m_daemon->json({"tx", "list", "--filter", QString("ref:t-%1").arg(i)}).json().value("transactions").toArray();
        for (const auto& payment : payments)
            if (payment.toObject().value("refs").toObject().value("reference") == QString("t-%1").arg(i)) return payment.toObject();
        return {};
    }
    QString state(int i) { return shown(i).value("state").toString(); }
    // Prepares `count` transactions at both servers and waits until they are found. Returns the number of the first.
    int stuck(int count) {
        const int first = m_next;
        for (; m_next < first + count; ++m_next) m_servers.prepare(m_next);
        for (int i = first; i < m_next; ++i) [&] { QTRY_VERIFY_WITH_TIMEOUT(shown(i).value("votes").toObject().size() == 2, 60'000); }();
        return first;
    }

    // Kills the daemon and each server `kills_of_each` times during an action, at a different point each time. The state reported
    // afterwards must match the servers, and every transaction must be resolvable as decided.
    void kill_and_settle(int kills_of_each) {
        enum Victim { program, postgres, mariadb };
        const int first = stuck(3 * kills_of_each);
        for (int i = first; i < m_next; ++i) {
            const bool commits = i % 2 == 0;
            const auto order =
                m_daemon->begin({"branches", "resolve", QString("t-%1").arg(i), commits ? "--commit" : "--rollback", "--reason", "a test"});
            QTest::qWait(20 + 37 * ((i - first) / 3 % 8));  // before it is sent, between the servers, or after both
            const auto victim = static_cast<Victim>((i - first) % 3);
            if (victim == program) m_daemon->kill();
            auto& server = victim == postgres ? m_servers.postgres : m_servers.mariadb;
            if (victim != program) server->kill();
            order->waitForFinished(60'000);
            if (victim != program)
                QVERIFY(server->restart());
            else
                m_daemon->start();
            QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
            const QString said = state(i), held = m_servers.held(i);
            // If the command reported success at a server, that must be true.
            const QString done = QString::fromUtf8(order->readAllStandardOutput()).section(';', 0, 0);
            if (done.contains(" pg")) QCOMPARE(held.section(' ', 0, 0), QString(commits ? "1" : "0"));
            if (done.contains(" my")) QCOMPARE(held.section(' ', 1, 1), QString(commits ? "1" : "0"));
            if (said == "committed") QCOMPARE(held, QString("1 1"));
            if (said == "aborted") QCOMPARE(held, QString("0 0"));
        }
        // Whatever the result of each action, the transaction is resolved as decided, or else as requested now.
        for (int i = first; i < m_next; ++i) {
            const auto over = [&] { return state(i) == "committed" || state(i) == "aborted"; };
            for (int tries = 0; tries < 60 && !over(); ++tries) {
                const QString name = QString("t-%1").arg(i), xid = shown(i).value("xid").toString();
                if (m_daemon->ctl({"tx", "deliver", xid}).code != 0)
                    m_daemon->ctl({"branches", "resolve", name, i % 2 == 0 ? "--commit" : "--rollback", "--reason", "again"});
                if (!over()) QTest::qWait(500);
            }
            QCOMPARE(state(i), QString(i % 2 == 0 ? "committed" : "aborted"));
            QCOMPARE(m_servers.held(i), QString(i % 2 == 0 ? "1 1" : "0 0"));
        }
        QCOMPARE(m_servers.prepared(), std::size_t{0});
    }

  private:
    QTemporaryDir m_directory;
    DatabaseServers m_servers;
    std::unique_ptr<Daemon> m_daemon;
    int m_next = 0;
};

}  // namespace indoubt::tests
