// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=600
// Real servers of every kind: prepared branches are listed, explained by their locks and resolved, and the result is what the server holds.
#include <chrono>
#include <future>
#include <thread>

#include "support/test_main.h"
#include "xa/server_fixture.h"

using namespace indoubt;
using namespace indoubt::databases;
using namespace std::chrono_literals;
using End = Settled::End;
using tests::must;
using tests::server_rows;
using tests::ServerFixture;
using tests::SqlSession;

#define VERIFY_END(result, expected)                             \
    do {                                                         \
        const Settled& actual = (result);                        \
        QVERIFY2(actual.end == (expected), actual.text.c_str()); \
    } while (false)

class ServersTest : public QObject {
    Q_OBJECT
    tests::ServerFixtures m_servers;

    static Branch only(Server& server) {
        const Look look = must(server.look());
        if (look.branches.size() != 1) qFatal("%zu branches", look.branches.size());
        return look.branches.front();
    }
    static Branch named(Server& server, const std::string& name) {
        for (const Branch& branch : must(server.look()).branches)
            if (branch.listed == name || branch.listed == "'" + name + "'") return branch;
        qFatal("%s is not listed", name.c_str());
    }
    static bool says(const Text& text, const std::string& part) { return text.english().find(part) != std::string::npos; }
    static bool says(const std::vector<Text>& texts, const std::string& part) {
        return std::any_of(texts.begin(), texts.end(), [&](const Text& text) { return says(text, part); });
    }
    // Runs a statement that blocks until the branch is resolved.
    static std::future<void> blocked(const ServerFixture& db, const std::string& statement) {
        return std::async(std::launch::async, [&db, statement] { static_cast<void>(db.session().attempt(statement)); });
    }
    static Held with_waiters(Server& server, const Branch& branch, std::size_t count) {
        Held held = must(server.held(branch));
        for (const auto until = std::chrono::steady_clock::now() + 10s;
             held.waiters.size() < count && std::chrono::steady_clock::now() < until;) {
            std::this_thread::sleep_for(25ms);
            held = must(server.held(branch));
        }
        return held;
    }
    static std::int64_t least_age_ms(Server& server, const std::string& name) {
        const Look look = must(server.look());
        for (const Branch& branch : look.branches)
            if (branch.listed == name) return branch.prepared_by_ms == 0 ? -1 : look.now_ms - branch.prepared_by_ms;
        return -1;
    }
    // Runs the GRANT statement that a message names.
    static void follow_advice(const ServerFixture& db, const Text& advice) {
        QVERIFY2(says(advice, "GRANT "), advice.c_str());
        const std::string grant = advice.english().substr(advice.english().find("GRANT "));
        db.session().run({grant.substr(0, grant.find(" would "))});
    }
    // MySQL loses prepared branches in a crash if its current binary log holds XIDs of several formats.
    static void forget_earlier_xids(const ServerFixture& db) {
        if (db.mysql()) db.session().run({"FLUSH BINARY LOGS"});
    }
    static void innodb_rows() { server_rows({Engine::mariadb, Engine::mysql}); }

  private slots:
    void cleanup() {
        const ServerFixture* const db = m_servers.current();
        if (!db) return;
        if (QTest::currentTestFailed()) db->crash();
        const auto at = db->open();
        for (const Branch& branch : must(at->look()).branches) VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
    }
    void cleanupTestCase() { m_servers.stop(); }

    void a_branch_is_listed_and_resolved_either_way_data() { server_rows(); }
    void a_branch_is_listed_and_resolved_either_way() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        QCOMPARE(at->about().engine, db.engine);
        QVERIFY(at->about().warnings.size() <= (db.postgres() ? 1U : 0U));
        const auto before = db.cents();
        for (const Resolution resolution : {Resolution::rollback, Resolution::commit}) {
            db.orphan(db.postgres() ? "'42_b3JkZXItNzc=_cGctYQ=='" : "'order-77','pg-a',42");
            const Branch branch = only(*at);
            QCOMPARE(branch.maker.global, std::string("order-77"));
            QVERIFY(!at->refuses(branch));
            const Settled settled = at->settle(branch, resolution);
            VERIFY_END(settled, End::done);
            QCOMPARE(*settled.resolution, resolution);
            QCOMPARE(at->look()->branches.size(), std::size_t{0});
            QCOMPARE(db.cents(), resolution == Resolution::commit ? before - 5 : before);
            VERIFY_END(at->settle(branch, resolution), End::before);
        }
    }

    void the_engine_is_detected_whatever_the_scheme_data() { innodb_rows(); }
    void the_engine_is_detected_whatever_the_scheme() {
        FETCH_SERVER(db, m_servers);
        const std::string& uri = db.process->uri();
        const auto at = must(databases::open({.uri = (db.mysql() ? "mariadb" : "mysql") + uri.substr(uri.find("://"))}));
        QCOMPARE(at->about().engine, db.engine);
        if (db.mysql()) QCOMPARE(at->about().identity, db.session().value("SELECT @@server_uuid"));
    }

    void any_name_that_the_server_accepts_is_resolved_data() { server_rows({Engine::postgresql}); }
    void any_name_that_the_server_accepts_is_resolved() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        for (const std::string name : {"", "O'Brien; DROP TABLE account", "back\\slash", "line\nbreak", "Überweisung 支付", "'"}) {
            db.orphan("$name$" + name + "$name$");
            const Branch branch = only(*at);
            QCOMPARE(branch.listed, name);
            VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
        }
        // The statement that is shown for copying does the same.
        db.orphan("$name$line\nbreak and O'Brien\\$name$");
        db.session().run({at->command(only(*at), Resolution::rollback)});
        QCOMPARE(at->look()->branches.size(), std::size_t{0});
    }

    // MariaDB spells these itself, so the same list checks our spelling for MySQL.
    void any_xid_that_the_server_accepts_is_resolved_data() { innodb_rows(); }
    void any_xid_that_the_server_accepts_is_resolved() {
        FETCH_SERVER(db, m_servers);
        std::vector<std::string> ids{
            "'plain'",   "'a b','c-d'",     "'a','',0",        "'a','',2147483647",
            "X'00ff27'", "X'00',X'5c27',7", "X'612e62',X'',2", "X'" + std::string(128, 'f') + "',X'" + std::string(128, '0') + "'"};
        // Drivers send a negative format as its unsigned 32 bits.
        if (db.mysql()) ids.insert(ids.end(), {"'a','b',4294967294", "'a','b',9223372036854775807", "''"});
        const auto at = db.open();
        for (const std::string& id : ids) {
            db.orphan(id);
            QCOMPARE(only(*at).listed, id);
            VERIFY_END(at->settle(only(*at), Resolution::rollback), End::done);
            db.orphan(id);
            db.session().run({at->command(only(*at), Resolution::rollback)});
        }
    }

    void a_branch_that_changed_nothing_is_resolved_data() { server_rows(); }
    void a_branch_that_changed_nothing_is_resolved() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'reads'", "SELECT * FROM shop.account");
        VERIFY_END(at->settle(only(*at), Resolution::commit), End::done);
    }

    void many_branches_are_resolved_in_one_call_data() { server_rows(); }
    void many_branches_are_resolved_in_one_call() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        std::vector<Branch> branches;
        std::vector<long long> before;
        for (const int account : {1, 2, 3}) {
            before.push_back(db.cents(account));
            db.orphan("'b" + std::to_string(account) + "'", db.debit(account));
            branches.push_back(named(*at, "b" + std::to_string(account)));
        }
        db.session().run({at->command(branches[1], Resolution::rollback)});
        QVERIFY(at->refuses_each(branches) == std::vector<std::optional<Text>>(3));
        const auto results =
            at->settle_each({{branches[0], Resolution::commit}, {branches[1], Resolution::commit}, {branches[2], Resolution::rollback}});
        VERIFY_END(results.at(0), End::done);
        VERIFY_END(results.at(1), End::before);
        VERIFY_END(results.at(2), End::done);
        QCOMPARE((std::vector{db.cents(1), db.cents(2), db.cents(3)}), (std::vector{before[0] - 5, before[1], before[2]}));
        const auto ends = at->ended_each(branches);
        QVERIFY(ends.at(0).resolution == (db.postgres() ? std::optional(Resolution::commit) : std::nullopt));
        QVERIFY(ends.at(1).resolution == (db.postgres() ? std::optional(Resolution::rollback) : std::nullopt));
    }

    void locks_and_waiters_are_reported_data() { server_rows(); }
    void locks_and_waiters_are_reported() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'holds'");
        const Branch branch = only(*at);
        // The first session holds account 2 while it waits for the branch, and the second one wants only account 2.
        SqlSession first = db.session();
        first.run({"BEGIN", db.debit(2)});
        [[maybe_unused]] auto waits = std::async(std::launch::async, [&] {
            first.run({"UPDATE shop.account SET cents = '4711' WHERE id = 1", "ROLLBACK"});
        });
        [[maybe_unused]] auto queued = blocked(db, db.debit(2));
        const Held held = with_waiters(*at, branch, 2);
        VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
        QCOMPARE(held.waiters.size(), std::size_t{2});
        QCOMPARE(held.waiters[0].user, std::string("drill"));
        QCOMPARE(held.waiters[0].query, std::string("UPDATE shop.account SET cents = '?' WHERE id = 1"));
        QCOMPARE(held.waiters[0].behind, std::string());
        QVERIFY(held.waiters[0].waits_ms.value_or(60'000) < 60'000);
        QCOMPARE(held.waiters[1].behind, held.waiters[0].session);
        QCOMPARE(held.tables.size(), std::size_t{1});
        QVERIFY(held.tables.front().name.find("account") != std::string::npos);
        if (db.engine != Engine::mariadb) QCOMPARE(held.tables.front().rows.value_or(0), std::uint64_t{1});
        if (!db.postgres()) QCOMPARE(held.changed_rows.value_or(0), std::uint64_t{1});
    }

    // On PostgreSQL, counting rows reads the table and would have to queue as well.
    void readers_queued_behind_ddl_are_reported_data() { server_rows({Engine::postgresql, Engine::mysql}); }
    void readers_queued_behind_ddl_are_reported() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'holds'");
        const Branch branch = only(*at);
        [[maybe_unused]] auto ddl = blocked(db, "ALTER TABLE shop.account ALTER cents SET DEFAULT 0");
        with_waiters(*at, branch, 1);
        [[maybe_unused]] auto reader = blocked(db, "SELECT * FROM shop.account");
        const Held held = with_waiters(*at, branch, 2);
        VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
        QCOMPARE(held.waiters.size(), std::size_t{2});
        QVERIFY(held.waiters[0].query.starts_with("ALTER") && held.waiters[0].behind.empty());
        QCOMPARE(held.waiters[1].behind, held.waiters[0].session);
        if (db.postgres()) QVERIFY(!held.tables.at(0).rows);
    }

    // The snapshot delays the purge of a deleted row until the DDL is waiting, so InnoDB's purge thread has to queue behind it.
    void background_threads_are_not_reported_as_sessions_data() { server_rows({Engine::mysql}); }
    void background_threads_are_not_reported_as_sessions() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        SqlSession observer = db.session();
        observer.run({"START TRANSACTION WITH CONSISTENT SNAPSHOT"});
        db.session().run({"INSERT INTO shop.account VALUES (7, 0)", "DELETE FROM shop.account WHERE id = 7"});
        db.orphan("'holds'");
        const Branch branch = only(*at);
        [[maybe_unused]] auto ddl = blocked(db, "ALTER TABLE shop.account ALTER cents SET DEFAULT 0");
        with_waiters(*at, branch, 1);
        observer.run({"COMMIT"});
        const std::string background =
            "SELECT count(*) FROM performance_schema.metadata_locks JOIN performance_schema.threads ON thread_id = owner_thread_id"
            " WHERE lock_status = 'PENDING' AND object_name = 'account' AND type = 'BACKGROUND'";
        const bool queued = QTest::qWaitFor([&] { return observer.value(background) != "0"; }, tests::wait_limit_ms);
        const Held held = must(at->held(branch));
        VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
        QVERIFY(queued);
        QCOMPARE(held.waiters.size(), std::size_t{1});
        QVERIFY(held.waiters[0].query.starts_with("ALTER"));
    }

    void waiters_on_advisory_locks_are_reported_data() { server_rows({Engine::postgresql}); }
    void waiters_on_advisory_locks_are_reported() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'holds'", "SELECT pg_advisory_xact_lock(-5000000000), pg_advisory_xact_lock(1, -2)");
        db.orphan("'other'", "SELECT pg_advisory_xact_lock(7)");
        const Branch branch = named(*at, "holds"), other = named(*at, "other");
        [[maybe_unused]] auto waits = blocked(db, "SELECT pg_advisory_xact_lock(1, -2)");
        const Held held = with_waiters(*at, branch, 1), unrelated = must(at->held(other));
        VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
        QCOMPARE(held.waiters.size(), std::size_t{1});
        QCOMPARE(held.advisory_locks, (std::vector<std::string>{"-5000000000", "1, -2"}));
        QCOMPARE(unrelated.waiters.size(), std::size_t{0});
    }

    void inserted_rows_are_not_reported_as_zero_rows_data() { server_rows(); }
    void inserted_rows_are_not_reported_as_zero_rows() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'inserts'", "INSERT INTO shop.account VALUES (8, 0), (9, 0)");
        const Held held = must(at->held(only(*at)));
        if (db.engine != Engine::mariadb) QVERIFY(!held.tables.at(0).rows);
        if (db.postgres())
            QVERIFY(says(held.missing, "inserted"));
        else
            QCOMPARE(held.changed_rows.value_or(0), std::uint64_t{2});
    }

    void mysql_attributes_locks_while_the_connection_is_open_data() { server_rows({Engine::mysql}); }
    void mysql_attributes_locks_while_the_connection_is_open() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'orphan'");
        SqlSession application = db.session();
        application.prepare("X'00ff','b'", "UPDATE shop.account SET cents = cents + 1 WHERE id = 2 OR id = 3");
        const Branch live = named(*at, "X'00ff',X'62'"), orphan = named(*at, "orphan");
        [[maybe_unused]] auto waits = blocked(db, db.debit(2));
        const Held held = with_waiters(*at, live, 1), other = must(at->held(orphan));
        VERIFY_END(at->settle(live, Resolution::rollback), End::done);  // xa_detach_on_prepare is on by default
        QCOMPARE(held.waiters.size(), std::size_t{1});
        QCOMPARE(held.tables.at(0).rows.value_or(0), std::uint64_t{2});
        QVERIFY(other.waiters.empty() && other.missing.empty());
        db.orphan("'second'", db.debit(2));
        const Held shared = must(at->held(orphan));
        QVERIFY(says(shared.missing, "other prepared branches") && !shared.changed_rows && !shared.tables.at(0).rows);
    }

    void our_sessions_do_not_block_drop_database_data() { server_rows({Engine::postgresql}); }
    void our_sessions_do_not_block_drop_database() {
        FETCH_SERVER(db, m_servers);
        const auto uri_of = [&](const std::string& database) { return db.process->uri() + "&dbname=" + database; };
        db.session().run({"CREATE DATABASE named", "CREATE DATABASE visited"});
        SqlSession(db.engine, uri_of("visited")).prepare("'there'", "SELECT 1");
        const auto at = must(databases::open({.uri = uri_of("named")}));
        const Branch branch = only(*at);
        QVERIFY(at->held(branch));
        VERIFY_END(at->settle(branch, Resolution::commit), End::done);
        QVERIFY(db.session().attempt("DROP DATABASE visited"));
        QVERIFY(at->ended(branch).resolution == Resolution::commit);
        QVERIFY(db.session().attempt("DROP DATABASE named"));
        QVERIFY(at->look());
        // This account cannot move to the maintenance database.
        db.session().run(
            {"CREATE DATABASE own", "CREATE USER tenant PASSWORD 'secret'", "REVOKE CONNECT ON DATABASE postgres FROM PUBLIC"});
        const auto tenant = must(db.open_as("tenant", "?dbname=own"));
        QVERIFY(tenant->look() && tenant->look());
        db.session().run({"GRANT CONNECT ON DATABASE postgres TO PUBLIC"});
        QVERIFY(db.session().attempt("DROP DATABASE own"));
    }

    void a_name_that_came_back_is_another_branch_data() { server_rows({Engine::postgresql}); }
    void a_name_that_came_back_is_another_branch() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'again'");
        const Branch first = only(*at);
        VERIFY_END(at->settle(first, Resolution::rollback), End::done);
        db.orphan("'again'");
        const Settled settled = at->settle(first, Resolution::commit);
        VERIFY_END(settled, End::before);
        QCOMPARE(*settled.resolution, Resolution::rollback);
        QCOMPARE(at->look()->branches.size(), std::size_t{1});
    }

    // The application hangs between its two phases, and blocks every session that needs the same row.
    void a_branch_whose_connection_is_open_is_left_alone_data() { innodb_rows(); }
    void a_branch_whose_connection_is_open_is_left_alone() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        SqlSession application = db.attached("'open'", 2);
        const Branch branch = only(*at);
        [[maybe_unused]] auto waits = blocked(db, db.debit(2));
        const Held held = with_waiters(*at, branch, 1);
        const Text refusal = at->refuses(branch).value_or(Text());
        const Settled settled = at->settle(branch, Resolution::commit);
        application.run({"XA ROLLBACK 'open'"});
        QCOMPARE(held.waiters.size(), std::size_t{1});
        QVERIFY2(says(refusal, "KILL"), refusal.c_str());
        VERIFY_END(settled, End::refused);
    }

    void an_orphan_is_resolved_while_another_branch_is_live_data() { innodb_rows(); }
    void an_orphan_is_resolved_while_another_branch_is_live() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        const auto before = db.cents();
        db.orphan("'orphan'");
        SqlSession application = db.attached("'live'", 2);
        VERIFY_END(at->settle(named(*at, "live"), Resolution::rollback), End::refused);
        VERIFY_END(at->settle(named(*at, "orphan"), Resolution::commit), End::done);
        QCOMPARE(db.cents(), before - 5);
        application.run({"XA COMMIT 'live'"});
    }

    // Pools reset connections all the time, so MariaDB's counter of resets proves nothing here.
    void an_orphan_is_resolved_beside_a_busy_pool_data() { innodb_rows(); }
    void an_orphan_is_resolved_beside_a_busy_pool() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.session().reset();
        db.orphan("'first'", db.debit(1));
        db.orphan("'second'", db.debit(3));
        const Branch second = named(*at, "second");
        const auto seen = std::chrono::steady_clock::now();
        SqlSession application = db.attached("'live'", 2);
        {
            // The same connection is nearly always between the phases of one transaction or another.
            const std::jthread traffic([&](const std::stop_token& stop) {
                while (!stop.stop_requested()) {
                    std::this_thread::sleep_for(20ms);
                    application.run({"XA ROLLBACK 'live'"});
                    application.prepare("'live'", db.debit(2));
                }
            });
            VERIFY_END(at->settle(named(*at, "first"), Resolution::rollback), End::done);
        }
        // Now it hangs, in a transaction that began after the orphan was seen.
        std::this_thread::sleep_until(seen + 2200ms);
        application.run({"XA ROLLBACK 'live'"});
        application.prepare("'live'", db.debit(2));
        VERIFY_END(at->settle(second, Resolution::rollback), End::done);
        application.run({"XA ROLLBACK 'live'"});
    }

    // The server would answer OK and do nothing.
    void a_branch_whose_connection_was_reset_is_not_touched_data() { innodb_rows(); }
    void a_branch_whose_connection_was_reset_is_not_touched() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        const auto before = db.cents(2);
        db.orphan("'other'");
        std::string connection;
        {
            SqlSession application = db.attached("'reset'", 2);
            connection = application.value("SELECT connection_id()");
            application.reset();
            const Settled settled = at->settle(named(*at, "reset"), Resolution::commit);
            VERIFY_END(settled, End::refused);
            QVERIFY2(says(settled.text, "KILL " + connection), settled.text.c_str());
        }
        db.wait_until_closed(connection);
        VERIFY_END(at->settle(named(*at, "reset"), Resolution::commit), End::done);
        QCOMPARE(db.cents(2), before - 5);
    }

    void performance_schema_tells_a_reset_branch_from_an_orphan_data() { innodb_rows(); }
    void performance_schema_tells_a_reset_branch_from_an_orphan() {
        FETCH_SERVER(db, m_servers);
        if (!db.mysql())
            db.crash({"--performance-schema", "--performance-schema-instrument=transaction=ON",
                      "--performance-schema-consumer-events-transactions-current"});
        const auto at = db.open();
        db.orphan("'orphan'");
        SqlSession application = db.attached("X'00fe',X'ff'", 2);
        const std::string connection = application.value("SELECT connection_id()");
        application.reset();
        VERIFY_END(at->settle(named(*at, "orphan"), Resolution::rollback), End::done);
        const Settled settled = at->settle(only(*at), Resolution::rollback);
        QVERIFY2(settled.end == End::refused && says(settled.text, "holds this branch"), settled.text.c_str());
        db.session().run({"KILL " + connection});
        db.wait_until_closed(connection);
        if (!db.mysql()) db.crash();
    }

    // An earlier branch with the same XID makes the connection look unrelated, so the statement is sent.
    void an_ok_without_effect_is_not_reported_as_resolved_data() { server_rows({Engine::mariadb}); }
    void an_ok_without_effect_is_not_reported_as_resolved() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        for (const bool alone : {true, false}) {
            if (!alone) db.orphan("'other'");
            SqlSession application = db.attached("'reset'", 2);
            application.reset();
            std::vector<Order> orders;
            for (const Branch& branch : must(at->look()).branches) orders.push_back({branch, Resolution::rollback});
            for (Order& order : orders) order.branch.prepared_by_ms -= 60'000;
            for (const Settled& settled : at->settle_each(orders)) VERIFY_END(settled, alone ? End::hidden : End::unknown);
            db.crash();
            VERIFY_END(at->settle(named(*at, "reset"), Resolution::rollback), End::done);
        }
    }

    void the_age_is_a_lower_bound_data() { innodb_rows(); }
    void the_age_is_a_lower_bound() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        forget_earlier_xids(db);
        QElapsedTimer since_old, since_young;
        SqlSession slow = db.session();
        slow.run({"XA START 'slow'", db.debit(3)});
        since_old.start();
        db.orphan("'old'");
        std::this_thread::sleep_for(2100ms);
        const auto age = least_age_ms(*at, "'old'");
        QVERIFY2(age >= 1000 && age <= since_old.elapsed(), qPrintable(QString::number(age)));
        // A branch that is younger, one that has no InnoDB transaction, and one that began long before it was prepared.
        for (const std::string& work : {db.debit(2), std::string("SELECT 1"), std::string()}) {
            const std::string id = work.empty() ? "'slow'" : "'young'";
            since_young.start();
            if (work.empty())
                slow.run({"XA END 'slow'", "XA PREPARE 'slow'"});
            else
                db.orphan(id, work);
            const auto young = least_age_ms(*at, id);
            QVERIFY2(young >= 0 && young <= since_young.elapsed(), work.c_str());
            if (!work.empty()) VERIFY_END(at->settle(named(*at, "young"), Resolution::rollback), End::done);
        }
        db.crash();
        for (const auto& [id, clock] : {std::pair{"'old'", since_old}, std::pair{"'slow'", since_young}}) {
            const auto restarted = least_age_ms(*at, id);
            QVERIFY(restarted >= 0 && restarted <= clock.elapsed());
        }
    }

    void autocommit_may_be_off_data() { innodb_rows(); }
    void autocommit_may_be_off() {
        FETCH_SERVER(db, m_servers);
        const auto before = db.cents();
        // init_connect applies only to accounts that are not administrators.
        db.session().run(
            {"CREATE USER plain IDENTIFIED BY 'secret'",
             db.mysql() ? "GRANT PROCESS, XA_RECOVER_ADMIN, REPLICATION CLIENT ON *.* TO plain" : "GRANT PROCESS ON *.* TO plain",
             "GRANT SELECT ON shop.* TO plain", "SET GLOBAL autocommit = 0",
             "SET GLOBAL init_connect = 'SET autocommit = 0; SELECT count(*) INTO @n FROM shop.account'"});
        db.orphan("'manual'");
        const auto at = must(db.open_as("plain"));
        const Settled settled = at->settle(only(*at), Resolution::commit);
        db.session().run({"SET GLOBAL autocommit = 1", "SET GLOBAL init_connect = ''"});
        VERIFY_END(settled, End::done);
        QCOMPARE(db.cents(), before - 5);
    }

    void a_replica_is_not_touched_data() { innodb_rows(); }
    void a_replica_is_not_touched() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        db.orphan("'copy'");
        const Branch branch = only(*at);
        // Replication is configured and never started.
        db.session().run(
            {db.mysql() ? "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1'" : "CHANGE MASTER TO MASTER_HOST = '127.0.0.1'"});
        const bool replica = at->look()->replica;
        const Settled settled = at->settle(branch, Resolution::commit);
        db.session().run({"RESET REPLICA ALL"});
        QVERIFY(replica && !at->look()->replica);
        QVERIFY2(settled.end == End::refused && says(settled.text, "replica"), settled.text.c_str());
        if (!db.mysql()) return;
        for (const std::string setting : {"read_only", "super_read_only"}) {
            db.session().run({"SET GLOBAL " + setting + " = ON"});
            const Settled refused = at->settle(branch, Resolution::commit);
            db.session().run({"SET GLOBAL read_only = OFF"});
            QVERIFY2(refused.end == End::refused && says(refused.text, "read-only"), refused.text.c_str());
        }
    }

    // InnoDB does not wait for its log when it rolls back, so the branch could be prepared again.
    void branches_and_outcomes_survive_a_crash_data() { server_rows(); }
    void branches_and_outcomes_survive_a_crash() {
        FETCH_SERVER(db, m_servers);
        const auto at = db.open();
        const auto before = db.cents();
        forget_earlier_xids(db);
        db.orphan("'stays'");
        const Branch branch = only(*at);
        db.process->kill();
        VERIFY_END(at->settle(branch, Resolution::commit), End::refused);
        QVERIFY(!at->look());
        db.crash();
        QCOMPARE(only(*at).listed, branch.listed);
        if (db.postgres()) QCOMPARE(must(at->held(branch)).tables.size(), std::size_t{1});
        VERIFY_END(at->settle(only(*at), Resolution::commit), End::done);
        db.orphan("'over'", db.debit(2));
        VERIFY_END(at->settle(only(*at), Resolution::rollback), End::done);
        db.crash();
        QCOMPARE(must(at->look()).branches.size(), std::size_t{0});
        QCOMPARE(db.cents(), before - 5);
    }

    void a_missing_role_is_named_with_its_grant_data() { server_rows({Engine::postgresql}); }
    void a_missing_role_is_named_with_its_grant() {
        FETCH_SERVER(db, m_servers);
        db.session().run({"CREATE USER reader PASSWORD 'secret'"});
        if (std::stoi(db.open()->about().version) >= 16) db.session().run({"GRANT drill TO reader WITH SET FALSE"});
        db.orphan("'not mine'");
        const auto at = must(db.open_as("reader"));
        const Branch branch = only(*at);
        QVERIFY(says(must(at->held(branch)).missing, "GRANT drill TO reader"));
        const Settled settled = at->settle(branch, Resolution::commit);
        VERIFY_END(settled, End::refused);
        follow_advice(db, settled.text);
        QVERIFY(!says(must(at->held(branch)).missing, "GRANT drill"));
        VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
    }

    void a_missing_privilege_is_named_with_its_grant_data() { innodb_rows(); }
    void a_missing_privilege_is_named_with_its_grant() {
        FETCH_SERVER(db, m_servers);
        db.session().run({"CREATE USER reader IDENTIFIED BY 'secret'"});
        db.orphan("'not mine'");
        const auto at = must(db.open_as("reader"));
        QVERIFY(says(at->about().warnings, "GRANT PROCESS"));
        if (db.mysql()) {
            const auto look = at->look();
            QVERIFY(!look && says(look.error().message, "XA_RECOVER_ADMIN"));
            follow_advice(db, look.error().message);
        }
        const Branch branch = only(*at);
        QVERIFY(!must(at->held(branch)).known);
        for (int missing = db.mysql() ? 2 : 1; missing > 0; --missing) follow_advice(db, at->refuses(branch).value_or(Text()));
        QVERIFY(!at->refuses(branch));
        if (db.mysql()) follow_advice(db, must(at->held(branch)).missing.at(0));
        QVERIFY(must(at->held(branch)).known);
        VERIFY_END(at->settle(branch, Resolution::rollback), End::done);
    }
};

INDOUBT_TEST(ServersTest);
#include "servers_test.moc"
