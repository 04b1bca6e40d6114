// SPDX-License-Identifier: GPL-3.0-or-later
// A server whose password is in no file. At a terminal, the program prompts once without echo. Without a terminal, it runs and prints
// instructions.
#include "cli/process.h"
#include "support/test_main.h"
#include "xa/databases/attached.h"
#include "xa/databases/postgres_connection.h"
#include "xa/drill/private_server.h"

using namespace indoubt;
using namespace indoubt::tests;

class DatabasePasswordsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::unique_ptr<drill::PrivateServer> m_server;

    static std::unique_ptr<QProcess> at_terminal(const Daemon& beside, const QString& command) {
        auto process = std::make_unique<QProcess>();
        process->setProcessEnvironment(beside.environment());
        process->setProcessChannelMode(QProcess::MergedChannels);
        process->start("script", {"-qefc", command, "/dev/null"});
        process->waitForStarted();
        return process;
    }
    // What the process printed up to `text`.
    static QByteArray until(QProcess& process, const char* text) {
        QByteArray seen;
        [&] { QTRY_VERIFY_WITH_TIMEOUT((seen += process.readAll()).contains(text), 30'000); }();
        if (!seen.contains(text)) qWarning("%s", seen.constData());
        return seen;
    }

  private slots:
    void initTestCase() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath("databases.json").toUtf8());
        auto started = drill::PrivateServer::start(databases::Engine::postgresql);
        QVERIFY2(started, started ? "" : started.error().message.c_str());
        m_server = std::move(*started);
        std::string password;
        auto admin = databases::PostgresConnection::open({.uri = m_server->uri()}, {}, password);
        QVERIFY(admin && admin->command("CREATE USER ana PASSWORD 'r1ght'"));
        auto attached = databases::Attached::read(databases::Attached::file());
        const std::string uri = "postgresql://ana@127.0.0.1:" + std::to_string(m_server->port()) + "/postgres";
        QVERIFY(attached && attached->add({"orders", uri, "test"}) && attached->write());
    }

    void without_a_terminal_the_program_runs_and_says_what_to_do() {
        const Daemon daemon({"--databases", "--environment", "test"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto why = [&] { return daemon.json({"audit"}).out; };
        QTRY_VERIFY_WITH_TIMEOUT(why().contains("a password is required"), 15'000);
        const Answer listed = daemon.json({"database", "list"});
        QVERIFY2(listed.out.contains("no password file has an entry for ana at 127.0.0.1"), listed.text());
        QProcess other;
        other.setProcessEnvironment(daemon.environment());
        other.setProcessChannelMode(QProcess::MergedChannels);
        other.start(program("indoubtd"), {"--databases", "--environment", "test", "--data", m_directory.filePath("other")});
        until(other, "Add the password to ~/.pgpass");
        other.terminate();
        QVERIFY(other.waitForFinished(20'000));
    }

    void the_terminal_prompts_once_without_echo() {
        const Daemon beside({"--participants", "1"});  // for its directories
        const auto daemon =
            at_terminal(beside, program("indoubtd") + " --databases --environment test --data " + m_directory.filePath("data"));
        QByteArray seen = until(*daemon, "Password for ana at 127.0.0.1");
        daemon->write("r1ght\n");
        seen += until(*daemon, "operator.sock");
        QVERIFY2(!seen.contains("r1ght") && seen.count("Password for") == 1, seen);
        daemon->write("\x03");
        QVERIFY(daemon->waitForFinished(20'000));

        const auto list = at_terminal(beside, program("indoubtctl") + " database list");
        until(*list, "Password for ana at 127.0.0.1");
        list->write("r1ght\n");
        QVERIFY(list->waitForFinished(20'000));
        const QByteArray listed = list->readAll();
        QVERIFY2(listed.contains("PostgreSQL") && !listed.contains("unreachable"), listed);
    }

    void ctrl_c_ends_the_prompt_and_the_program() {
        const Daemon beside({"--participants", "1"});
        const auto list = at_terminal(beside, program("indoubtctl") + " database list; stty -a");
        until(*list, "Password for ana at 127.0.0.1");
        list->write("r1g\x03");
        QVERIFY(list->waitForFinished(20'000));
        const QByteArray seen = list->readAll();
        QVERIFY2(!seen.contains("-echo ") && !seen.contains("r1g"), seen);  // echo is restored
    }
};

INDOUBT_TEST(DatabasePasswordsTest);
#include "database_passwords_test.moc"
