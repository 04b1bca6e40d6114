// SPDX-License-Identifier: GPL-3.0-or-later
// During a bulk action, a user who wants to quit sees how many payments remain, and can stop it.
#include <QSemaphore>
#include <QSignalSpy>

#include "client/batch/stuck_cluster.h"
#include "feed/actions/many_orders.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::console;

class FeedManyOrdersTest : public QObject {
    Q_OBJECT
  private slots:
    void a_bulk_action_counts_down_and_starts_nothing_after_a_stop() {
        constexpr int count = 40, given = 5, enough = 1000;
        QSemaphore may;  // an action blocks until the test releases it
        const auto cluster = std::make_shared<tests::StuckCluster>();
        cluster->refuses = [&may](const client::OrderRequest&) -> std::optional<base::Error> {
            may.acquire();
            return std::nullopt;
        };
        const batch::Wanted wanted{client::Action::note, "ana"};
        batch::Summary summary(wanted);
        for (int i = 1; i <= count; ++i)
            summary.add(tests::StuckCluster::nodes(), **cluster->show(cluster->add(i, tests::StuckCluster::Known::commit), nullptr));
        shell::Parts parts;
        parts.executor.setClient(cluster);
        const auto let = qScopeGuard([&may] { may.release(enough); });
        feed::ManyOrders orders(parts.context);
        orders.start(QStringLiteral("note"), wanted, summary.groups(), {"ana", "T is away", "", "key"});
        QCOMPARE(parts.executor.ordersToGo(), std::size_t{count});
        may.release(given);
        QTRY_COMPARE(parts.executor.ordersToGo(), std::size_t{count - given});
        QSignalSpy changed(&parts.executor, &feed::Executor::ordersChanged);
        parts.executor.stopOrders();
        may.release(enough);
        QTRY_VERIFY(!orders.running());
        QCOMPARE(parts.executor.ordersToGo(), std::size_t{0});
        QVERIFY(!changed.isEmpty());
        QVERIFY2(cluster->given().size() < count, "what had not begun was ordered all the same");
    }
};

INDOUBT_TEST(FeedManyOrdersTest);
#include "feed_many_orders_test.moc"
