// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=long timeout=600
// From an empty home directory to a first payment in production, a cluster in the background, and a colleague who approves over TLS.
#include <QCheckBox>
#include <QProcess>
#include <thread>

#include "client/api/sharing.h"
#include "console/places/imports/pay_files.h"
#include "console/support/desktop.h"
#include "console/support/painted_text.h"
#include "shell/startup/background.h"
#include "support/test_main.h"

using namespace indoubt;

class FirstHourTest : public QObject {
    Q_OBJECT

    // Counts the fields that receive typed text.
    bool eventFilter(QObject* receiver, QEvent* event) override {
        if (event->type() == QEvent::KeyPress && qobject_cast<QLineEdit*>(receiver) &&
            !static_cast<QKeyEvent*>(event)->text().trimmed().isEmpty() && !receiver->property("typed").toBool()) {
            receiver->setProperty("typed", true);
            ++m_typedFields;
        }
        return false;
    }
    static events::Payment transfer(const std::string& key, std::int64_t minor) {
        events::Payment payment;
        payment.idempotency_key = payment.refs.reference = key;
        payment.amount = {minor, base::Currency::of("EUR")};
        payment.legs = {{base::NodeId::of("A"), events::LegKind::debit, "ACC-1001", payment.amount},
                        {base::NodeId::of("B"), events::LegKind::credit, "ACC-1002", payment.amount}};
        return payment;
    }
    std::int64_t balance(const char* account) const {
        const auto history = m_owner->history(account);
        return history ? history->account.posted_minor : -1;
    }
    bool takeStep(const char* step, const char* dialog) {
        const auto shown = [&] { return m_console->text("firstSteps.words").contains(step); };
        return QTest::qWaitFor(shown, tests::wait_limit_ms) && m_console->press("firstSteps.next") && tests::appears(*m_console, dialog);
    }
    bool openSettings() {
        return tests::chooseFromMenu(*m_console, Qt::Key_C, {"Cluster settings"}) && tests::appears(*m_console, "settingsPage");
    }
    bool paints(const char* words) {
        return std::ranges::any_of(tests::paintedTexts(m_console->window()), [&](const auto& one) { return one.text.contains(words); });
    }
    void startConsole() {
        m_console.reset();
        m_console = std::make_unique<tests::ConsoleUnderTest>(QStringList());
    }
    bool dropInvitation() {
        return tests::dropOn(m_console->window(), {QUrl::fromLocalFile(m_home.file("Ben.invitation"))}) &&
               tests::confirm(*m_console, "connect");
    }

    tests::EmptyHome m_home;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;
    std::unique_ptr<client::OperatorClient> m_owner;
    QString m_directory;
    qint64 m_daemon = 0;
    int m_typedFields = 0;

  private slots:
    void cleanupTestCase() {
        m_console.reset();
        (void)console::shell::stopDaemon(m_daemon, {});
    }

    void a_first_payment_in_production_takes_at_most_eight_fields() {
        QSettings().clear();
        startConsole();
        auto& console = *m_console;
        qApp->installEventFilter(this);
        QVERIFY(tests::opens(console, "Local sandbox") && tests::chooseFromMenu(console, Qt::Key_F, {"New cluster"}) &&
                tests::appears(console, "newCluster"));
        QVERIFY(console.type("newCluster.name", "Rhein") && console.choose("newCluster.environment", "PRODUCTION"));
        QVERIFY(console.text("newCluster.meaning").contains(QRegularExpression("real money.*cannot be changed")));
        QVERIFY(console.type("newCluster.A.name", "Rheinbank") && console.type("newCluster.B.name", "Elbe Kasse"));
        QVERIFY(tests::confirm(console, "newCluster") && tests::opens(console, "Rhein"));
        m_directory = console.window().host()->dataDirectory();
        m_owner = client::connect({console.window().host()->connection()}).value();
        QCOMPARE(m_owner->info()->shape.environment, std::string("production"));
        QVERIFY(takeStep("open accounts", "firstAccounts"));
        QVERIFY(console.type("firstAccounts.payer.holder", "Ida") && console.type("firstAccounts.payee.holder", "Ole") &&
                tests::confirm(console, "firstAccounts"));
        QVERIFY(takeStep("fund an account", "newPayment") && console.type("newPayment.amount", "100000") &&
                console.press("newPayment.pay"));
        QTRY_VERIFY(!console.find<QWidget>("newPayment"));
        QVERIFY(takeStep("first payment", "newPayment") && console.type("newPayment.amount", "120") && console.press("newPayment.pay"));
        QTRY_COMPARE(balance("ACC-1002"), 12'000);
        QTRY_COMPARE(balance("ACC-1001"), 9'988'000);
        QTRY_VERIFY(!console.find<QWidget>("firstSteps"));
        qApp->removeEventFilter(this);
        QCOMPARE(m_typedFields, 7);
    }

    void more_accounts_come_from_a_file() {
        auto& console = *m_console;
        tests::PaymentFiles files;
        QVERIFY(console.context().commands->run("money.customer") && console.press("accounts.import") &&
                tests::appears(console, "importAccounts"));
        QVERIFY(console.type("importAccounts.file",
                             files.write("a.csv", "account,holder,bank,currency,balance\nEVA-1,Eva,Elbe Kasse,EUR,7.50\n")));
        QVERIFY(tests::confirm(console, "importAccounts") && tests::resultOf(console).contains("7.50 EUR"));
        QCOMPARE(balance("EVA-1"), -1);
        QVERIFY(tests::confirm(console, "importAccounts"));
        QTRY_VERIFY(!console.find<QWidget>("importAccounts"));
        QCOMPARE(balance("EVA-1"), 750);
    }

    void if_the_daemon_cannot_start_the_cluster_stays_in_the_window() {
        auto& console = *m_console;
        QVERIFY(QDir(m_directory).mkdir("daemon.log"));
        const auto remove = qScopeGuard([&] { QDir(m_directory).rmdir("daemon.log"); });
        console.window().close();
        QVERIFY(console.press("close.keep"));
        QTRY_VERIFY(console.said().contains("still runs in this window"));
        QVERIFY(tests::opens(console, "Rhein"));
        QTRY_COMPARE(balance("ACC-1002"), 12'000);
    }

    void the_cluster_keeps_paying_after_the_console_has_quit() {
        std::atomic<int> paid = 0;
        // As an application would, this client repeats each key until it is committed.
        std::jthread payer([&](const std::stop_token& stop) {
            for (int failures = 0; failures < 3000;) {
                const auto reply = m_owner->submit(transfer("CENT-" + std::to_string(paid), 1), std::nullopt, client::Wait::decided);
                if (reply && reply->outcome == events::Outcome::commit) {
                    ++paid;
                    if (stop.stop_requested()) return;
                } else {
                    ++failures;
                    QThread::msleep(40);
                }
            }
        });
        QTRY_VERIFY(paid > 10);
        m_console->window().close();
        QVERIFY(m_console->press("close.keep"));
        QCOMPARE(QApplication::exec(), 0);
        m_console.reset();
        m_daemon = console::shell::daemonOn(m_directory);
        QVERIFY(m_daemon != 0);
        const int atExit = paid;
        QTRY_VERIFY(paid > atExit + 10);
        payer.request_stop();
        payer.join();
        QTRY_COMPARE(balance("ACC-1002"), 12'000 + paid);
        QTRY_COMPARE(balance("ACC-1001"), 9'988'000 - paid);

        startConsole();
        QVERIFY(tests::opens(*m_console, "Rhein"));
        QCOMPARE(console::shell::daemonOn(m_directory), m_daemon);
    }

    void starting_at_login_is_a_separate_choice() {
        const auto entries = [&] { return QDir(m_home.file("config/autostart")).entryInfoList(QDir::Files); };
        QVERIFY(m_console && openSettings() && entries().isEmpty());
        auto& console = *m_console;
        console.find<QCheckBox>("settings.login")->click();
        QFile entry(entries().value(0).filePath());
        QVERIFY(entry.open(QIODevice::ReadOnly));
        const QStringList command = QProcess::splitCommand(QString::fromUtf8(entry.readAll()).section("Exec=", 1));
        QVERIFY(QFileInfo(command.first()).isExecutable());
        QCOMPARE(command.mid(1), QStringList({"--data", m_directory}));
        for (const char* disabled : {"Hidden=true\n", "X-GNOME-Autostart-enabled = false\n"}) {
            QFile edited(entry.fileName());
            QVERIFY(edited.open(QIODevice::Append) && edited.write(disabled) > 0 && edited.flush());
            QVERIFY(!console::shell::startsAtLogin(m_directory));
            QVERIFY(console::shell::setStartsAtLogin(m_directory, true) && console::shell::startsAtLogin(m_directory));
        }
        console.find<QCheckBox>("settings.login")->click();
        QVERIFY(entries().isEmpty());

        QVERIFY(console.press("settings.stop") && tests::confirm(console, "stopDialog") && tests::appears(console, "startPage.running.1"));
        QCOMPARE(m_daemon = console::shell::daemonOn(m_directory), 0);
        QVERIFY(console.press("startPage.cluster.connect") && tests::appears(console, "connect") &&
                console.type("connect.target", m_directory));
        QVERIFY(tests::confirm(console, "connect") && tests::opens(console, "Rhein"));
        QVERIFY(openSettings() && console.press("settings.background") && tests::opens(console, "Rhein"));
        m_daemon = console::shell::daemonOn(m_directory);
        QVERIFY(m_daemon != 0);
    }

    void the_owner_shares_the_cluster_and_invites_a_colleague() {
        QVERIFY(m_console && !paints("shared at") && openSettings());
        auto& console = *m_console;
        QCOMPARE(console.find<QLineEdit>("settings.directory")->text(), m_directory);
        QVERIFY(console.press("settings.share") && tests::appears(console, "settings"));
        QVERIFY(console.type("settings.address", "127.0.0.1:0") && tests::confirm(console, "settings"));
        QVERIFY(console.press("settings.invite") && tests::appears(console, "user") && console.type("user.name", "Ben"));
        QVERIFY(paints("shared at 127.0.0.1:"));
        QTRY_VERIFY(console.find<QComboBox>("user.kind")->currentText().contains("invitation"));
        console.find<QCheckBox>("user.approve")->click();
        QVERIFY(tests::confirm(console, "user"));
        QVERIFY(tests::resultOf(console).contains(m_home.file("Ben.invitation")) && console.press("dialog.safe"));
    }

    void the_colleague_approves_a_rollback_and_is_locked_out_once_removed() {
        const auto a = base::NodeId::of("A"), b = base::NodeId::of("B"), t = base::NodeId::of("T");
        QTRY_VERIFY(m_owner->info().ok());
        const std::int64_t before = balance("ACC-1001");
        const auto held = [&] { return m_owner->history("ACC-1001")->account.held_minor; };
        QVERIFY(m_owner->change_users({view::UserChange::Change::second, {}, {100, base::Currency::of("EUR")}, "Ana", {}, "limit"}).ok());
        QVERIFY(m_owner->node(b, client::NodeAction::stop, "Ana").ok());
        const auto stuck = m_owner->submit(transfer("STUCK", 5000), std::nullopt, client::Wait::none);
        QVERIFY(stuck.ok());
        QTRY_VERIFY(held() == 5000 && m_owner->show(stuck->xid).value()->branch(a)->in_doubt());
        QVERIFY(m_owner->node(t, client::NodeAction::stop, "Ana").ok());
        (void)m_owner->order({stuck->xid, client::Action::force_rollback, a, "Ana", "the customer needs the money", {}, "ask"});
        QCOMPARE(held(), 5000);

        const tests::EmptyHome bensHome;
        const auto close = qScopeGuard([&] { m_console.reset(); });
        QSettings().clear();
        startConsole();
        QVERIFY(tests::opens(*m_console, "Local sandbox") && dropInvitation() && tests::opens(*m_console, "Rhein"));
        auto& console = *m_console;
        QTRY_COMPARE(console.context().session->person(), QString("Ben"));
        QCOMPARE(console.window().host()->connection().target, client::get_sharing(*m_owner)->address);
        QVERIFY(openSettings() && !console.find<QWidget>("settings.stop") && !console.find<QWidget>("settings.share")->isEnabled());
        console.context().navigator->openPayment("desk", stuck->xid);
        QVERIFY(console.press("approve") && console.type("answerReason", "I have called her") && console.press("answerConfirm"));
        QTRY_COMPARE(held(), 0);
        QCOMPARE(balance("ACC-1001"), before);
        {
            const tests::EmptyHome thirdHome;
            QVERIFY(dropInvitation() && tests::resultOf(console).contains("already used") && console.press("dialog.safe"));
        }
        QVERIFY(m_owner->change_users({view::UserChange::Change::remove, {"Ben"}, {}, "Ana", {}, "remove"}).ok());
        QTRY_VERIFY(paints("denied access"));
        QCOMPARE(console.client().info().error().code, base::ErrorCode::unauthenticated);
    }
};

INDOUBT_TEST(FirstHourTest);
#include "first_hour_test.moc"
