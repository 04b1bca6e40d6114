// SPDX-License-Identifier: GPL-3.0-or-later
// The review of a recovery in the console.
#include <QClipboard>
#include <QFile>
#include <QPlainTextEdit>
#include <QProcess>
#include <QTableView>

#include "client/api/recovery_calls.h"
#include "console/support/desktop.h"
#include "console/support/pictures.h"
#include "console/support/usability.h"
#include "support/live_cluster.h"
#include "support/paths.h"
#include "support/test_main.h"

using namespace indoubt;

class ShellRecoveryTest : public QObject {
    Q_OBJECT
    static QString firstCommands(tests::ConsoleUnderTest& console) {
        const auto* commands = console.find<QPlainTextEdit>("findings.commands");
        return commands ? commands->toPlainText() : QString();
    }

  private slots:
    void a_lost_setting_is_accepted_with_a_reason() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        live.stop();
        QVERIFY(QFile::remove(QString::fromStdString(live.path() + "/feed.key")));
        QVERIFY(live.start().ok());
        tests::ConsoleUnderTest console(QStringList{"--connect", QString::fromStdString(live.cluster().address()), "--token-file",
                                                    QString::fromStdString(live.cluster().token_file().string())});
        QVERIFY(console.untilLive());
        QTRY_VERIFY(console.context().commands->run("recovery.review"));
        QTRY_VERIFY(console.text("recoveryDetails").contains("feed.key is not the version that was saved last"));
        QVERIFY(console.text("recoveryDetails").contains("If you accept it: the event feed continues with this key"));
        QCOMPARE(console.find<QTableView>("recoveryItems")->model()->rowCount(), 1);
        QTRY_VERIFY(!firstCommands(console).isEmpty());
        QVERIFY(console.window()
                    .findChildren<QPlainTextEdit*>("findings.commands")
                    .last()
                    ->toPlainText()
                    .contains("indoubtctl recovery accept feed.key --reason TEXT"));
        tests::keepPicture(console.window().grab().toImage(), "recovery-page");
        QVERIFY(console.press("recovery.accept") && tests::appears(console, "recoveryDialog"));
        QTRY_COMPARE(tests::pageFaults(*console.find<QWidget>("recoveryDialog")).join('\n'), QString());
        tests::keepPicture(console.find<QWidget>("recoveryDialog")->grab().toImage(), "recovery-dialog");
        QVERIFY(tests::cutTexts(*console.find<QWidget>("recoveryDialog")).isEmpty());
        QVERIFY(!console.find<QAbstractButton>("dialog.act")->isEnabled());

        QVERIFY(console.type("recoveryReason", "The consumers were told") && console.press("dialog.act"));
        QTRY_COMPARE(console.text("recoverySummary"), QString("Nothing waits for a review."));
        QVERIFY(console.text("recoveryLifted").startsWith("Accepted feed.key: the event feed continues with this key"));
        QVERIFY(client::get_recovery(live.client(), 1).value().items.empty());
        QTRY_COMPARE(console.text("findings.result"), QString("Nothing is wrong."));
    }

    // tests/compatibility/deployments/admission_test.py lists the payments of this directory.
    void payments_that_an_earlier_version_did_not_clear_are_booked_after_an_answer() {
        tests::LiveCluster live;
        const QString folder = QFileInfo(QString::fromStdString(live.path())).path();
        QCOMPARE(QProcess::execute("tar", {"-C", folder, "-xmf", tests::in_source("tests/formats/9/deployments/admission.tar.gz")}), 0);
        QVERIFY(live.start().ok());
        tests::ConsoleUnderTest console(QStringList{"--connect", QString::fromStdString(live.cluster().address()), "--token-file",
                                                    QString::fromStdString(live.cluster().token_file().string())});
        QVERIFY(console.untilLive());
        QTRY_VERIFY(console.context().commands->run("recovery.review"));
        QTRY_VERIFY(console.click("recoveryItems", "uncleared:USD"));
        QTRY_COMPARE(console.rows("recoveryPayments").size(), 2);
        tests::keepPicture(console.window().grab().toImage(), "uncleared-page");
        QVERIFY(console.press("recovery.accept") && tests::appears(console, "recoveryDialog"));
        QVERIFY(console.type("recoveryReason", "Agreed with the banks"));
        QVERIFY(!console.find<QAbstractButton>("dialog.act")->isEnabled());  // No answer is preselected.
        QCOMPARE(console.rows("recoveryDebts").size(), 2);
        QVERIFY(console.row("recoveryDebts", "A").contains("220.00 USD"));
        QVERIFY(console.choose("recoveryAnswer", "Book them"));
        QTRY_COMPARE(tests::pageFaults(*console.find<QWidget>("recoveryDialog")).join('\n'), QString());
        tests::keepPicture(console.find<QWidget>("recoveryDialog")->grab().toImage(), "uncleared-dialog");
        const std::int64_t before = live.posted("A/clearing-USD");
        QVERIFY(console.press("dialog.act"));
        QTRY_COMPARE(live.posted("A/clearing-USD"), before + 22000);
        QTRY_VERIFY(console.row("recoveryItems", "uncleared:USD").startsWith("no row"));
    }

    void the_books_are_not_balanced_while_an_opening_balance_is_contradicted() {
        const auto bank = base::NodeId::of("A");
        const events::Payment payment = tests::story_payment("one");
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const std::int64_t before = live.posted(payment.debtor.account);
        QVERIFY(live.client().submit(payment, std::nullopt, client::Wait::applied).ok());
        QTRY_COMPARE(live.posted(payment.debtor.account), before - payment.amount.minor);
        live.stop();
        QVERIFY(QFile::remove(QString::fromStdString(live.path() + "/A.db")));
        QVERIFY(live.start().ok() && live.client().accept_loss(bank, "The disk failed", "Ana").ok());
        QTRY_COMPARE(live.posted(payment.debtor.account), -payment.amount.minor);
        QVERIFY(live.client().open_accounts(bank, {{payment.debtor.account, "Mara Lindholm", payment.amount.currency, 1, -1}}, "Ana").ok());

        tests::ConsoleUnderTest console(QStringList{"--connect", QString::fromStdString(live.cluster().address()), "--token-file",
                                                    QString::fromStdString(live.cluster().token_file().string())});
        QVERIFY(console.untilLive());
        QTRY_VERIFY(console.context().commands->run("money.waits"));
        QTRY_VERIFY(console.row("sumsTable", "JPY |").endsWith("opening balance in doubt"));
        tests::keepPicture(console.window().grab().toImage(), "opening-in-doubt");
    }

    void a_refused_start_shows_the_findings() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        live.stop();
        QVERIFY(QFile::resize(QString::fromStdString(live.path() + "/configuration.json"), 3));
        tests::ConsoleUnderTest console(QStringList{"--data", QString::fromStdString(live.path())});
        QTRY_VERIFY(firstCommands(console).contains("install -m 600 COPY/configuration.json"));
        QVERIFY(console.press("findings.copy"));
        QCOMPARE(QGuiApplication::clipboard()->text(), firstCommands(console));
        tests::keepPicture(console.window().grab().toImage(), "refused-start");
    }
};

INDOUBT_TEST(ShellRecoveryTest);
#include "shell_recovery_test.moc"
