// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=900
// The database adapters against real servers. Each case runs on every kind of server, with new tables.
#include <fstream>

#include "accounts/sql/clients.h"
#include "accounts/sql/relay.h"
#include "support/test_main.h"
#include "xa/server_kinds.h"

using namespace indoubt;
using namespace indoubt::tests;
using base::Xid;
using databases::Engine;
using events::LegKind;

#define VERIFY_MATCH(expression, pattern)                                           \
    do {                                                                            \
        const QString actual = (expression);                                        \
        QVERIFY2(actual.contains(QRegularExpression(pattern)), qPrintable(actual)); \
    } while (false)
#define EVENTUALLY(condition) QVERIFY(QTest::qWaitFor([&] { return (condition) || (QTest::qSleep(120), false); }, 50'000))

namespace {

events::Leg leg(LegKind kind, const std::string& account, std::int64_t minor, const char* currency = "EUR") {
    return {branch_ids.node, kind, account, {minor, base::Currency::of(currency)}};
}
events::Leg debit(const std::string& account, std::int64_t minor) { return leg(LegKind::debit, account, minor); }
events::Leg credit(const std::string& account, std::int64_t minor) { return leg(LegKind::credit, account, minor); }

}  // namespace

class SqlAccountsTest : public QObject {
    Q_OBJECT

    std::map<QString, std::unique_ptr<drill::PrivateServer>> m_servers;
    drill::PrivateServer* m_server = nullptr;
    Engine m_engine = Engine::postgresql;
    std::optional<Administrator> m_admin;
    QString m_schema;
    QTemporaryDir m_files;
    int m_counter = 0;

    bool postgres() const { return m_engine == Engine::postgresql; }

    QString address(const QString& user = "drill", int port = 0, const std::string& password = {}) {
        const QString file = m_files.filePath(QString::number(++m_counter));
        std::ofstream(file.toStdString()) << (postgres() ? "*:*:*:*:" : "[client]\npassword=")
                                          << (password.empty() ? m_server->password() : password) << "\n";
        QFile::setPermissions(file, QFile::ReadOwner);
        const QString pattern = postgres() ? "postgresql://%1@127.0.0.1:%2/postgres?options=--search_path%5%3&passfile=%4"
                                           : "mysql://%1@127.0.0.1:%2/%3?defaults-file=%4%5";
        return pattern.arg(user, QString::number(port == 0 ? m_server->port() : port), m_schema, file,
                           postgres()  ? "%3D"
                           : port == 0 ? ""
                                       : "&ssl-mode=DISABLED");
    }
    void new_schema() {
        m_schema = QString("bank%1").arg(++m_counter);
        m_admin->run("CREATE SCHEMA " + m_schema);
        m_admin->run((postgres() ? "SET search_path = " : "USE ") + m_schema);
    }
    void restart(std::vector<std::string> options = {}) {
        if (postgres()) options.insert(options.begin(), "--max_prepared_transactions=100");
        QVERIFY(m_server->restart(options).ok());
        m_admin.emplace(address());
    }
    // MariaDB lets an administrator end a branch only after its connection has closed.
    bool detached() {
        return m_engine != Engine::mariadb ||
               m_admin->run("SELECT count(*) FROM information_schema.innodb_trx WHERE trx_mysql_thread_id <> 0") == "0";
    }

  private slots:
    void initTestCase_data() {
        QTest::addColumn<QString>("kind");
        for (const ServerKind& kind : server_kinds()) QTest::newRow(kind.name.c_str()) << QString::fromStdString(kind.name);
    }
    void init() {
        QFETCH_GLOBAL(QString, kind);
        const ServerKind& chosen = server_kind(kind.toStdString());
        if (!chosen.installed()) QSKIP(chosen.missing().c_str());
        m_engine = chosen.engine;
        if (!m_servers[kind]) {
            auto started = postgres() ? chosen.start({"--max_prepared_transactions=100"}) : chosen.start();
            QVERIFY2(started.ok(), started ? "" : started.error().message.c_str());
            m_servers[kind] = std::move(*started);
        }
        m_server = m_servers[kind].get();
        m_admin.emplace(m_server->uri().c_str());
        new_schema();
        Caller first(address()), second(address());  // Both try to create the tables.
        first.send({});
        QCOMPARE(second.recover(), "");
        QCOMPARE(first.answer({}), "");
        m_admin->run_example("accounts.sql");
    }
    void cleanup() {
        QFETCH_GLOBAL(QString, kind);
        const QString left = m_admin && !QTest::currentTestFailed() ? m_admin->prepared() : "";
        m_admin.reset();
        if (QTest::currentTestFailed() || !left.isEmpty()) m_servers.erase(kind);
        QCOMPARE(left, "");
    }

    void books_once_and_remembers_the_outcome() {
        Caller caller(address());
        const Xid paid = caller.prepare({debit("alice", 100), credit("bob", 99), leg(LegKind::fee, "bob", 1)});
        QCOMPARE(caller.answer(paid), "prepared");
        QCOMPARE(m_admin->balances(), "100000 100000");
        QCOMPARE(caller.recover(), Caller::listed(paid, "prepared"));
        QCOMPARE(caller.commit(paid), "committed");
        m_admin->run_example("prune.sql");
        QCOMPARE(caller.commit(paid), "committed");
        QCOMPARE(caller.abort(paid), "committed");
        const Xid dropped = caller.prepare({debit("alice", 5)});
        QCOMPARE(caller.answer(dropped), "prepared");
        QCOMPARE(caller.abort(dropped), "aborted");
        QCOMPARE(caller.commit(dropped), "aborted");
        QCOMPARE(caller.abort(new_xid()), "aborted");
        QCOMPARE(m_admin->balances(), "99900 100100");
    }

    void refusals_are_typed_and_change_nothing() {
        Caller caller(address());
        QCOMPARE(caller.pay({credit("alice", 1), debit("bob", 100001)}), "insufficient funds: account bob: the balance is too low");
        VERIFY_MATCH(caller.pay({credit("bob", 50000), debit("bob", 60000), debit("bob", 60000)}), "^insufficient funds");
        for (const LegKind kind : {LegKind::debit, LegKind::credit, LegKind::check}) {
            VERIFY_MATCH(caller.pay({leg(kind, "carol", 1)}), "^unknown account: account carol");
            VERIFY_MATCH(caller.pay({leg(kind, "bob", 1, "USD")}), "^wrong currency");
        }
        VERIFY_MATCH(caller.pay({credit("bob", INT64_MAX - 99999)}), "^balance overflow");
        QCOMPARE(caller.pay({leg(LegKind::check, "alice", 5), leg(LegKind::check, "bob", 999999), credit("bob", 0)}), "committed");
        QCOMPARE(m_admin->balances(), "100000 100000");
        QCOMPARE(caller.pay({debit("alice", 100000), credit("bob", INT64_MAX - 100000)}), "committed");
        QCOMPARE(m_admin->balances(), "0 9223372036854775807");
    }

    void account_names_are_exact_data() {
        Caller caller(address());
        for (const std::string& name :
             std::vector<std::string>{"Alice", "alice ", "alicé", "%", "x' OR '1'='1", "\\'; DROP TABLE indoubt_accounts; --", "$1 ? %1",
                                      "账户💶", "账户💷", std::string(140, 'x')}) {
            VERIFY_MATCH(caller.pay({credit(name, 7)}), "^unknown account");
            const QString literal = QString(postgres() ? "convert_from(decode('%1', 'hex'), 'UTF8')" : "X'%1'")
                                        .arg(QString(QByteArray::fromStdString(name).toHex()));
            m_admin->run("INSERT INTO indoubt_accounts VALUES (" + literal + ", 'EUR', 0)");
            QCOMPARE(caller.pay({credit(name, 7)}), "committed");
            QCOMPARE(m_admin->run("SELECT balance_minor FROM indoubt_accounts WHERE account = " + literal), "7");
        }
        VERIFY_MATCH(caller.pay({debit(std::string("alice\0x", 7), 1)}), "^unknown account");
        VERIFY_MATCH(caller.pay({debit("alice\xff", 1)}), "^unknown account");
        QCOMPARE(m_admin->run("SELECT sum(balance_minor) FROM indoubt_accounts"), "200070");
    }

    void procedures_can_be_redefined_as_in_the_guide() {
        Caller running(address());
        QCOMPARE(running.pay({debit("alice", 1), credit("bob", 1)}), "committed");
        m_admin->run_example("wallets.sql");
        m_admin->run_example(postgres() ? "wallets-postgresql.sql" : "wallets-mysql.sql");
        m_admin->run("INSERT INTO wallets VALUES ('ana', 10, FALSE), ('ben', 0, FALSE), ('cem', 5, TRUE)");
        m_admin->run("DROP TABLE indoubt_accounts");
        Caller restarted(address());
        for (Caller* caller : {&running, &restarted}) {
            QCOMPARE(caller->pay({debit("ana", 125), credit("ben", 125), leg(LegKind::check, "ana", 100)}), "committed");
            QCOMPARE(caller->pay({debit("ana", 1), credit("cem", 1)}), "declined by the bank: account cem: the wallet is blocked");
            VERIFY_MATCH(caller->pay({debit("ana", 1000)}), "^insufficient funds.*top up");
            VERIFY_MATCH(caller->pay({credit("alice", 1)}), "^unknown account");
            VERIFY_MATCH(caller->pay({credit("ana", INT64_MAX)}), "^balance overflow");
        }
        QCOMPARE(m_admin->run("SELECT euros FROM wallets ORDER BY owner"), "7.50 2.50 5.00");
        QCOMPARE(m_admin->run("SELECT count(*) FROM information_schema.tables WHERE table_schema = '" + m_schema + "'"), "2");
        m_admin->run("DROP TABLE wallets");
        VERIFY_MATCH(running.pay({debit("ana", 1)}), "^external accounts error: account ana: .*exist");
        if (postgres()) return;
        m_admin->run("DROP PROCEDURE change_wallet");
        m_admin->run(
            "CREATE PROCEDURE change_wallet(a TEXT, c TEXT, m BIGINT) BEGIN SELECT 1; SELECT 'x', 2; "
            "IF m < 0 THEN SIGNAL SQLSTATE 'ID005' SET MESSAGE_TEXT = 'after two results'; END IF; END");
        QCOMPARE(running.pay({credit("ana", 1), credit("ben", 1)}), "committed");
        QCOMPARE(running.pay({debit("ana", 1)}), "account frozen: account ana: after two results");
    }

    void works_with_the_privileges_in_the_guide_and_few_connections() {
        m_admin->run(QString(postgres() ? "CREATE USER indoubt PASSWORD '%1'" : "CREATE USER indoubt IDENTIFIED BY '%1'")
                         .arg(m_server->password().c_str()));
        m_admin->run(postgres() ? "GRANT USAGE ON SCHEMA " + m_schema + " TO indoubt" : "GRANT SHOW VIEW ON " + m_schema + ".* TO indoubt");
        Caller caller(address("indoubt"));
        if (m_engine == Engine::mysql) VERIFY_MATCH(caller.recover(), "^failed.*REPLICATION CLIENT");
        if (!postgres()) m_admin->run_example(m_engine == Engine::mysql ? "grants-mysql.sql" : "grants-mariadb.sql");
        VERIFY_MATCH(caller.pay({debit("alice", 1)}), "denied");
        m_admin->run_example("grants.sql");
        QCOMPARE(caller.recover(), "");
        const Xid holder = caller.prepare({debit("alice", 1)});
        QCOMPARE(caller.answer(holder), "prepared");
        const Xid waiter = caller.prepare({debit("alice", 1)});
        EVENTUALLY(caller.wait_of(waiter).blocker == holder);
        QCOMPARE(caller.commit(holder), "committed");
        QCOMPARE(caller.abort(holder), "committed");
        QCOMPARE(caller.answer(waiter), "prepared");
        QCOMPARE(caller.abort(waiter), "aborted");

        m_admin->run(postgres() ? "ALTER USER indoubt CONNECTION LIMIT 1" : "ALTER USER indoubt WITH MAX_USER_CONNECTIONS 1");
        std::vector<Xid> burst;
        for (int count = 0; count < 8; ++count) burst.push_back(caller.prepare({debit("nobody", 1)}));
        for (const Xid& xid : burst) VERIFY_MATCH(caller.answer(xid), "^unknown account");
    }

    void passwords_appear_in_no_message() {
        for (const QString& unsafe : {address("drill:hunter2"), address() + "&password=hunter2", address("drill:a/hunter2")}) {
            const auto checked = sql::check_address(unsafe.toStdString());
            QVERIFY(!checked.ok());
            VERIFY_MATCH(checked.error().message.c_str(), "^(?!.*hunter2).*password");
        }
        VERIFY_MATCH(Caller(address("drill", 0, "hunter2")).recover(), "^failed(?!.*hunter2).*password");
    }

    void reports_branches_that_were_ended_by_hand() {
        Caller caller(address());
        const Xid kept = caller.prepare({debit("alice", 1)}), undone = caller.prepare({debit("bob", 1)});
        QCOMPARE(caller.answer(kept) + caller.answer(undone), "preparedprepared");
        EVENTUALLY(detached());
        m_admin->end("COMMIT", branch_ids.id(kept));
        m_admin->end("ROLLBACK", branch_ids.id(undone));
        const std::string foreign = adapter::BranchIds{branch_ids.cluster, base::NodeId::of("b")}.id(undone);
        m_admin->prepare(foreign, QString("INSERT INTO indoubt_journal (branch) VALUES ('%1')").arg(foreign.c_str()));
        QCOMPARE(caller.recover({kept, undone}), Caller::listed(kept, "committed") + Caller::listed(undone, "aborted"));
        m_admin->end("COMMIT", foreign);
        QCOMPARE(caller.abort(kept), "committed");
        QCOMPARE(caller.commit(undone), "aborted");
        QCOMPARE(m_admin->balances(), "99999 100000");
        if (postgres()) return;

        const Xid held = new_xid();
        if (m_engine == Engine::mysql) m_admin->run("SET xa_detach_on_prepare = OFF, GLOBAL xa_detach_on_prepare = OFF");
        m_admin->prepare(branch_ids.id(held),
                         QString("INSERT INTO indoubt_journal (branch) VALUES ('%1')").arg(branch_ids.id(held).c_str()));
        VERIFY_MATCH(caller.commit(held), "^failed: another database connection");
        VERIFY_MATCH(caller.abort(held), "^failed: another database connection");
        m_admin->end("COMMIT", branch_ids.id(held));
        QCOMPARE(caller.abort(held), "committed");
        QCOMPARE(Caller(address()).pay({credit("bob", 1)}), "committed");
        if (m_engine == Engine::mysql) m_admin->run("SET GLOBAL xa_detach_on_prepare = ON");
    }

    void xa_recovery_groups_the_branches_of_a_payment() {
        Caller caller(address());
        const Xid xid = caller.prepare({debit("alice", 1)});
        QCOMPARE(caller.answer(xid), "prepared");
        const auto survey = databases::open({m_server->uri(), 90'000}).value()->look();
        QCOMPARE(survey->branches.size(), 1U);
        const databases::Maker& maker = survey->branches[0].maker;
        QVERIFY(maker.manager == databases::Manager::indoubt && databases::is_named(maker, xid.text()));
        QCOMPARE(maker.group, databases::maker_of_gid(adapter::BranchIds{branch_ids.cluster, base::NodeId::of("bank-2")}.id(xid)).group);
        QVERIFY(maker.group != databases::maker_of_gid(branch_ids.id(new_xid())).group);
        QCOMPARE(caller.abort(xid), "aborted");
    }

    void survives_a_server_crash() {
        Caller caller(address());
        const Xid early = caller.prepare({debit("alice", 1)});
        QCOMPARE(caller.answer(early), "prepared");
        QCOMPARE(caller.commit(early), "committed");
        const Xid open = caller.prepare({debit("alice", 10)});
        QCOMPARE(caller.answer(open), "prepared");
        m_server->kill();
        Caller successor(address());
        VERIFY_MATCH(successor.abort(open), "^failed: [^\t]*connect[^\t]*$");
        restart();
        VERIFY_MATCH(caller.pay({debit("bob", 999999)}), "^insufficient funds");
        QCOMPARE(caller.pay({credit("bob", 11)}), "committed");
        QCOMPARE(successor.recover({early}), Caller::listed(early, "committed") + Caller::listed(open, "prepared"));
        QCOMPARE(caller.commit(open), "committed");
        QCOMPARE(m_admin->balances(), "99989 100011");
    }

    void lost_requests_and_replies_book_nothing_twice() {
        Relay relay(m_server->port());
        Caller caller(address("drill", relay.port()), 100);
        relay.lose(Relay::Loss::request, "indoubt-B-");
        QCOMPARE(caller.pay({debit("alice", 1)}), "committed");
        relay.lose(Relay::Loss::reply, postgres() ? "COMMIT PREPARED" : "XA COMMIT");
        QCOMPARE(caller.pay({debit("alice", 10)}), "committed");
        relay.lose(Relay::Loss::reply, postgres() ? "PREPARE TRANSACTION" : "XA PREPARE");
        const Xid unknown = caller.prepare({debit("alice", 100)});
        VERIFY_MATCH(caller.answer(unknown), "^failed");
        QCOMPARE(caller.recover(), Caller::listed(unknown, "prepared"));
        EVENTUALLY(caller.abort(unknown) == "aborted");
        QCOMPARE(relay.losses.load(), 3);
        QCOMPARE(m_admin->balances(), "99989 100000");
    }

    void answers_and_stops_while_the_server_is_frozen() {
        Relay relay(m_server->port());
        Caller caller(address("drill", relay.port()), 100, 600);
        EVENTUALLY(caller.recover().isEmpty());
        {
            Caller patient(address("drill", relay.port()), 100, 3'600'000);  // Its destructor must not wait for that timeout.
            QCOMPARE(patient.recover(), "");
            relay.frozen = true;
            patient.send({});
            for (int count = 0; count < 16 + 1024; ++count)
                QVERIFY(patient.is_open(patient.prepare({debit("a" + std::to_string(count), 1)})));
            VERIFY_MATCH(patient.pay({debit("alice", 1)}), "^too many waiters");
            std::vector<Xid> calls{caller.send({}), caller.send({Caller::Method::abort, new_xid()})};
            for (int count = 0; count < 20; ++count) calls.push_back(caller.prepare({debit("alice", 1)}));
            for (const Xid& xid : calls) VERIFY_MATCH(caller.answer(xid), "^failed");
        }
        relay.frozen = false;
        EVENTUALLY(caller.recover().isEmpty());
    }

    void waiters_name_the_payment_and_do_not_delay_its_commit() {
        Caller caller(address());
        const Xid holder = caller.prepare({debit("alice", 1), credit("bob", 1)});
        QCOMPARE(caller.answer(holder), "prepared");
        EVENTUALLY(detached());
        std::vector<Xid> waiters;  // They would deadlock if the legs were booked in the given order.
        for (int count = 0; count < 40; ++count)
            waiters.push_back(caller.prepare({debit(count % 2 ? "alice" : "bob", 5), credit(count % 2 ? "bob" : "alice", 5)}));
        EVENTUALLY(std::ranges::count(waiters, holder, [&](const Xid& xid) { return caller.wait_of(xid).blocker; }) == 40);
        QCOMPARE(caller.wait_of(waiters[0]).account, std::string("alice"));
        QCOMPARE(caller.recover(), Caller::listed(holder, "prepared"));
        QCOMPARE(caller.commit(holder), "committed");
        while (!waiters.empty()) {
            QTest::qSleep(2);
            const auto next = std::ranges::find_if(waiters, [&](const Xid& xid) { return !caller.is_open(xid); });
            if (next == waiters.end()) continue;
            QCOMPARE(caller.answer(*next), "prepared");
            EVENTUALLY(caller.commit(*next) == "committed");
            waiters.erase(next);
        }
        QCOMPARE(m_admin->balances(), "99999 100001");
    }

    void lock_timeouts_and_deadlocks_name_the_session() {
        const QString holder =
            "session " + m_admin->run(postgres() ? "SELECT pg_backend_pid()" : "SELECT connection_id()") + " of user drill";
        m_admin->run("BEGIN");
        // PostgreSQL aborts the transaction that detects the deadlock, and InnoDB the one that has changed less.
        if (postgres()) m_admin->run("SET deadlock_timeout = '1h'");
        for (int count = 0; count < 20; ++count)
            m_admin->run("UPDATE indoubt_accounts SET balance_minor = balance_minor + 1 WHERE account = 'bob'");
        Caller hasty(address(), 600);
        EVENTUALLY(hasty.pay({credit("bob", 1)}).contains(QRegularExpression("^lock timeout: account bob: .*" + holder)));
        Caller caller(address(), 10'000);
        const Xid victim = caller.prepare({debit("alice", 1), credit("bob", 1)});
        EVENTUALLY(QString(caller.wait_of(victim).text.c_str()).contains(holder));
        m_admin->run("UPDATE indoubt_accounts SET balance_minor = 0 WHERE account = 'alice'");
        VERIFY_MATCH(caller.answer(victim), "^lock timeout: .*" + holder);
        m_admin->run("ROLLBACK");
        QCOMPARE(caller.pay({credit("bob", 1)}), "committed");
        QCOMPARE(m_admin->balances(), "100000 100001");
    }

    void unsuitable_servers_are_refused_with_the_cause() {
        Caller caller(address());
        if (postgres()) {
            m_admin->run("CHECKPOINT");  // Crash recovery would need slots for the branches of earlier cases.
            restart({"--max_prepared_transactions=0"});
            VERIFY_MATCH(caller.recover(), "^failed.*set max_prepared_transactions");
            VERIFY_MATCH(caller.pay({credit("bob", 1)}), "^external accounts error.*set max_prepared_transactions");
            restart({"--max_prepared_transactions=1"});
        }
        const Xid open = caller.prepare({debit("alice", 1)});
        QCOMPARE(caller.answer(open), "prepared");
        if (postgres()) {
            VERIFY_MATCH(caller.pay({credit("bob", 1)}), "^external accounts error.*increase max_prepared_transactions");
            const auto signal = m_server->directory() / "data/standby.signal";
            std::ofstream(signal).flush();
            restart();
            VERIFY_MATCH(caller.recover({open}), "^failed.*standby");
            VERIFY_MATCH(caller.abort(open), "^failed.*standby");
            std::filesystem::remove(signal);
            restart({"--fsync=off"});
        } else {
            EVENTUALLY(detached());
            QCOMPARE(caller.abort(new_xid()), "aborted");
            m_admin->run("SET GLOBAL read_only = 1");
            VERIFY_MATCH(caller.abort(new_xid()), "^failed.*read-only");
            m_admin->run("SET GLOBAL read_only = 0");
            // Replication is configured, but never started.
            m_admin->run(QString(m_engine == Engine::mysql ? "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = %1"
                                                           : "CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = %1")
                             .arg(m_server->port()));
            VERIFY_MATCH(caller.recover({open}), "^failed.*replica");
            VERIFY_MATCH(caller.abort(open), "^failed.*replica");
            m_admin->run("RESET REPLICA ALL");
            m_admin->run("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
        }
        VERIFY_MATCH(Caller(address()).pay({credit("bob", 1)}), "^external accounts error.*crash; set (fsync|innodb_flush)");
        QCOMPARE(caller.recover(), Caller::listed(open, "prepared"));
        QCOMPARE(caller.commit(open), "committed");
        VERIFY_MATCH(caller.recover(), "^failed.*crash");
        if (postgres())
            restart();
        else
            m_admin->run("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
        QCOMPARE(caller.recover(), "");
    }
};
INDOUBT_TEST(SqlAccountsTest);
#include "sql_accounts_test.moc"
