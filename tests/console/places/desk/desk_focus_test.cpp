// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// If a payment finishes just before the user presses its button, the next Enter does nothing, and Tab continues from there.
#include <QClipboard>
#include <QPushButton>

#include "console/support/story_support.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class DeskFocusTest : public QObject {
    Q_OBJECT

    static QString focused() { return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QStringLiteral("nothing"); }

  private slots:
    // The focus must not move to Copy, where Enter would overwrite the clipboard.
    void enter_does_nothing_when_the_payment_has_finished_by_itself() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("drop COMMIT from T to B always", "test").ok());
        const auto paid = console.client().submit(tests::story_payment("FOCUS-1"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        console.context().navigator->openPayment(QStringLiteral("desk"), paid->xid);
        const auto deliver = [&] { return console.find<QPushButton>(QStringLiteral("act.4")); };
        QTRY_VERIFY_WITH_TIMEOUT(deliver() && deliver()->isEnabled(), 10'000);
        deliver()->setFocus(Qt::TabFocusReason);
        QCOMPARE(focused(), QStringLiteral("act.4"));
        QVERIFY(console.client().clear_faults(std::nullopt, "test").ok());
        QVERIFY(console.until(paid->xid, [](const view::Transaction& t) { return !t.open(); }));
        QTRY_VERIFY(focused() != QStringLiteral("act.4") || !deliver()->isEnabled());
        QApplication::clipboard()->setText(QStringLiteral("mine"));
        QTRY_COMPARE(focused(), QStringLiteral("adviceReason"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("mine"));
        QCOMPARE(console.context().selection->xid(), paid->xid);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY2(console.find<QWidget>(QStringLiteral("advicePane"))->isAncestorOf(QApplication::focusWidget()), qPrintable(focused()));
    }
    // After recording that the customer was informed, keyboard navigation continues from there.
    void the_focus_stays_nearby_after_informing_the_customer() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("drop COMMIT from T to B always", "test").ok());
        const auto paid = console.client().submit(tests::story_payment("FOCUS-2"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        // The suggested message changes until the payer's bank has committed.
        QVERIFY(console.until(paid->xid, [](const view::Transaction& t) {
            const auto* payer = t.branch(base::NodeId::of("A"));
            return t.decision == events::Outcome::commit && payer && payer->phase == view::BranchPhase::committed && !payer->locked;
        }));
        console.context().navigator->openPayment(QStringLiteral("desk"), paid->xid);
        const auto reported = [&] { return console.find<QPushButton>(QStringLiteral("markCustomerInformed")); };
        QTRY_VERIFY_WITH_TIMEOUT(reported() && reported()->isEnabled(), 10'000);
        reported()->setFocus(Qt::TabFocusReason);
        QTest::keyClick(reported(), Qt::Key_Return);
        QCOMPARE(focused(), QStringLiteral("customerInformed"));  // where Enter does nothing
        QTRY_VERIFY(console.text(QStringLiteral("customerInformed")).contains(QStringLiteral("gave the customer this message")));
        QCOMPARE(focused(), QStringLiteral("customerInformed"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        const auto* advice = console.find<QWidget>(QStringLiteral("advicePane"));
        QVERIFY2(advice->isAncestorOf(QApplication::focusWidget()) && QApplication::focusWidget() != reported(), qPrintable(focused()));
    }
};

INDOUBT_TEST(DeskFocusTest);
#include "desk_focus_test.moc"
