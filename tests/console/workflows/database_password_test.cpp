// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=outside timeout=600
// New cluster stores a database password so that the real client libraries read it back.
#include "console/support/desktop.h"
#include "support/test_main.h"
#include "xa/server_fixture.h"

using namespace indoubt;

class DatabasePasswordTest : public QObject {
    Q_OBJECT

  private slots:
    void a_typed_password_is_kept_in_a_private_file_data() {
        tests::server_rows({databases::Engine::postgresql, databases::Engine::mariadb});
    }
    void a_typed_password_is_kept_in_a_private_file() {
        tests::ServerFixtures servers;
        FETCH_SERVER(server, servers);
        const std::string password = " pa:ss\\n#\"word\" ";
        if (server.postgres())
            server.session().run({"CREATE ROLE ida SUPERUSER LOGIN PASSWORD '" + password + "'"});
        else
            server.session().run(
                {"SET sql_mode = NO_BACKSLASH_ESCAPES", "GRANT ALL ON *.* TO ida@'127.0.0.1' IDENTIFIED BY '" + password + "'"});
        const QString address = QString(server.postgres() ? "postgresql://ida@127.0.0.1:%1/postgres" : "mariadb://ida@127.0.0.1:%1/shop")
                                    .arg(server.process->port());
        const tests::EmptyHome home;
        const auto stored = [&] { return QDir(home.file("config/indoubt/passwords")).entryInfoList(QDir::Files); };
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive() && tests::chooseFromMenu(console, Qt::Key_F, {"New cluster"}) && tests::appears(console, "newCluster"));
        QVERIFY(console.type("newCluster.name", "Rhein") && console.type("newCluster.B.accounts", address));
        QVERIFY(console.type("newCluster.B.password", "wrong") && tests::confirm(console, "newCluster"));
        QVERIFY2(tests::resultOf(console).contains("password"), qPrintable(tests::resultOf(console)));
        QVERIFY(stored().isEmpty());
        QVERIFY(console.type("newCluster.B.password", QString::fromStdString(password)));
        QVERIFY(tests::confirm(console, "newCluster") && tests::opens(console, "Rhein"));
        QTRY_COMPARE(server.session().value("SELECT count(*) FROM information_schema.tables WHERE table_name = 'indoubt_accounts'"),
                     std::string("1"));
        QCOMPARE(stored().size(), 1);
        QCOMPARE(stored().first().permissions() & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
        QFile configuration(console.window().host()->dataDirectory() + "/configuration.json");
        QVERIFY(configuration.open(QIODevice::ReadOnly) && !configuration.readAll().contains("pa:ss"));
    }
};

INDOUBT_TEST(DatabasePasswordTest);
#include "database_password_test.moc"
