// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// A restarted daemon does not replay yesterday's events, so the console finds them on disk.
#include <QtTest>

#include "feed/stream/feed.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using console::feed::Feed;

namespace {

// A console that is connected to the cluster for the lifetime of this object.
struct RestartedConsole {
    explicit RestartedConsole(tests::LiveCluster& cluster) {
        feed.attach(std::shared_ptr<client::OperatorClient>(std::shared_ptr<void>(), &cluster.client()));
    }
    ~RestartedConsole() { feed.detach(); }
    bool knows(const base::Xid& xid) {
        return QTest::qWaitFor(
            [&] {
                const auto payment = feed.newest().find(xid);
                return payment && payment->ended;
            },
            tests::wait_limit_ms);
    }
    Feed feed;
};

}  // namespace

class FeedRestartTest : public QObject {
    Q_OBJECT
  private slots:
    void the_previous_cluster_is_not_shown_while_the_next_one_is_read() {
        tests::LiveCluster sandbox, empty;
        auto options = empty.options();
        options.story_accounts = false;
        QVERIFY(sandbox.start(sandbox.options()).ok() && empty.start(options).ok());
        RestartedConsole console(sandbox);
        QTRY_VERIFY(console.feed.newest().account_count() >= 5);

        console.feed.detach();
        console.feed.attach(std::shared_ptr<client::OperatorClient>(std::shared_ptr<void>(), &empty.client()));
        std::size_t most = console.feed.newest().account_count() + console.feed.view().account_count();
        QVERIFY(console.feed.reading());
        connect(&console.feed, &Feed::arrived, &console.feed, [&] { most = std::max(most, console.feed.newest().account_count()); });
        QTRY_VERIFY(!console.feed.reading() && !console.feed.newest().nodes().empty());
        QCOMPARE(most, 0U);
    }

    void yesterdays_payment_and_yesterdays_state_are_shown_after_a_restart() {
        tests::LiveCluster cluster;
        auto options = cluster.options();
        options.retold_events_max = 0;  // as after a start of large logs
        QVERIFY(cluster.start(options).ok());
        std::vector<base::Xid> paid;
        std::map<base::Currency, std::int64_t> then;
        std::optional<std::int64_t> debtor;
        std::int64_t when = 0;
        {
            RestartedConsole console(cluster);
            for (int i = 1; i <= 4; ++i) {
                const auto reply = cluster.client().submit(tests::story_payment("OLD-" + std::to_string(i), 1000 + i, 10), std::nullopt,
                                                           client::Wait::applied);
                QVERIFY(reply.ok());
                paid.push_back(reply->xid);
                QVERIFY(console.knows(reply->xid));
                if (i != 2) continue;
                then = console.feed.newest().sums();
                debtor = console.feed.newest().account(base::NodeId::of("A"), "DE37900000010000471108")->posted_minor;
                when = console.feed.newest().last_hlc();
            }
        }
        cluster.stop();
        QVERIFY(cluster.start(options).ok());

        RestartedConsole console(cluster);
        QTRY_VERIFY_WITH_TIMEOUT(console.feed.newest().account_count() >= 5 && console.feed.span().first_hlc != 0, 15'000);
        QVERIFY(!console.feed.newest().find(paid[0]));
        const auto now = console.feed.newest().account(base::NodeId::of("A"), "DE37900000010000471108")->posted_minor;
        QVERIFY(now < *debtor);

        console.feed.wantTrace(paid[0]);
        QTRY_VERIFY_WITH_TIMEOUT(console.feed.view().find(paid[0]) != nullptr, 15'000);
        const auto old = console.feed.view().find(paid[0]);
        QCOMPARE(old->state, view::PaymentState::committed);
        QCOMPARE(old->branches.size(), std::size_t{3});
        QCOMPARE(old->payment->refs.reference, std::string("OLD-1"));
        QVERIFY(!console.feed.rows().rows_of(paid[0]).empty());  // the Timeline draws it from these
        QCOMPARE(console.feed.newest().account(base::NodeId::of("A"), "DE37900000010000471108")->posted_minor,
                 now);  // no money moved again

        console.feed.scrubToTime(when);
        QTRY_VERIFY_WITH_TIMEOUT(console.feed.isFar() && !console.feed.loading(), 15'000);
        const auto& view = console.feed.view();
        QCOMPARE(view.account(base::NodeId::of("A"), "DE37900000010000471108")->posted_minor, *debtor);
        QCOMPARE(view.sums(), then);
        QVERIFY(view.find(paid[1]) != nullptr && !view.find(paid[2]));
        QCOMPARE(console.feed.newest().account(base::NodeId::of("A"), "DE37900000010000471108")->posted_minor, now);
        console.feed.setLive();
        QVERIFY(console.feed.actable());
    }
};

INDOUBT_TEST(FeedRestartTest);
#include "feed_restart_test.moc"
