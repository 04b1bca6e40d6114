// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// The review queue shows why a payment is held, and only another user can decide on it.
#include <QAbstractButton>
#include <QDialog>
#include <QLineEdit>
#include <QTableView>

#include "client/api/risk_calls.h"
#include "console/support/story_support.h"
#include "places/desk/queue_model.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class ReviewListTest : public QObject {
    Q_OBJECT
  private slots:
    void payments_of_others_are_released_or_rejected() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().risk().load("rule large-amount 60 amount>=10\n", {"chen", "test"}, std::nullopt, false).ok());
        for (const std::string reference : {"GOOD", "BAD", "MINE"}) {
            auto payment = tests::story_payment(reference, 1200);
            payment.by = reference == "MINE" ? console.context().session->actor() : "another clerk";
            const auto reply = console.client().submit(payment, std::nullopt, client::Wait::none);
            QVERIFY(reply.ok() && reply->held);
        }
        console.context().navigator->run(QStringLiteral("desk.review"));
        QTRY_COMPARE(console.rows("queueTable").size(), 3);
        QTRY_VERIFY(console.rows("historyTable").join(u'|').contains("large-amount"));
        const auto matching = [&](const char* filter) { return console.client().scheduled(filter, 10).value().payments.size(); };
        for (const auto& [button, left] : {std::pair("review.release", 2), std::pair("review.reject", 1)}) {
            QTRY_COMPARE(console.text("caseReference"), QString(left == 2 ? "GOOD" : "BAD"));
            QVERIFY(console.press(button));
            QDialog* dialog = nullptr;
            QTRY_VERIFY((dialog = console.find<QDialog>("reviewDialog")));
            QVERIFY(!console.find<QAbstractButton>("dialog.act")->isEnabled());
            QTest::keyClicks(dialog->findChildren<QLineEdit*>().first(), "checked by phone");
            QVERIFY(console.press("dialog.act"));
            // The selected payment keeps its row until the selection changes.
            auto* queue = qobject_cast<console::desk::QueueModel*>(console.find<QTableView>("queueTable")->model());
            QTRY_COMPARE(queue->belonging(), left);
            queue->refresh();  // The Desk reacts to this when nothing is selected, but before that row is gone.
            console.context().selection->clear();
            QTRY_COMPARE(console.rows("queueTable").size(), left);
        }
        QTRY_COMPARE(matching("state:started ref:GOOD"), std::size_t{1});
        QCOMPARE(matching("state:rejected ref:BAD"), std::size_t{1});
        const QAbstractButton* release = nullptr;
        QTRY_VERIFY((release = console.find<QAbstractButton>("review.release")));
        QVERIFY(!release->isEnabled() && release->toolTip().contains("You submitted"));
    }
};

INDOUBT_TEST(ReviewListTest);
#include "review_list_test.moc"
