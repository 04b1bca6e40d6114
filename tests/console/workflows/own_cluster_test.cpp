// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=outside timeout=400
// From an empty home directory to a cluster of one's own, a backup and a cluster on several hosts, without a terminal.
#include <QCheckBox>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSpinBox>

#include "bench/postgres_servers.h"
#include "console/places/imports/pay_files.h"
#include "console/support/desktop.h"
#include "console/support/usability.h"
#include "shell/tour/first_run.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "xa/databases/postgres_connection.h"

using namespace indoubt;

class OwnClusterTest : public QObject {
    Q_OBJECT

    std::int64_t sql(const std::string& statement) const {
        std::string password;
        const auto rows = databases::PostgresConnection::open({m_server->uris().first().toStdString(), 60'000}, {}, password)
                              .value()
                              .pipeline({{statement}});
        return !rows ? -1 : rows->empty() ? 0 : databases::number<std::int64_t>(rows->front(), 0);
    }
    std::int64_t bobsBalance() const { return sql("SELECT balance_minor FROM indoubt_accounts WHERE account = 'bob'"); }
    std::int64_t alicesBalance() const {
        const auto row = m_console->feed().newest().account(base::NodeId::of("A"), "ALICE");
        return row ? row->available_minor() : -1;
    }
    bool importOne(const QString& reference) {
        const QString file =
            m_files.write(reference + ".csv", "debtor_account,creditor_account,amount,currency,reference\nALICE,bob@ELBEDEH1,120.00,EUR," +
                                                  reference.toUtf8() + "\n");
        return tests::dropOn(m_console->window(), {QUrl::fromLocalFile(file)}) && tests::appears(*m_console, "file.pay") &&
               m_console->press("file.pay", 30'000);
    }

    tests::EmptyHome m_home;
    tests::PaymentFiles m_files;
    std::unique_ptr<tests::PostgresServers> m_server;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void initTestCase() {
        if (tests::PostgresServers::programs().isEmpty()) QSKIP("PostgreSQL is not installed");
        m_server = std::make_unique<tests::PostgresServers>(tests::PostgresServers::programs(), 1);
        QVERIFY2(m_server->problem().isEmpty(), qPrintable(m_server->problem()));
        QSettings().clear();
        m_console = std::make_unique<tests::ConsoleUnderTest>(QStringList());
        QVERIFY(tests::opens(*m_console, "Local sandbox"));
        QVERIFY(m_console->window().firstRun()->active());
    }
    void cleanupTestCase() { m_console.reset(); }

    void create_four_banks_with_one_on_postgresql() {
        auto& console = *m_console;
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_F, {"New cluster"}) && tests::appears(console, "newCluster"));
        QVERIFY(console.type("newCluster.name", "Rhein") && console.choose("newCluster.environment", "DRILL"));
        console.find<QSpinBox>("newCluster.count")->setValue(4);
        const QStringList names{"Rheinbank", "Elbe Kasse", "Mainbank", "Donau Credit"},
            bics{"RHEIDEK1", "ELBEDEH1", "MAINDEF1", "DONAATW1"};
        for (int i = 0; i < 4; ++i) {
            const QString bank = QString("newCluster.%1.").arg(QChar('A' + i));
            QVERIFY(console.type(bank + "name", names[i]) && console.type(bank + "bic", bics[i]));
        }
        console.find<QLineEdit>("newCluster.directory")->setText(m_home.file("rhein"));
        QVERIFY(console.type("newCluster.B.accounts", QString(m_server->uris().first()).replace("/postgres?", "/missing?")));
        QVERIFY(tests::confirm(console, "newCluster"));
        QVERIFY2(tests::resultOf(console).contains("\"missing\" does not exist"), qPrintable(tests::resultOf(console)));
        QVERIFY(!QFile::exists(m_home.file("rhein")));
        QVERIFY(console.type("newCluster.B.accounts", m_server->uris().first()) && console.press("newCluster.test"));
        QCOMPARE(tests::resultOf(console), QString("All connections work. Nothing was changed."));
        QCOMPARE(sql("SELECT count(*) FROM pg_tables WHERE tablename LIKE 'indoubt%'"), 0);
        auto* directory = console.find<QLineEdit>("newCluster.directory");
        directory->setText("/srv/indoubt/rhein");  // The manual shows this picture.
        console.shoot("new-cluster");
        directory->setText(m_home.file("rhein"));
        QVERIFY(tests::confirm(console, "newCluster") && tests::opens(console, "Rhein"));
        QStringList shown;
        for (const auto& node : console.window().host()->info().shape.members) shown << QString::fromStdString(node.title);
        QCOMPARE(shown.mid(1), names);
        QCOMPARE(console.feed().newest().account_count(), 0U);
        QTRY_COMPARE_WITH_TIMEOUT(sql("SELECT count(*) FROM indoubt_accounts"), 0, 30'000);
        QCOMPARE(sql("INSERT INTO indoubt_accounts VALUES ('bob', 'EUR', 0)"), 0);
    }

    void find_the_external_bank_in_admin() {
        auto& console = *m_console;
        QVERIFY(console.context().commands->run("admin.banks"));
        QTRY_VERIFY(console.click("banksTable", "B | ") && console.row("banksTable", "B | ").contains("PostgreSQL"));
        console.shoot("admin-banks");
        for (const auto& [button, dialog] : {std::pair{"admin.node.store", "storeDialog"}, {"admin.node.postings", "postingsDialog"}}) {
            QVERIFY(console.press(button) && tests::appears(console, dialog));
            QTRY_COMPARE(tests::pageFaults(*console.find<QWidget>(dialog)).join('\n'), QString());
            QVERIFY(console.find<QWidget>(dialog)->close());
        }
    }

    void add_a_user() {
        auto& console = *m_console;
        QVERIFY(console.context().commands->run("people.rights") && console.press("users.add") && tests::appears(console, "user"));
        QVERIFY(console.type("user.name", "Ben") && console.type("user.tokenFile", m_home.file("ben.token")));
        console.find<QCheckBox>("user.resolve")->click();
        QVERIFY(tests::confirm(console, "user") && tests::resultOf(console).contains("ben.token") && console.press("dialog.safe"));
        QTRY_COMPARE(console.row("peopleTable", "Ben"), QString("Ben | resolve | has access"));
        const auto ben = client::connect({{console.window().host()->connection().target, m_home.file("ben.token").toStdString()}});
        QCOMPARE((*ben)->people().value().you.name, std::string("Ben"));
    }

    void import_a_payment() {
        auto& console = *m_console;
        QVERIFY(console.context().commands->run("money.customer") && console.press("accounts.open") &&
                tests::appears(console, "openAccountDialog"));
        QVERIFY(console.type("open.number", "ALICE") && console.type("open.holder", "Alice") && console.type("open.credit", "1000") &&
                console.press("open.confirm"));
        QTRY_COMPARE(alicesBalance(), 100'000);
        QVERIFY(importOne("INV-1"));
        QTRY_COMPARE_WITH_TIMEOUT(bobsBalance(), 12'000, 30'000);
        QVERIFY(console.press("file.close"));
    }

    void crash_the_coordinator_and_roll_back() {
        auto& console = *m_console;
        QVERIFY(console.client().add_fault("hold YES from A to T", "test").ok());  // This keeps the payment undecided until the crash.
        QVERIFY(importOne("INV-2"));
        QTRY_COMPARE_WITH_TIMEOUT(alicesBalance(), 76'000, 30'000);
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_C, {"Nodes", "Crash T"}));
        QTRY_VERIFY(console.feed().newest().node(base::NodeId::of("T"))->state == view::NodeState::down);
        QCOMPARE(sql("SELECT count(*) FROM pg_prepared_xacts"), 1);
        console.go(2);
        QVERIFY(console.press("rollBackLink", 30'000));
        QTRY_VERIFY(console.find<QLineEdit>("wholeReason") && console.find<QLineEdit>("wholeReason")->isEnabled());
        QVERIFY(console.type("wholeReason", "the customer needs the money") && console.type("wholeAmount", "120.00") &&
                console.choose("rollbackChoice", "only the attempt") && console.press("wholeConfirm"));
        QTRY_COMPARE_WITH_TIMEOUT(console.rows("wholeBanks").filter("forced to ROLLBACK").size(), 2, 30'000);
        console.find<QDialog>("wholeDialog")->reject();
        QCOMPARE(sql("SELECT count(*) FROM pg_prepared_xacts"), 0);
        QTRY_COMPARE(alicesBalance(), 88'000);
        QCOMPARE(bobsBalance(), 12'000);
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_C, {"Remove all faults"}) &&
                tests::chooseFromMenu(console, Qt::Key_C, {"Nodes", "Restart T"}));
        QTRY_VERIFY(console.feed().newest().node(base::NodeId::of("T"))->state == view::NodeState::up);
        QVERIFY(console.window().context().commands->run("payment.file.show") && tests::appears(console, "file.close") &&
                console.press("file.close", 60'000));
    }

    void add_a_bank() {
        auto& console = *m_console;
        QVERIFY(console.context().commands->run("admin.banks") && console.press("admin.cluster.bank") &&
                tests::appears(console, "addBank"));
        QVERIFY(console.type("addBank.name", "Isar Bank") && console.type("addBank.bic", "RHEIDEK1") && tests::confirm(console, "addBank"));
        QVERIFY2(tests::resultOf(console).contains("have the same BIC"), qPrintable(tests::resultOf(console)));
        QVERIFY(console.type("addBank.bic", "ISARDEM1") && tests::confirm(console, "addBank"));
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().newest().node(base::NodeId::of("E")), 60'000);
        QVERIFY(tests::opens(console, "Rhein"));
        QCOMPARE(console.window().host()->info().shape.members.back().title, std::string("Isar Bank"));
        QTRY_COMPARE(alicesBalance(), 88'000);
    }

    void back_up_and_restore() {
        auto& console = *m_console;
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_C, {"Back up"}) && tests::appears(console, "backup"));
        QVERIFY(console.type("backup.directory", m_home.file("saved")) && tests::confirm(console, "backup"));
        QVERIFY2(tests::resultOf(console).contains("All logs are intact"), qPrintable(tests::resultOf(console)));
        console.find<QDialog>("backup")->reject();
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(m_home.file("saved"))}) && tests::appears(console, "restore"));
        QVERIFY(console.type("restore.directory", m_home.file("copy")) && tests::confirm(console, "restore"));
        QVERIFY2(tests::resultOf(console).contains("Rhein (restored)"), qPrintable(tests::resultOf(console)));
        QVERIFY(tests::confirm(console, "restore") && tests::opens(console, "Rhein (restored)"));
        QTRY_COMPARE(alicesBalance(), 88'000);
        QTRY_COMPARE(console.context().session->people().people.size(), 1U);
        QCOMPARE(console.context().session->environment(), console::theme::Environment::Drill);
    }

    void connect_to_several_hosts_and_back() {
        auto& console = *m_console;
        QProcess hosts;
        const auto stop = qScopeGuard([&] { hosts.terminate(), hosts.waitForFinished(); });
        hosts.start(tests::program("indoubtctl"), {"--json", "cluster", "demo"});
        QByteArray output;
        QTRY_VERIFY2_WITH_TIMEOUT(QJsonDocument::fromJson(output += hosts.readAllStandardOutput()).isObject(), hosts.readAllStandardError(),
                                  120'000);
        const QJsonObject ready = QJsonDocument::fromJson(output).object();
        QFile token(ready["token_file"].toString());
        QVERIFY(token.open(QIODevice::ReadOnly));
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_F, {"Connect to a cluster"}) && tests::appears(console, "connect"));
        QVERIFY(console.type("connect.target", ready["cluster_file"].toString()) && console.type("connect.name", "Three hosts"));
        QVERIFY(console.type("connect.token", token.readAll().trimmed()) && tests::confirm(console, "connect"));
        QTRY_COMPARE_WITH_TIMEOUT(console.feed().hosts().size(), 3U, 60'000);
        QTRY_VERIFY(console.feed().newest().account_count() >= 5 && alicesBalance() == -1);

        QProcess terminal;
        terminal.start(tests::program("indoubtctl"), {"--context", "Three hosts", "node", "list"});
        QVERIFY(terminal.waitForFinished() && terminal.exitCode() == 0 && terminal.readAllStandardOutput().contains("T3"));

        QVERIFY(tests::chooseFromMenu(console, Qt::Key_F, {"Recent", "Rhein\t"}) && tests::opens(console, "Rhein"));
        QTRY_COMPARE(alicesBalance(), 88'000);
        QVERIFY(console.feed().hosts().empty());
    }
};

INDOUBT_TEST(OwnClusterTest);
#include "own_cluster_test.moc"
