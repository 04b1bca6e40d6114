// SPDX-License-Identifier: GPL-3.0-or-later
// The system clock can be set, and it advances during sleep. Reported times follow it immediately, and the order of events is preserved.
#include <QDateTime>
#include <atomic>
#include <chrono>

#include "cluster/node/clock.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using client::Wait;

namespace {
constexpr std::int64_t second = 1'000'000'000, hour = 3600 * second;

std::int64_t real_ns() {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

// The computer's clock, set forward or back by hand.
struct Wall {
    std::shared_ptr<std::atomic<std::int64_t>> set = std::make_shared<std::atomic<std::int64_t>>(0);
    std::int64_t now() const { return real_ns() + *set; }
    std::function<std::int64_t()> read() const {
        return [set = set] { return real_ns() + *set; };
    }
};
}  // namespace

class SetClockTest : public QObject {
    Q_OBJECT

  private slots:
    void the_host_clock_is_never_behind_and_never_goes_back() {
        Wall wall;
        const cluster::HostClock clock(wall.read());
        std::int64_t last = clock.host_ns();
        const auto read = [&] {
            const std::int64_t before = wall.now(), now = clock.host_ns();
            const bool good = now >= before && now >= last;
            last = now;
            return good;
        };
        for (const std::int64_t step : {std::int64_t{0}, 8 * hour, -second, 2 * second, -hour, 3 * hour}) {
            *wall.set += step;
            for (int i = 0; i < 1000; ++i) QVERIFY(read());
            QVERIFY(std::abs(clock.now_ns() - wall.now()) < second);
        }
        QVERIFY(clock.host_ns() - wall.now() < second);  // the last step was the largest, so the host clock is no longer ahead
    }

    // Times gradually become correct again, and ages keep increasing meanwhile.
    void after_a_step_back_the_host_clock_converges_without_stopping() {
        Wall wall;
        const cluster::HostClock clock(wall.read());
        const std::int64_t before = clock.host_ns();
        *wall.set -= 100'000'000;
        QTest::qWait(50);
        const std::int64_t passed = clock.host_ns() - before;
        QVERIFY2(passed >= 40'000'000, std::to_string(passed).c_str());
        QVERIFY(clock.host_ns() > wall.now());
        QTRY_VERIFY_WITH_TIMEOUT(clock.host_ns() - wall.now() < 1'000'000, 5000);
    }

    void the_age_of_a_stuck_payment_includes_system_sleep() {
        tests::LiveCluster live;
        Wall wall;
        auto options = live.options();
        options.wall_ns = wall.read();
        QVERIFY(live.start(options).ok());
        QVERIFY(live.client().add_fault("crash after force COMMIT at T", "test").ok());
        const auto stuck = live.client().submit(tests::story_payment("NIGHT"), std::nullopt, Wait::applied);
        QVERIFY(!stuck.ok() || stuck->outcome == events::Outcome::none);
        *wall.set += 8 * hour;  // system sleep: no other clock has advanced

        const auto list = live.client().list("state:in-doubt,blocked age>7h", 10);
        QVERIFY2(list.ok(), list.ok() ? "" : list.error().message.c_str());
        QCOMPARE(list->transactions.size(), std::size_t(1));
        const auto& payment = *list->transactions.front();
        QVERIFY(payment.age_ns(list->now_hlc) >= 8 * hour && payment.age_ns(list->now_hlc) < 9 * hour);

        // From now on, events have today's time.
        const auto restarted = live.client().node(base::NodeId::of("T"), client::NodeAction::restart, "test");
        QVERIFY2(restarted.ok(), restarted.ok() ? "" : restarted.error().message.c_str());
        QVERIFY(live.until(payment.xid, [](const auto& t) { return t.state == view::PaymentState::committed; }));
        const auto events = live.client().timeline(payment.xid);
        QVERIFY(events.ok() && !events->empty());
        QVERIFY(std::abs(events->back().at_ns - wall.now()) < 60 * second);
        QVERIFY(std::abs(events->back().hlc - wall.now()) < 60 * second);
    }

    // Otherwise a bank would check a payment that is scheduled for today against yesterday's daily limit.
    void a_node_does_not_trust_its_date_beyond_midnight() {
        const std::int64_t midnight = QDate(2027, 1, 5).startOfDay().toSecsSinceEpoch() * second;
        const cluster::HostClock clock([midnight] { return midnight - 3 * second; });
        const std::int64_t until = clock.today_until_ns();
        QVERIFY(until - clock.cluster_ns() <= 3 * second);
    }

    // A clock that was an hour ahead is corrected. Later events have the corrected time but still sort after earlier ones.
    void after_a_step_back_events_bear_the_time_of_the_clock_and_keep_their_order() {
        tests::LiveCluster live;
        Wall wall;
        auto options = live.options();
        options.wall_ns = wall.read();
        options.trace = cluster::TraceLevel::all;
        *wall.set = hour;
        QVERIFY(live.start(options).ok());
        const auto before = live.client().submit(tests::story_payment("BEFORE"), std::nullopt, Wait::applied);
        QVERIFY(before.ok() && before->outcome == events::Outcome::commit);
        *wall.set = 0;
        const auto after = live.client().submit(tests::story_payment("AFTER"), std::nullopt, Wait::applied);
        QVERIFY(after.ok() && after->outcome == events::Outcome::commit);
        const auto first = live.client().timeline(before->xid), second_one = live.client().timeline(after->xid);
        QVERIFY(first.ok() && second_one.ok() && !first->empty() && !second_one->empty());
        QVERIFY(second_one->front().hlc > first->front().hlc);
        QVERIFY(std::abs(second_one->back().at_ns - wall.now()) < 60 * second);
        const auto list = live.client().list("", 10);
        QVERIFY(list.ok() && list->transactions.size() == 2);
        QVERIFY(list->transactions.front()->xid == after->xid);
    }
};

INDOUBT_TEST(SetClockTest);
#include "set_clock_test.moc"
