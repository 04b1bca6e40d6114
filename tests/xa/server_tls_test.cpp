// SPDX-License-Identifier: GPL-3.0-or-later
// TLS to real servers, with certificates that the test generates.
#include <QProcess>
#include <QTemporaryDir>
#include <fstream>

#include "support/test_main.h"
#include "xa/server_fixture.h"

using namespace indoubt;
using databases::Engine;
using tests::must;
using tests::ServerFixture;

class ServerTlsTest : public QObject {
    Q_OBJECT
    tests::ServerFixtures m_servers;
    QTemporaryDir m_directory;

    std::string file(const std::string& name) const { return m_directory.path().toStdString() + "/" + name; }
    // Self-signed if `issuer` is empty.
    void certificate(const QString& name, const QString& issuer, const QString& address = {}) {
        QString arguments = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=%1 -keyout %1.key -out %1.pem";
        if (!issuer.isEmpty()) arguments += " -CA " + issuer + ".pem -CAkey " + issuer + ".key -addext basicConstraints=CA:FALSE";
        if (!address.isEmpty()) arguments += " -addext subjectAltName=" + address;
        QProcess openssl;
        openssl.setWorkingDirectory(m_directory.path());
        openssl.start("openssl", arguments.arg(name).split(' '));
        QVERIFY2(openssl.waitForFinished() && openssl.exitCode() == 0, openssl.readAllStandardError());
    }
    void serve(const ServerFixture& db, const std::string& name, std::vector<std::string> options = {}) const {
        options.insert(options.end(),
                       {"--ssl-ca=" + file("ca.pem"), "--ssl-cert=" + file(name + ".pem"), "--ssl-key=" + file(name + ".key")});
        db.crash(std::move(options));
    }
    // "TLS", "plain", or the error.
    static std::string connection(const ServerFixture& db, const std::string& options, const std::string& user = "ana") {
        const auto server = db.open_as(user, "?" + options);
        if (!server) return server.error().message.english();
        return (*server)->about().tls.starts_with("TLS") ? "TLS" : "plain";
    }
    static bool fails(const std::string& result, const char* cause) {
        const bool found = result.find(cause) != std::string::npos;
        if (!found) qWarning("instead: %s", result.c_str());
        return found;
    }
    std::string option_file(const std::string& content) const {
        std::ofstream(file("my.cnf")) << content;
        return "defaults-file=" + file("my.cnf");
    }

  private slots:
    void initTestCase() {
        certificate("ca", {});
        certificate("stranger", {});
        certificate("server", "ca", "IP:127.0.0.1");
        certificate("elsewhere", "ca", "DNS:db.invalid");
        certificate("client", "ca");
    }
    void cleanupTestCase() { m_servers.stop(); }

    void a_wrong_option_is_refused_by_name() {
        QVERIFY(fails(databases::check("mysql://db/?ssl-mod=REQUIRED").error().message.english(), "ssl-mod;"));
        QVERIFY(fails(databases::check("mysql://db/?ssl-mode=yes").error().message.english(), "ssl-mode must be"));
        QVERIFY(fails(databases::check("mysql://db/?ssl-mode=").error().message.english(), "ssl-mode must be"));
    }

    void a_required_mode_never_logs_in_without_tls_data() { tests::server_rows({Engine::mariadb, Engine::mysql}); }
    void a_required_mode_never_logs_in_without_tls() {
        FETCH_SERVER(db, m_servers);
        if (db.mysql()) db.crash({"--tls-version="});
        db.session().run({"CREATE USER IF NOT EXISTS ana IDENTIFIED BY 'secret'", "SET GLOBAL log_output = 'TABLE', general_log = ON"});
        const auto logins = [&] {
            return db.session().value("SELECT count(*) FROM mysql.general_log WHERE command_type = 'Connect' AND argument LIKE '%ana%'");
        };
        const std::string ca = "ssl-ca=" + file("ca.pem");
        for (const std::string& options :
             {std::string("ssl-mode=REQUIRED"), ca, ca + "&ssl-mode=VERIFY_CA", ca + "&ssl-mode=VERIFY_IDENTITY"})
            QVERIFY(fails(connection(db, options), "SSL is required"));
        for (const char* line : {"ssl-mode = REQUIRED # always", "loose-ssl_mode='required'", "ssl-verify-server-cert"})
            QVERIFY(fails(connection(db, option_file(std::string("\xEF\xBB\xBF[client]\r\n") + line + "\r\n")), "SSL is required"));
        QCOMPARE(logins(), std::string("0"));
        // This is the account's first login, so MySQL's caching_sha2_password has to exchange an RSA key.
        QCOMPARE(connection(db, ""), std::string("plain"));
        QVERIFY(logins() != "0");
    }

    void certificates_are_verified_as_the_mode_says_data() { tests::server_rows({Engine::mariadb, Engine::mysql}); }
    void certificates_are_verified_as_the_mode_says() {
        FETCH_SERVER(db, m_servers);
        serve(db, "elsewhere");
        db.session().run({"CREATE USER IF NOT EXISTS ana IDENTIFIED BY 'secret'"});
        const std::string ca = "&ssl-ca=" + file("ca.pem"), stranger = "&ssl-ca=" + file("stranger.pem"), tls = "TLS";
        QCOMPARE(connection(db, ""), tls);
        QCOMPARE(connection(db, "ssl-mode=DISABLED"), std::string("plain"));
        QCOMPARE(connection(db, "ssl-mode=REQUIRED"), tls);
        QCOMPARE(connection(db, "sslmode=verify-ca&sslrootcert=" + file("ca.pem")), tls);
        QVERIFY(fails(connection(db, "ssl-mode=VERIFY_CA" + stranger), "certificate"));
        QVERIFY(fails(connection(db, "ssl-mode=VERIFY_IDENTITY" + ca), "certificate"));
        QVERIFY(fails(connection(db, "ssl-mode=VERIFY_CA"), "requires ssl-ca"));
        QVERIFY(fails(connection(db, "ssl-ca=" + file("missing.pem")), "missing.pem"));

        // The URI overrides the option files, and a group applies only if it is named.
        std::filesystem::create_directories(file("conf.d"));
        std::ofstream(file("conf.d/tls.cnf")) << "[client]\nssl-ca=" << file("stranger.pem") << "\n[lax]\nskip-ssl\n";
        const std::string options = option_file("!includedir " + file("conf.d") + "\n");
        QVERIFY(fails(connection(db, options), "certificate"));
        QCOMPARE(connection(db, options + ca), tls);
        QCOMPARE(connection(db, options + "&group=lax"), std::string("plain"));
        QCOMPARE(connection(db, options + "&group=lax" + ca), tls);
        QVERIFY(fails(connection(db, option_file("[client]\nssl-mode=sure\n")), "my.cnf: ssl-mode must be"));
        QVERIFY(fails(connection(db, option_file("!include " + file("my.cnf") + "\n")), "include each other"));
    }

    void a_server_or_account_may_require_tls_data() { tests::server_rows({Engine::mariadb, Engine::mysql}); }
    void a_server_or_account_may_require_tls() {
        FETCH_SERVER(db, m_servers);
        serve(db, "server");
        db.session().run({"CREATE USER IF NOT EXISTS ana IDENTIFIED BY 'secret'", "CREATE USER bo IDENTIFIED BY 'secret' REQUIRE SSL",
                          "CREATE USER cy IDENTIFIED BY 'secret' REQUIRE X509"});
        const std::string tls = "TLS";
        QCOMPARE(connection(db, "ssl-mode=VERIFY_IDENTITY&ssl-ca=" + file("ca.pem")), tls);
        QVERIFY(fails(connection(db, "ssl-mode=VERIFY_IDENTITY"), "certificate"));  // the system does not know this authority
        QCOMPARE(connection(db, "", "bo"), tls);
        QVERIFY(fails(connection(db, "", "cy"), "Access denied"));
        QCOMPARE(connection(db, "ssl-cert=" + file("client.pem") + "&ssl-key=" + file("client.key"), "cy"), tls);
        QCOMPARE(
            connection(db, option_file("[client]\nssl-cert=" + file("client.pem") + "\nssl_key=\"" + file("client.key") + "\"\n"), "cy"),
            tls);
        db.session().run({"SET GLOBAL require_secure_transport = ON"});
        QCOMPARE(connection(db, ""), tls);
        QVERIFY(fails(connection(db, "ssl-mode=DISABLED"), db.mysql() ? "insecure transport" : "Access denied"));
        // The timeout also applies to an encrypted connection, and a slow answer within it is no error.
        tests::SqlSession impatient(db.engine, db.process->uri(), 2'000);
        QVERIFY(impatient.attempt("SELECT sleep(0.2)"));
        QVERIFY(!impatient.attempt("SELECT sleep(30)"));
    }

    void postgresql_options_are_passed_through_data() { tests::server_rows({Engine::postgresql}); }
    void postgresql_options_are_passed_through() {
        FETCH_SERVER(db, m_servers);
        db.session().run({"CREATE USER ana PASSWORD 'secret'"});
        QCOMPARE(connection(db, ""), std::string("plain"));
        QVERIFY(fails(connection(db, "sslmode=require"), "SSL was required"));
        // The server reads these files from its data directory, and they must belong to its user.
        const auto data = db.process->directory() / "data";
        std::filesystem::copy_file(file("server.pem"), data / "server.crt");
        std::filesystem::copy_file(file("server.key"), data / "server.key");
        QCOMPARE(QProcess::execute("chown", {QString("--reference=") + data.c_str(), (data / "server.key").c_str()}), 0);
        db.crash({"-c", "ssl=on"});
        QCOMPARE(connection(db, ""), std::string("TLS"));
        QCOMPARE(connection(db, "sslmode=disable"), std::string("plain"));
        QCOMPARE(connection(db, "sslmode=verify-full&sslrootcert=" + file("ca.pem")), std::string("TLS"));
        QVERIFY(fails(connection(db, "sslmode=verify-full&sslrootcert=" + file("stranger.pem")), "certificate"));
    }
};

INDOUBT_TEST(ServerTlsTest);
#include "server_tls_test.moc"
