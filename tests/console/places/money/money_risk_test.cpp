// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The risk page: a draft is tested, a threshold is dragged, and the result is loaded into the cluster.
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include "client/api/risk_calls.h"
#include "console/places/imports/pay_files.h"
#include "console/support/story_support.h"
#include "places/money/risk_page.h"
#include "places/money/score_histogram.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;

class MoneyRiskTest : public QObject {
    Q_OBJECT

  private slots:
    void a_dragged_threshold_changes_the_figures_and_is_loaded() {
        constexpr int patience_ms = 30'000;
        tests::ConsoleUnderTest ui(false);
        QVERIFY(ui.untilLive());
        const client::By ana{"ana", "a test", {}};
        QVERIFY(ui.client().submit(tests::story_payment("R-1", 1000), std::nullopt, client::Wait::applied).ok());
        const auto large = ui.client().submit(tests::story_payment("R-2", 5000), std::nullopt, client::Wait::applied);
        QVERIFY(large.ok() && ui.client().risk().mark(large->xid, events::FraudLabel::fraud, ana).ok());
        const std::string rules = "rule any 30 *\nrule large 30 amount>20\n";
        QVERIFY(ui.client().risk().load(rules, ana, std::nullopt, false).ok());
        ui.context().navigator->run(QStringLiteral("money.risk"));
        QTRY_COMPARE_WITH_TIMEOUT(ui.text(QStringLiteral("risk.precision")), QStringLiteral("100.0 %"), patience_ms);

        auto* histogram = ui.find<console::money::ScoreHistogram>(QStringLiteral("risk.histogram"));
        const auto at = [&](int score) { return QPoint(qRound(histogram->xOf(score)), histogram->height() / 2); };
        QTest::mousePress(histogram, Qt::LeftButton, {}, at(50));
        QTest::mouseMove(histogram, at(30));
        QTest::mouseRelease(histogram, Qt::LeftButton, {}, at(30));
        QCOMPARE(ui.text(QStringLiteral("risk.precision")), QStringLiteral("≥ 50.0 %"));
        QCOMPARE(ui.client().risk().rules()->text, rules);

        QVERIFY(ui.press(QStringLiteral("risk.load")));
        console::widgets::DialogFrame* dialog = nullptr;
        QTRY_VERIFY((dialog = ui.find<console::widgets::DialogFrame>(QStringLiteral("riskLoadDialog"))));
        QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("more reviews"));
        dialog->actButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(ui.client().risk().rules()->text, "review 30\nreject 100\n" + rules, patience_ms);
        QVERIFY(!ui.client().risk().load({}, ana, rules, false).ok());  // This change rests on the earlier text.

        ui.find<QPlainTextEdit>(QStringLiteral("risk.editor"))->insertPlainText(QStringLiteral("rule broken"));
        QVERIFY(ui.text(QStringLiteral("risk.hint")).contains(QStringLiteral("points from 0 to")));
        QVERIFY(!ui.find<QPushButton>(QStringLiteral("risk.load"))->isEnabled());
        QCOMPARE(ui.text(QStringLiteral("risk.precision")), QStringLiteral("-"));
    }

    void questions_about_a_labelled_file_are_answered_on_the_page() {
        tests::ConsoleUnderTest ui(false);
        QVERIFY(ui.untilLive());
        ui.context().navigator->run(QStringLiteral("money.risk"));
        QTRY_VERIFY(ui.text("risk.summary").contains("no payments"));
        tests::PaymentFiles files;
        const QByteArray rows = "time;payer;payee;amount;fraud\n01/02/2026;ANA;SHOP;40,50;0\n02/03/2026;ANA;MULE;900,00;1\n";
        ui.find<console::money::RiskPage>("riskPage")->runBacktest(files.write("labelled.csv", rows));
        QTRY_VERIFY(ui.text("risk.summary").contains("2026-02-01 or 2026-01-02"));
        QVERIFY(ui.press("riskPage.choice1"));
        QTRY_VERIFY(ui.text("risk.summary").contains("Payments: 2. Labelled as fraud: 1."));
        QVERIFY(!ui.find<QWidget>("riskPage.choice1"));
    }

    void warnings_are_shown_and_a_file_can_be_submitted_for_review() {
        constexpr int patience_ms = 30'000;
        tests::ConsoleUnderTest ui(false);
        QVERIFY(ui.untilLive());
        QVERIFY(ui.client().risk().load("rule all 60 *\nrule typo 5 type:withdrawl\n", {"ana", "a test", {}}, std::nullopt, true).ok());
        ui.context().navigator->run(QStringLiteral("money.risk"));
        QTRY_VERIFY_WITH_TIMEOUT(ui.text(QStringLiteral("risk.hint")).contains(QStringLiteral("no payment type \"withdrawl\"")),
                                 patience_ms);

        tests::PaymentFiles files;
        const QByteArray rows =
            QByteArray("debtor_account,creditor_account,amount,currency\n") + tests::maras_account + ',' + tests::velo + ",5.00,EUR\n";
        QVERIFY(tests::dropOn(ui.window(), {QUrl::fromLocalFile(files.write(QStringLiteral("one.csv"), rows))}));
        const auto button = [&ui] { return ui.find<QAbstractButton>(QStringLiteral("file.pay")); };
        QTRY_VERIFY_WITH_TIMEOUT(button() && button()->text() == QStringLiteral("Submit 1 for review"), patience_ms);
        QVERIFY(ui.press(QStringLiteral("file.pay")));
        QTRY_COMPARE_WITH_TIMEOUT(ui.client().scheduled("", 10)->payments.size(), std::size_t{1}, patience_ms);
    }
};

INDOUBT_TEST(MoneyRiskTest);
#include "money_risk_test.moc"
