// SPDX-License-Identifier: GPL-3.0-or-later
// Real servers of both kinds: what is prepared there is listed, explained by its locks, and settled; and what is said afterwards is what
// the server holds.
#include <chrono>
#include <thread>

#include "support/test_main.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/drill/private_server.h"

using namespace indoubt;
using namespace indoubt::databases;
using End = Settled::End;

class ServersTest : public QObject {
    Q_OBJECT
    std::unique_ptr<drill::PrivateServer> m_postgres, m_mariadb;

    std::unique_ptr<Server> server(Engine engine) {
        auto opened = databases::open({.uri = (engine == Engine::postgresql ? m_postgres : m_mariadb)->uri()});
        if (!opened) qFatal("%s", opened.error().message.c_str());
        return std::move(*opened);
    }
    PostgresConnection postgres(const std::string& database = {}) {
        std::string password;
        auto opened = PostgresConnection::open({.uri = m_postgres->uri()}, database, password);
        if (!opened) qFatal("%s", opened.error().message.c_str());
        return std::move(*opened);
    }
    MariadbConnection mariadb() {
        std::string password;
        auto opened = MariadbConnection::open({.uri = m_mariadb->uri()}, password);
        if (!opened) qFatal("%s", opened.error().message.c_str());
        return std::move(*opened);
    }
    static void ask(MariadbConnection& connection, const std::string& query) {
        if (const auto done = connection.ask(query); !done) qFatal("%s: %s", query.c_str(), done.error().message.c_str());
    }
    // A branch that takes 5 from account 1, whose connection is closed.
    void prepare(Engine engine, const std::string& id) {
        if (engine == Engine::postgresql) {
            auto connection = postgres();
            const auto done = connection.command("BEGIN; UPDATE account SET cents = cents - 5 WHERE id = 1; PREPARE TRANSACTION " +
                                                 connection.quoted(id));
            QVERIFY2(done, done ? "" : done.error().message.c_str());
            QCOMPARE(*done, std::string("PREPARE TRANSACTION"));
            return;
        }
        auto connection = mariadb();
        for (const std::string& query :
             {"XA START " + id, std::string("UPDATE shop.account SET cents = cents - 5 WHERE id = 1"), "XA END " + id, "XA PREPARE " + id})
            ask(connection, query);
    }
    std::string cents(Engine engine) {
        const auto rows = engine == Engine::postgresql ? postgres().read("SELECT cents FROM account WHERE id = 1")
                                                       : mariadb().ask("SELECT cents FROM shop.account WHERE id = 1");
        return rows ? text(rows->front(), 0) : rows.error().message.english();
    }
    static void engines() {
        QTest::addColumn<int>("engine");
        QTest::newRow("PostgreSQL") << static_cast<int>(Engine::postgresql);
        QTest::newRow("MariaDB") << static_cast<int>(Engine::mariadb);
    }
    static Branch only(Server& server) {
        const auto look = server.look();
        if (!look || look->branches.size() != 1) qFatal("%zu branches", look ? look->branches.size() : 0);
        return look->branches.front();
    }

  private slots:
    void initTestCase() {
        for (const Engine engine : {Engine::postgresql, Engine::mariadb}) {
            auto started = drill::PrivateServer::start(engine);
            QVERIFY2(started, started ? "" : started.error().message.c_str());
            (engine == Engine::postgresql ? m_postgres : m_mariadb) = std::move(*started);
        }
        QVERIFY(postgres().command("CREATE TABLE account (id int PRIMARY KEY, cents bigint)"));
        QVERIFY(postgres().command("INSERT INTO account VALUES (1, 1000), (2, 1000)"));
        auto connection = mariadb();
        for (const char* query : {"CREATE DATABASE shop", "CREATE TABLE shop.account (id int PRIMARY KEY, cents bigint) ENGINE = InnoDB",
                                  "INSERT INTO shop.account VALUES (1, 1000), (2, 1000)"})
            ask(connection, query);
    }

    void a_branch_is_listed_and_settled_either_way_data() { engines(); }
    void a_branch_is_listed_and_settled_either_way() {
        QFETCH(int, engine);
        const auto kind = static_cast<Engine>(engine);
        const auto at = server(kind);
        QVERIFY(at->about().warnings.size() <= 1);
        const auto before = std::stoll(cents(kind));
        for (const Resolution resolution : {Resolution::rollback, Resolution::commit}) {
            prepare(kind, kind == Engine::postgresql ? "42_b3JkZXItNzc=_cGctYQ==" : "'order-77','pg-a',42");
            const Branch branch = only(*at);
            QCOMPARE(branch.maker.global, std::string("order-77"));
            const Settled settled = at->settle(branch, resolution);
            QVERIFY2(settled.end == End::done, settled.text.c_str());
            QCOMPARE(*settled.resolution, resolution);
            QCOMPARE(at->look()->branches.size(), std::size_t{0});
            QCOMPARE(std::stoll(cents(kind)), resolution == Resolution::commit ? before - 5 : before);
            const Settled again = at->settle(branch, resolution);
            QVERIFY2(again.end == End::before, again.text.c_str());
        }
    }

    void any_name_that_the_server_takes_is_settled() {
        const auto at = server(Engine::postgresql);
        for (const char* name : {"", "O'Brien; DROP TABLE account", "back\\slash", "line\nbreak", "Überweisung 支付", "'"}) {
            prepare(Engine::postgresql, name);
            const Branch branch = only(*at);
            QCOMPARE(branch.listed, std::string(name));
            const Settled settled = at->settle(branch, Resolution::rollback);
            QVERIFY2(settled.end == End::done, settled.text.c_str());
        }
        // What is shown to be copied does the same.
        prepare(Engine::postgresql, "line\nbreak and O'Brien\\");
        QVERIFY(postgres().command(at->command(only(*at), Resolution::rollback)));
        QCOMPARE(at->look()->branches.size(), std::size_t{0});
    }

    void what_a_branch_has_locked_and_who_waits_is_reported_data() { engines(); }
    void what_a_branch_has_locked_and_who_waits_is_reported() {
        QFETCH(int, engine);
        const auto kind = static_cast<Engine>(engine);
        const auto at = server(kind);
        prepare(kind, kind == Engine::postgresql ? "holds" : "'holds'");
        const Branch branch = only(*at);
        std::thread waits([&] {
            if (kind == Engine::postgresql)
                static_cast<void>(postgres().command("SET statement_timeout = 3000; UPDATE account SET cents = '4711' WHERE id = 1"));
            else
                static_cast<void>(
                    mariadb().ask("SET STATEMENT max_statement_time = 3 FOR UPDATE shop.account SET cents = '4711' WHERE id = 1"));
        });
        Held held;
        for (int tries = 0; tries < 100 && held.waiters.empty(); ++tries) {
            std::this_thread::sleep_for(std::chrono::milliseconds(25));
            const auto now = at->held(branch);
            QVERIFY2(now, now ? "" : now.error().message.c_str());
            held = *now;
        }
        waits.join();
        QCOMPARE(held.waiters.size(), std::size_t{1});
        QCOMPARE(held.waiters.front().user, std::string("drill"));
        QVERIFY2(held.waiters.front().query.ends_with("account SET cents = '?' WHERE id = 1"), held.waiters.front().query.c_str());
        QCOMPARE(held.tables.size(), std::size_t{1});
        QVERIFY(held.tables.front().name.find("account") != std::string::npos);
        if (kind == Engine::postgresql) QCOMPARE(held.tables.front().rows.value_or(0), std::uint64_t{1});
        QVERIFY(at->settle(branch, Resolution::rollback).end == End::done);
    }

    // To count rows reads the table, and would have to wait behind that session.
    void who_waits_to_have_a_table_alone_is_reported_while_it_waits() {
        const auto at = server(Engine::postgresql);
        prepare(Engine::postgresql, "holds");
        const Branch branch = only(*at);
        std::thread waits([this] { static_cast<void>(postgres().command("SET statement_timeout = 3000; LOCK TABLE account")); });
        Held held;
        for (int tries = 0; tries < 100 && held.waiters.empty(); ++tries) {
            std::this_thread::sleep_for(std::chrono::milliseconds(25));
            if (const auto now = at->held(branch)) held = *now;
        }
        waits.join();
        QCOMPARE(held.waiters.size(), std::size_t{1});
        QCOMPARE(held.tables.size(), std::size_t{1});
        QVERIFY(!held.tables.front().rows);
        QVERIFY(at->settle(branch, Resolution::rollback).end == End::done);
    }

    void a_name_that_came_back_is_another_branch() {
        const auto at = server(Engine::postgresql);
        prepare(Engine::postgresql, "again");
        const Branch first = only(*at);
        QVERIFY(at->settle(first, Resolution::rollback).end == End::done);
        prepare(Engine::postgresql, "again");
        const Settled settled = at->settle(first, Resolution::commit);
        QVERIFY(settled.end == End::before);
        QCOMPARE(*settled.resolution, Resolution::rollback);
        QVERIFY(at->settle(only(*at), Resolution::rollback).end == End::done);
    }

    // An application that is between its two phases, or has forgotten the second.
    void a_branch_whose_connection_is_open_is_left_alone() {
        const auto at = server(Engine::mariadb);
        auto connection = mariadb();
        for (const char* query :
             {"XA START 'open'", "UPDATE shop.account SET cents = cents - 5 WHERE id = 2", "XA END 'open'", "XA PREPARE 'open'"})
            ask(connection, query);
        const Settled settled = at->settle(only(*at), Resolution::commit);
        QVERIFY(settled.end == End::refused);
        QVERIFY2(settled.text.find("still open") != std::string::npos, settled.text.c_str());
        ask(connection, "XA ROLLBACK 'open'");
    }

    // It hangs, and so does everybody who wants the same row.
    void who_waits_for_a_branch_whose_connection_is_open_is_reported() {
        const auto at = server(Engine::mariadb);
        auto connection = mariadb();
        for (const char* query :
             {"XA START 'open'", "UPDATE shop.account SET cents = cents - 5 WHERE id = 2", "XA END 'open'", "XA PREPARE 'open'"})
            ask(connection, query);
        const Branch branch = only(*at);
        std::thread waits([this] {
            static_cast<void>(mariadb().ask("SET STATEMENT max_statement_time = 3 FOR UPDATE shop.account SET cents = 0 WHERE id = 2"));
        });
        Held held;
        for (int tries = 0; tries < 100 && held.waiters.empty(); ++tries)
            if (const auto now = at->held(branch)) held = *now;
        waits.join();
        QCOMPARE(held.waiters.size(), std::size_t{1});
        ask(connection, "XA ROLLBACK 'open'");
    }

    // That one's transaction has ended, and ours has not.
    void a_branch_that_was_not_settled_does_not_hide_behind_another_one() {
        const auto at = server(Engine::mariadb);
        prepare(Engine::mariadb, "'other'");
        auto connection = mariadb();
        for (const char* query :
             {"XA START 'reset'", "UPDATE shop.account SET cents = cents - 5 WHERE id = 2", "XA END 'reset'", "XA PREPARE 'reset'"})
            ask(connection, query);
        connection.reset();
        std::thread busy([&] { static_cast<void>(connection.ask("SELECT sleep(4)")); });  // an idle one would be found, and nothing sent
        Branch ours;
        const auto look = at->look();
        for (const Branch& branch : look->branches)
            if (branch.listed == "'reset'") ours = branch;
        QVERIFY(!at->refuses(ours));
        auto second = mariadb();
        ask(second, "XA ROLLBACK 'other'");  // meanwhile
        const Settled settled = at->settle(ours, Resolution::commit);
        busy.join();
        QVERIFY2(settled.end == End::unknown, settled.text.c_str());
        m_mariadb->kill();
        QVERIFY(m_mariadb->restart());
        QVERIFY(at->settle(only(*at), Resolution::rollback).end == End::done);
    }

    // The server answers OK to this one, and does nothing.
    void a_branch_whose_connection_was_reset_is_not_called_settled() {
        const auto at = server(Engine::mariadb);
        const auto reset = [&] {
            auto connection = mariadb();
            for (const char* query :
                 {"XA START 'reset'", "UPDATE shop.account SET cents = cents - 5 WHERE id = 2", "XA END 'reset'", "XA PREPARE 'reset'"})
                ask(connection, query);
            connection.reset();
            return connection;
        };
        {
            const auto connection = reset();
            const Branch branch = only(*at);
            const Settled settled = at->settle(branch, Resolution::commit);
            QVERIFY2(settled.end == End::refused || settled.end == End::hidden, settled.text.c_str());
        }
        m_mariadb->kill();
        const auto up = m_mariadb->restart();
        QVERIFY2(up, up ? "" : up.error().message.c_str());
        const Branch back = only(*at);
        QCOMPARE(back.listed, std::string("'reset'"));
        const Settled settled = at->settle(back, Resolution::rollback);
        QVERIFY2(settled.end == End::done, settled.text.c_str());
    }

    void what_is_prepared_survives_a_crash_data() { engines(); }
    void what_is_prepared_survives_a_crash() {
        QFETCH(int, engine);
        const auto kind = static_cast<Engine>(engine);
        const auto at = server(kind);
        prepare(kind, kind == Engine::postgresql ? "stays" : "'stays'");
        const Branch branch = only(*at);
        auto& machine = kind == Engine::postgresql ? m_postgres : m_mariadb;
        machine->kill();
        const Settled refused = at->settle(branch, Resolution::commit);
        QVERIFY2(refused.end == End::refused, refused.text.c_str());
        QVERIFY(!at->look());
        const auto up = machine->restart();
        QVERIFY2(up, up ? "" : up.error().message.c_str());
        const Settled settled = at->settle(only(*at), Resolution::rollback);
        QVERIFY2(settled.end == End::done, settled.text.c_str());
    }

    // InnoDB does not wait for its log where it rolls back: the branch would be prepared again.
    void what_was_settled_survives_a_crash_data() { engines(); }
    void what_was_settled_survives_a_crash() {
        QFETCH(int, engine);
        const auto kind = static_cast<Engine>(engine);
        const auto at = server(kind);
        auto& machine = kind == Engine::postgresql ? m_postgres : m_mariadb;
        for (const Resolution resolution : {Resolution::rollback, Resolution::commit}) {
            prepare(kind, kind == Engine::postgresql ? "over" : "'over'");
            const Settled settled = at->settle(only(*at), resolution);
            machine->kill();
            QVERIFY2(settled.end == End::done, settled.text.c_str());
            QVERIFY(machine->restart());
            const auto look = at->look();
            QVERIFY2(look, look ? "" : look.error().message.c_str());
            QCOMPARE(look->branches.size(), std::size_t{0});
        }
    }

    void a_missing_right_is_named() {
        QVERIFY(postgres().command("CREATE USER reader PASSWORD 'r'"));
        prepare(Engine::postgresql, "not mine");
        const std::string uri = "postgresql://reader@127.0.0.1:" + std::to_string(m_postgres->port()) + "/postgres";
        auto at = databases::open({.uri = uri, .password = [](const std::string&) { return "r"; }});
        QVERIFY2(at, at ? "" : at.error().message.c_str());
        const Branch branch = only(**at);
        const Settled settled = (*at)->settle(branch, Resolution::commit);
        QVERIFY(settled.end == End::refused);
        QVERIFY2(settled.text.find("GRANT") != std::string::npos, settled.text.c_str());
        // A member of the owner's role takes that role to settle it.
        QVERIFY(postgres().command("GRANT drill TO reader"));
        const Settled member = (*at)->settle(branch, Resolution::rollback);
        QVERIFY2(member.end == End::done, member.text.c_str());
    }
};

INDOUBT_TEST(ServersTest);
#include "servers_test.moc"
