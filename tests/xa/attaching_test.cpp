// SPDX-License-Identifier: GPL-3.0-or-later
// Real servers as administrators reach them: by service and by option file, with several databases, as replicas, with few privileges, and
// hanging.
#include "xa/databases/attaching.h"

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

#include <QFile>
#include <QTemporaryDir>
#include <thread>

#include "support/test_main.h"
#include "xa/databases/address.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/drill/private_server.h"

using namespace indoubt;
using namespace indoubt::databases;

class AttachingTest : public QObject {
    Q_OBJECT
    std::unique_ptr<drill::PrivateServer> m_postgres, m_mariadb;
    QTemporaryDir m_directory;

    std::string at_postgres(const std::string& command, const std::string& database = {}) {
        std::string password;
        auto opened = PostgresConnection::open({.uri = m_postgres->uri()}, database, password);
        if (!opened) qFatal("%s", opened.error().message.c_str());
        const auto done = opened->command(command);
        if (!done) qFatal("%s: %s", command.c_str(), done.error().message.c_str());
        return *done;
    }
    Rows at_mariadb(const std::vector<std::string>& commands) {
        std::string password;
        auto opened = MariadbConnection::open({.uri = m_mariadb->uri()}, password);
        if (!opened) qFatal("%s", opened.error().message.c_str());
        Rows last;
        for (const auto& command : commands) {
            auto rows = opened->ask(command);
            if (!rows) qFatal("%s: %s", command.c_str(), rows.error().message.c_str());
            last = std::move(*rows);
        }
        return last;
    }
    std::string written(const char* name, const std::string& text) {
        QFile file(m_directory.filePath(name));
        if (!file.open(QIODevice::WriteOnly)) qFatal("%s", name);
        file.write(text.c_str());
        return file.fileName().toStdString();
    }
    std::unique_ptr<Server> opened(const std::string& uri, const std::string& password = {}) {
        auto server = databases::open({.uri = uri, .password = [&](const std::string&) { return password; }});
        if (!server) qFatal("%s", server.error().message.c_str());
        return std::move(*server);
    }
    template <class Texts>
    static bool says(const Texts& texts, const std::string& part) {
        for (const auto& text : texts)
            if (text.find(part) != std::string::npos) return true;
        for (const auto& text : texts) qWarning("%s", text.c_str());
        return false;
    }

  private slots:
    void initTestCase() {
        for (const Engine engine : {Engine::postgresql, Engine::mariadb}) {
            auto started = drill::PrivateServer::start(engine);
            QVERIFY2(started, started ? "" : started.error().message.c_str());
            (engine == Engine::postgresql ? m_postgres : m_mariadb) = std::move(*started);
        }
        at_postgres("CREATE DATABASE stock");
        at_postgres("CREATE USER low PASSWORD 'low'");
        at_mariadb({"CREATE USER low@'127.0.0.1' IDENTIFIED BY 'low'", "CREATE DATABASE shop", "CREATE TABLE shop.t (id int PRIMARY KEY)"});
    }

    void a_service_of_postgresql_is_an_address() {
        const std::string port = std::to_string(m_postgres->port());
        qputenv("PGSERVICEFILE", QByteArray::fromStdString(written("services", "# ours\n[my shop]\nhost=127.0.0.1\nport=" + port +
                                                                                   "\nuser=low\npassword=low\ndbname=stock\n")));
        QVERIFY(says(known_services(), "my shop"));
        const std::string uri = uri_of_service("my shop");
        QVERIFY(databases::check(uri));
        const auto server = databases::open({.uri = uri});
        QVERIFY2(server, server ? "" : server.error().message.c_str());
        qunsetenv("PGSERVICEFILE");
    }

    void an_option_file_of_mariadb_is_an_address() {
        const std::string file =
            written("my & your.cnf", "[shop]\nhost=127.0.0.1\nport=" + std::to_string(m_mariadb->port()) + "\nuser=low\npassword=low\n");
        const std::string uri = uri_of_option_file(file, "shop");
        QVERIFY(databases::check(uri));
        const auto server = databases::open({.uri = uri});
        QVERIFY2(server, server ? "" : server.error().message.c_str());
        QVERIFY(uri_of_option_file("here.cnf", "").find("=/") != std::string::npos);  // read later, from another directory
    }

    void one_address_shows_all_databases_of_a_server() {
        at_postgres("BEGIN; CREATE TABLE a (n int); PREPARE TRANSACTION 'in postgres'");
        at_postgres("BEGIN; CREATE TABLE b (n int); PREPARE TRANSACTION 'in stock'", "stock");
        const auto server = opened(m_postgres->uri());
        const auto look = server->look();
        QVERIFY(look && look->branches.size() == 2);
        for (const Branch& branch : look->branches) {
            QCOMPARE(branch.listed, "in " + branch.database);
            QVERIFY(server->held(branch));
            const Settled settled = server->settle(branch, Resolution::rollback);
            QVERIFY2(settled.end == Settled::End::done, settled.text.c_str());
        }
    }

    void the_same_server_is_not_attached_twice() {
        const AttachedServer orders{"orders", m_postgres->uri(), "test"}, bank{"bank", m_mariadb->uri(), "test"};
        std::string stock = m_postgres->uri();
        stock.replace(stock.find("/postgres?"), 10, "/stock?");
        QCOMPARE(try_out({"stock", stock, "test"}, {bank, orders}).same_as, std::string("orders"));
        QCOMPARE(try_out({"again", m_mariadb->uri(), "test"}, {bank, orders}).same_as, std::string("bank"));
        QCOMPARE(try_out(bank, {orders}).same_as, std::string());
    }

    void missing_privileges_are_reported_with_the_required_grant() {
        at_postgres("BEGIN; CREATE TABLE a (n int); PREPARE TRANSACTION 'not mine'");
        const std::string there = "postgresql://low@127.0.0.1:" + std::to_string(m_postgres->port()) + "/postgres";
        const auto postgres = opened(there, "low");
        const Branch branch = postgres->look()->branches.front();
        const auto few = postgres->held(branch);
        QVERIFY2(few, few ? "" : few.error().message.c_str());
        QVERIFY(says(few->missing, "GRANT drill TO low"));
        const Settled refused = postgres->settle(branch, Resolution::rollback);
        QVERIFY2(refused.text.find("GRANT drill TO low") != std::string::npos, refused.text.c_str());
        at_postgres("GRANT drill TO low");
        QVERIFY(postgres->settle(branch, Resolution::rollback).end == Settled::End::done);

        at_mariadb({"XA START 'x'", "INSERT INTO shop.t VALUES (1)", "XA END 'x'", "XA PREPARE 'x'"});
        const std::string here = "mariadb://low@127.0.0.1:" + std::to_string(m_mariadb->port());
        const std::string grant = "GRANT PROCESS ON *.* TO 'low'@'127.0.0.1'";
        {
            const auto mariadb = opened(here, "low");
            QVERIFY(says(mariadb->about().warnings, grant));
            const auto look = mariadb->look();  // without the privilege to see replication
            QVERIFY2(look, look ? "" : look.error().message.c_str());
            const auto held = mariadb->held(look->branches.front());
            QVERIFY(held && !held->known && says(held->missing, grant));
        }
        at_mariadb({grant});
        const auto mariadb = opened(here, "low");
        QVERIFY(mariadb->about().warnings.empty());
        const Settled settled = mariadb->settle(mariadb->look()->branches.front(), Resolution::rollback);
        QVERIFY2(settled.end == Settled::End::done, settled.text.c_str());
    }

    // PostgreSQL shows the session, but neither its query nor its start time.
    void an_unknown_wait_time_is_not_invented() {
        at_postgres("CREATE TABLE wanted (n int)");
        at_postgres("BEGIN; LOCK TABLE wanted; PREPARE TRANSACTION 'wanted'");
        at_postgres("CREATE USER looker PASSWORD 'low'");
        std::thread waits([this] {
            std::string password;
            auto connection = PostgresConnection::open({.uri = m_postgres->uri()}, {}, password);
            static_cast<void>(connection->command("SET statement_timeout = 3000; SELECT * FROM wanted"));
        });
        const auto server = opened("postgresql://looker@127.0.0.1:" + std::to_string(m_postgres->port()) + "/postgres", "low");
        const Branch branch = server->look()->branches.front();
        Held held;
        for (int tries = 0; tries < 100 && held.waiters.empty(); ++tries) {
            std::this_thread::sleep_for(std::chrono::milliseconds(25));
            if (const auto now = server->held(branch)) held = *now;
        }
        waits.join();
        at_postgres("ROLLBACK PREPARED 'wanted'");
        QCOMPARE(held.waiters.size(), std::size_t{1});
        QVERIFY(!held.waiters.front().waits_ms);
        QVERIFY(says(held.missing, "GRANT pg_read_all_stats TO looker"));
    }

    // A connected application of the branch's owner may be the transaction manager, still at work.
    void a_client_that_is_still_connected_is_reported() {
        at_postgres("BEGIN; CREATE TABLE a (n int); PREPARE TRANSACTION 'held'");
        std::string password;
        const auto application = PostgresConnection::open({.uri = m_postgres->uri() + "&application_name=payroll"}, {}, password);
        const auto postgres = opened(m_postgres->uri());
        const auto held = postgres->held(postgres->look()->branches.front());
        QVERIFY2(held, held ? "" : held.error().message.c_str());
        QCOMPARE(held->connected.size(), std::size_t{1});
        QCOMPARE(held->connected.front().user, std::string("drill"));
        QCOMPARE(held->connected.front().program, std::string("payroll"));
        QCOMPARE(held->connected.front().count, std::uint64_t{1});
        at_postgres("ROLLBACK PREPARED 'held'");

        at_mariadb({"XA START 'x'", "INSERT INTO shop.t VALUES (1)", "XA END 'x'", "XA PREPARE 'x'"});
        const auto other = opened("mariadb://low@127.0.0.1:" + std::to_string(m_mariadb->port()), "low");
        const auto mariadb = opened(m_mariadb->uri());
        const auto there = mariadb->held(mariadb->look()->branches.front());
        QVERIFY2(there, there ? "" : there.error().message.c_str());
        QCOMPARE(there->connected.size(), std::size_t{1});
        QCOMPARE(there->connected.front().user, std::string("low"));
        at_mariadb({"XA ROLLBACK 'x'"});
    }

    void a_hanging_server_times_out_data() {
        QTest::addColumn<QString>("scheme");
        QTest::newRow("PostgreSQL") << "postgresql";
        QTest::newRow("MariaDB") << "mariadb";
    }
    void a_hanging_server_times_out() {
        QFETCH(QString, scheme);
        const int silent = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);  // accepts the connection and never answers
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        QVERIFY(::bind(silent, reinterpret_cast<const sockaddr*>(&address), size) == 0 && ::listen(silent, 9) == 0);
        QVERIFY(::getsockname(silent, reinterpret_cast<sockaddr*>(&address), &size) == 0);
        const QString uri = QString("%1://ana@127.0.0.1:%2/").arg(scheme).arg(ntohs(address.sin_port));
        // The socket stays open during the call, so only a timeout can end it.
        const auto none = databases::open({.uri = uri.toStdString(), .timeout_ms = 2'000});
        ::close(silent);
        QVERIFY(!none);
        QCOMPARE(none.error().code, base::ErrorCode::unavailable);
    }

    // These tests run last, because they change the servers permanently.
    void a_replica_is_distinguished_from_its_primary() {
        at_mariadb({"CHANGE MASTER TO master_host = '127.0.0.1', master_port = 1, master_user = 'x'"});
        const auto mariadb = try_out({"second", m_mariadb->uri(), "test"}, {});
        QVERIFY(mariadb.asked.look && mariadb.asked.look->replica);
        QVERIFY(says(mariadb.remarks, "replica"));
        at_mariadb({"RESET SLAVE ALL"});
        QVERIFY(!mariadb.asked.server->look()->replica);

        std::string password;
        auto admin = PostgresConnection::open({.uri = m_postgres->uri()}, {}, password);
        const std::string data = text(admin->read("SHOW data_directory")->front(), 0);
        m_postgres->kill();
        QFile signal(QString::fromStdString(data + "/standby.signal"));
        QVERIFY(signal.open(QIODevice::WriteOnly));
        signal.close();
        const auto up = m_postgres->restart();
        QVERIFY2(up, up ? "" : up.error().message.c_str());
        const auto postgres = try_out({"second", m_postgres->uri(), "test"}, {});
        QVERIFY(postgres.asked.look && postgres.asked.look->replica);
        QVERIFY(says(postgres.remarks, "replica"));
    }
};

INDOUBT_TEST(AttachingTest);
#include "attaching_test.moc"
