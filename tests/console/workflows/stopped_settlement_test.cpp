// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=long timeout=300
// An administrator ends a stop of settlement, and cancels a loan, through the real window.
#include <algorithm>
#include <memory>

#include <QDialog>
#include <QProcess>

#include "console/places/imports/pay_files.h"
#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::tests {

class StoppedSettlementTest : public QObject {
    Q_OBJECT

    static bool runs(const QString& command) {
        QProcess process;
        process.start(tests::program("indoubtctl"), QProcess::splitCommand(command));
        return QTest::qWaitFor([&] { return process.state() == QProcess::NotRunning; }, tests::wait_limit_ms) && process.exitCode() == 0;
    }
    bool opens(const char* button, const char* dialog) {
        return m_console->press(button) &&
               QTest::qWaitFor([&] { return m_console->find<QWidget>(dialog) != nullptr; }, tests::wait_limit_ms);
    }
    QString state() { return m_console->text("positions.state"); }

  private slots:
    void init() {
        m_console = std::make_unique<ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
    }
    void cleanup() { m_console.reset(); }

    void a_dismissal_is_corrected_and_a_difference_is_adjusted() {
        QVERIFY(runs("settle agent C") && runs("settle adjust C/due-A 2.50 --reason test") &&
                runs("fault add crash after force COMMIT at T"));
        QVERIFY(!runs("submit --demo --reference INV-1"));
        QVERIFY(runs("tx resolve INV-1 --rollback --branch B --reason test") && runs("node restart T"));
        QTRY_VERIFY(runs("tx forget INV-1 --branch B --reason test"));
        m_console->context().navigator->run("money.positions");
        QTRY_VERIFY2(state().contains("stopped until the correction"), qPrintable(state()));
        QVERIFY(!m_console->find<QAbstractButton>("positions.close")->isEnabled());
        QTRY_COMPARE(cutTexts(m_console->window()), QStringList());

        QVERIFY(opens("positions.review", "backupsPage"));
        QTRY_VERIFY(m_console->text("recoveryDetails").contains("is booked at A and C but not at B"));
        QVERIFY(opens("recovery.accept", "recoveryDialog") && m_console->type("recoveryReason", "paid in cash"));
        QVERIFY(!m_console->find<QAbstractButton>("dialog.act")->isEnabled());
        QVERIFY(m_console->choose("recoverySettleAs", "as unpaid"));
        QCOMPARE(m_console->rows("recoveryPostings"),
                 QStringList({"A/clearing | −120.00 EUR", "A/suspense | 120.00 EUR", "C/clearing | 0.60 EUR", "C/suspense | −0.60 EUR"}));
        QCOMPARE(cutTexts(*m_console->find<QWidget>("recoveryDialog")), QStringList());
        keepPicture(m_console->find<QWidget>("recoveryDialog")->grab().toImage(), "correction");
        QVERIFY(m_console->press("dialog.act"));
        QTRY_COMPARE(m_console->text("recoverySummary"), QString("Nothing waits for a review."));
        QVERIFY(m_console->said().contains("The correction is booked."));
        m_console->context().navigator->run("money.positions");

        QTRY_VERIFY2(state().contains("C/due-A (2.50 EUR)"), qPrintable(state()));
        QVERIFY(opens("positions.adjust", "settlementAdjust"));
        QVERIFY(m_console->type("adjustedAmount", "-2,50") && m_console->type("adjustmentReason", "reversal"));
        QVERIFY(!m_console->find<QAbstractButton>("dialog.act")->isEnabled());  // No account is preselected.
        QVERIFY(m_console->choose("adjustedAccount", "C/due-A") && m_console->press("dialog.act"));
        QTRY_COMPARE(state(), QString("Everything is settled."));
    }

    void a_loan_is_cancelled_after_its_interest_was_shown() {
        QVERIFY(runs(QString("loan open CAR-7 --account %1 --amount 1000.00 --rate 10 --months 12").arg(tests::maras_account)));
        QVERIFY(m_console->context().commands->run("money.loans"));
        QTRY_VERIFY(m_console->row("loans.list", "CAR-7").endsWith("active"));
        QVERIFY(opens("loans.cancel", "withdrawDialog"));
        auto* dialog = m_console->find<console::widgets::DialogFrame>("withdrawDialog");
        QTRY_VERIFY(
            std::ranges::any_of(dialog->findChildren<QLabel*>(), [](const QLabel* one) { return one->text().contains("writes off 0."); }));
        auto* reason = dialog->findChild<QLineEdit*>();
        QTRY_VERIFY(reason->height() >= reason->minimumSizeHint().height());
        reason->setText("insolvent");
        dialog->actButton()->click();
        QTRY_VERIFY(m_console->row("loans.list", "CAR-7").endsWith("stopped"));
    }

  private:
    std::unique_ptr<ConsoleUnderTest> m_console;
};

}  // namespace indoubt::tests

using indoubt::tests::StoppedSettlementTest;
INDOUBT_TEST(StoppedSettlementTest);
#include "stopped_settlement_test.moc"
