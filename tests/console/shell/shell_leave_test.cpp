// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Closing the window during a bulk action asks for confirmation, first about that action and then about the payments that stay in doubt.
#include <QPushButton>
#include <QSemaphore>

#include "console/support/story_support.h"
#include "feed/actions/many_orders.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;
using console::widgets::DialogFrame;

namespace {

const auto ofOrders = QStringLiteral("leaveOrdersDialog"), ofCluster = QStringLiteral("closeDialog");

}  // namespace

class ShellLeaveTest : public QObject {
    Q_OBJECT

    // B does not receive T's decision.
    static std::vector<base::Xid> undelivered(tests::ConsoleUnderTest& console, const std::string& name, std::size_t count) {
        std::vector<base::Xid> payments;
        for (std::size_t i = 0; i < count; ++i) {
            const auto reply =
                console.client().submit(tests::story_payment(name + std::to_string(i), 1000, 10), std::nullopt, client::Wait::decided);
            if (reply) payments.push_back(reply->xid);
        }
        const auto reported = [&] { return console.feed().newest().counters(console.feed().liveHlc()).not_delivered == count; };
        return QTest::qWaitFor(reported, tests::wait_limit_ms) ? payments : std::vector<base::Xid>();
    }

  private slots:
    void closing_asks_both_questions_and_drops_the_first_when_the_action_finishes() {
        constexpr int threads = 10, enough = 100;
        QSemaphore may;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("drop COMMIT from T to B always", "test").ok());
        auto& executor = *console.context().executor;
        const auto let = qScopeGuard([&may] { may.release(enough); });
        console::feed::ManyOrders orders(console.context());
        const auto deliver = [&](const std::vector<base::Xid>& payments, const char* key) {
            // All threads are occupied, so the actions start only when the test releases them.
            for (int i = 0; i < threads; ++i)
                executor.background(
                    this, {},
                    [&may] {
                        may.acquire();
                        return true;
                    },
                    [](bool) {});
            const batch::Wanted wanted{client::Action::deliver, "test"};
            const auto summary = console::feed::summaryOf(console.feed().newest(), payments, wanted);
            orders.start(QStringLiteral("deliver"), wanted, summary.groups(), {"test", "", "", key});
        };

        const auto first = undelivered(console, "INV-1", 2);
        QCOMPARE(first.size(), std::size_t{2});
        deliver(first, "first");
        console.window().close();
        QTRY_VERIFY(console.find<DialogFrame>(ofOrders));
        QVERIFY(console.window().isVisible());
        may.release(threads);
        QTRY_VERIFY_WITH_TIMEOUT(!console.find<DialogFrame>(ofOrders), 20'000);  // the bulk action has finished
        QVERIFY(console.window().isVisible());
        QVERIFY(!console.find<DialogFrame>(ofCluster));
        QTRY_COMPARE_WITH_TIMEOUT(console.feed().newest().counters(console.feed().liveHlc()).not_delivered, 0u, 20'000);

        const auto second = undelivered(console, "INV-2", 3);
        QCOMPARE(second.size(), std::size_t{3});
        deliver(second, "second");
        console.window().close();
        QTRY_VERIFY(console.find<DialogFrame>(ofOrders));
        QTest::mouseClick(console.find<DialogFrame>(ofOrders)->actButton(), Qt::LeftButton);
        may.release(threads);
        QTRY_VERIFY_WITH_TIMEOUT(console.find<DialogFrame>(ofCluster), 20'000);
        QVERIFY(!console.find<DialogFrame>(ofOrders));
        QVERIFY(console.window().live() && console.window().isVisible());
        for (const auto& one : orders.results()) QCOMPARE(one.outcome.end, batch::End::not_tried);
        QCOMPARE(orders.results().size(), second.size());
    }
};

INDOUBT_TEST(ShellLeaveTest);
#include "shell_leave_test.moc"
