// SPDX-License-Identifier: GPL-3.0-or-later
// What time it is in the console, with a cluster that does not say: this computer's, also after a night in which nothing was heard and no
// other clock has moved.
#include <atomic>
#include <chrono>

#include "client/fake_cluster.h"
#include "feed/stream/feed.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;

namespace {

// An older service: of the time it knows nothing.
class OldCluster : public tests::FakeCluster {
  public:
    std::atomic<client::EventSink*> sink = nullptr;
    std::unique_ptr<client::Subscription> watch(client::EventSink& to, std::uint64_t) override {
        to.connection({});
        sink = &to;
        return nullptr;
    }
};

}  // namespace

class FeedClockTest : public QObject {
    Q_OBJECT

  private slots:
    void it_is_right_after_a_night_and_after_a_weekend() {
        constexpr std::int64_t hour = 3'600'000'000'000;
        std::atomic<std::int64_t> slept = 0;
        const auto wall = [&slept] {
            return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count() +
                   slept;
        };
        const auto cluster = std::make_shared<OldCluster>();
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
            QCOMPARE((feed.nowHlc() - begun) / hour, hours);
        }
        slept = -hour;  // set back: nothing is younger than it was
        QVERIFY(feed.nowHlc() >= begun);
    }
};

INDOUBT_TEST(FeedClockTest);
#include "feed_clock_test.moc"
