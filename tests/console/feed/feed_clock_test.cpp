// SPDX-License-Identifier: GPL-3.0-or-later
// If the cluster does not report its time, the console uses the local clock. This also holds after system sleep, during which no event
// arrives and no other clock advances.
#include <atomic>
#include <chrono>

#include "client/fake_cluster.h"
#include "feed/stream/feed.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;

namespace {

// A cluster that has not reported its time yet.
class SilentCluster : public tests::FakeCluster {
  public:
    std::atomic<client::EventSink*> sink = nullptr;
    std::unique_ptr<client::Subscription> watch(client::EventSink& to, std::uint64_t) override {
        to.connection({});
        to.whole(true);
        sink = &to;
        return nullptr;
    }
};

}  // namespace

class FeedClockTest : public QObject {
    Q_OBJECT

  private slots:
    void the_time_is_correct_after_a_night_and_a_weekend_of_sleep() {
        constexpr std::int64_t hour = 3'600'000'000'000;
        std::atomic<std::int64_t> slept = 0;
        const auto wall = [&slept] {
            return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count() +
                   slept;
        };
        const auto cluster = std::make_shared<SilentCluster>();
        console::feed::Feed feed;
        feed.attach(cluster);
        QTRY_VERIFY(cluster->sink != nullptr);
        tests::Script s(false);
        s.now = wall();
        s.start();
        s.commit(s.xid(1), s.payment("INV-1"));
        (*cluster->sink).events(std::move(s.log));
        QTRY_VERIFY(!feed.reading() && feed.newest().find(s.xid(1)));
        feed.setWallClock(wall);
        const std::int64_t begun = feed.newest().find(s.xid(1))->begun_hlc;
        for (const std::int64_t hours : {0, 8, 60}) {
            slept = hours * hour;
            QVERIFY(std::abs(feed.nowHlc() - wall()) < 60'000'000'000);
            QCOMPARE((feed.nowHlc() - begun + hour / 2) / hour, hours);
        }
        slept = -hour;  // the clock is set back, but ages do not decrease
        QVERIFY(feed.nowHlc() >= begun);
    }
};

INDOUBT_TEST(FeedClockTest);
#include "feed_clock_test.moc"
