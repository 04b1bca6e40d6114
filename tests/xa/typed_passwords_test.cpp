// SPDX-License-Identifier: GPL-3.0-or-later
// Servers whose password is in no file. It is requested once and kept in memory, and a wrong one is not retried.
#include "xa/databases/typed_passwords.h"

#include "support/test_main.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"
#include "xa/drill/private_server.h"

using namespace indoubt;
using namespace indoubt::databases;

class TypedPasswordsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<drill::PrivateServer> m_postgres, m_mariadb;
    std::string m_uri;

    MariadbConnection mariadb() {
        std::string password;
        auto opened = MariadbConnection::open({.uri = m_mariadb->uri()}, password);
        if (!opened) qFatal("%s", opened.error().message.c_str());
        return std::move(*opened);
    }
    static std::vector<TypedPasswords::Wanted> wanted(const std::string& uri) {
        auto all = TypedPasswords::here().wanted();
        std::erase_if(all, [&](const auto& one) { return one.uri != uri; });
        return all;
    }

  private slots:
    void initTestCase() {
        for (const Engine engine : {Engine::postgresql, Engine::mariadb}) {
            auto started = drill::PrivateServer::start(engine);
            QVERIFY2(started, started ? "" : started.error().message.c_str());
            (engine == Engine::postgresql ? m_postgres : m_mariadb) = std::move(*started);
        }
        std::string password;
        auto postgres = PostgresConnection::open({.uri = m_postgres->uri()}, {}, password);
        QVERIFY(postgres && postgres->command("CREATE USER ana PASSWORD 'right'"));
        auto other = mariadb();
        QVERIFY(other.ask("CREATE USER ana@'127.0.0.1' IDENTIFIED BY 'right'"));
    }

    void a_polling_program_asks_once_data() {
        QTest::addColumn<QString>("uri");
        QTest::newRow("PostgreSQL") << QString("postgresql://ana@127.0.0.1:%1/postgres").arg(m_postgres->port());
        QTest::newRow("MariaDB") << QString("mariadb://ana@127.0.0.1:%1").arg(m_mariadb->port());
    }
    void a_polling_program_asks_once() {
        QFETCH(QString, uri);
        const std::string at = uri.toStdString();
        auto& typed = TypedPasswords::here();
        const auto none = databases::open({.uri = at});
        QVERIFY(!none);
        QCOMPARE(none.error().code, base::ErrorCode::unauthenticated);
        QVERIFY2(none.error().message.starts_with("a password is required"), none.error().message.c_str());
        QCOMPARE(wanted(at).size(), std::size_t{1});
        QCOMPARE(wanted(at).front().whose, std::string("ana at 127.0.0.1"));
        QVERIFY(wanted(at).front().refused.empty());

        typed.give(at, "wrong");
        QCOMPARE(wanted(at).size(), std::size_t{0});  // no connection was attempted yet
        const auto wrong = databases::open({.uri = at});
        QVERIFY(!wrong);
        QCOMPARE(wanted(at).size(), std::size_t{1});
        QVERIFY(!wanted(at).front().refused.empty());
        QVERIFY(wanted(at).front().refused.find("wrong") == std::string::npos);  // the typed password is never echoed

        typed.give(at, "right");
        const auto right = databases::open({.uri = at});
        QVERIFY2(right, right ? "" : right.error().message.c_str());
        QVERIFY((*right)->look());
        QCOMPARE(wanted(at).size(), std::size_t{0});
        QVERIFY(databases::open({.uri = at}));  // another connection of this program
        typed.forget(at);
        QVERIFY(!databases::open({.uri = at}));
    }

    void a_rejected_password_is_not_retried() {
        const std::string at = "mariadb://ana@127.0.0.1:" + std::to_string(m_mariadb->port()) + "/?socket=";
        auto admin = mariadb();
        const auto refusals = [&] {
            const auto rows = admin.ask("SHOW GLOBAL STATUS LIKE 'Access_denied_errors'");
            return rows ? text(rows->front(), 1) : rows.error().message.english();
        };
        TypedPasswords::here().give(at, "wrong");
        QVERIFY(!databases::open({.uri = at}));
        const std::string before = refusals();
        for (int look = 0; look < 5; ++look) QVERIFY(!databases::open({.uri = at}));
        QCOMPARE(refusals(), before);
        // A caller that can prompt the user does so immediately, and other connections reuse the password.
        QVERIFY(databases::open({.uri = at, .password = [](const std::string&) { return "right"; }}));
        QVERIFY(databases::open({.uri = at}));
    }

    void a_missing_database_is_no_wrong_password() {
        const std::string at = "postgresql://ana@127.0.0.1:" + std::to_string(m_postgres->port()) + "/none";
        int asked = 0;
        const auto opened = databases::open({.uri = at, .password = [&](const std::string&) { return ++asked, "right"; }});
        QVERIFY(!opened);
        QCOMPARE(asked, 1);
        QVERIFY2(opened.error().message.find("does not exist") != std::string::npos, opened.error().message.c_str());
        QCOMPARE(opened.error().code, base::ErrorCode::unavailable);
    }

    // Its password was changed while this program had a connection.
    void a_changed_password_is_requested_again() {
        const std::string at = "mariadb://ana@127.0.0.1:" + std::to_string(m_mariadb->port());
        TypedPasswords::here().give(at, "right");
        auto server = databases::open({.uri = at});
        QVERIFY(server && (*server)->look());
        QVERIFY(mariadb().ask("ALTER USER ana@'127.0.0.1' IDENTIFIED BY 'new'"));
        QVERIFY(mariadb().ask("KILL USER ana@'127.0.0.1'"));
        QVERIFY(!(*server)->look());
        QVERIFY(!wanted(at).empty());
        TypedPasswords::here().give(at, "new");
        const auto look = (*server)->look();
        QVERIFY2(look, look ? "" : look.error().message.c_str());
    }
};

INDOUBT_TEST(TypedPasswordsTest);
#include "typed_passwords_test.moc"
