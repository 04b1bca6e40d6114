// SPDX-License-Identifier: GPL-3.0-or-later
// A slow subscriber has missed how payments ended. It receives the current state again, and payments missing from that state are not stuck.
#include "feed/stream/feed.h"
#include "service/hub/folded.h"
#include "support/test_main.h"
#include "view/fold/watermark_clock.h"
#include "view/script.h"

using namespace indoubt;
using console::feed::Feed;

class FeedMissedTest : public QObject {
    Q_OBJECT
  private slots:
    void payments_that_finished_during_a_gap_are_not_stuck() {
        tests::Script s;
        operators::Folded folded;
        const auto happened = [&] {
            for (const auto& event : s.log) folded.fold(events::Event(event));
            return std::exchange(s.log, {});
        };
        const auto ends = s.payment("INV-1"), stays = s.payment("INV-2");
        s.all_yes(s.xid(1), ends);
        s.all_yes(s.xid(2), stays);
        Feed feed;
        feed.inject(happened());
        QTRY_COMPARE(feed.view().open_transactions().size(), std::size_t{2});

        s.decide_commit(s.xid(1));
        s.all_committed(s.xid(1), ends, false);
        for (std::uint64_t i = 3; i < 50; ++i) s.commit(s.xid(i), s.payment("INV-" + std::to_string(i)));
        happened();  // these events are not delivered
        s.commit(s.xid(50), s.payment("INV-50"));
        events::Note missed;
        missed.count = 4000;
        missed.text = "4000 events were left out";
        missed.topic = events::NoteTopic::state_resent;
        events::Event gap;
        gap.kind = events::EventKind::gap;
        gap.node = base::NodeId::of("hub");
        gap.hlc = gap.at_ns = s.log.front().hlc;
        gap.payload = std::make_shared<const events::Note>(missed);
        std::vector<events::Event> received = {gap};
        for (auto& event : folded.restate()) received.push_back(std::move(event));
        for (auto& event : s.log) received.push_back(std::move(event));
        feed.inject(std::move(received));
        QTRY_VERIFY(feed.view().find(s.xid(50)) && !feed.view().find(s.xid(50))->open());
        QCOMPARE(feed.view().open_transactions(), std::vector{s.xid(2)});
        QTRY_COMPARE_WITH_TIMEOUT(feed.view().gaps(), std::uint64_t{4000}, 15'000);
        QCOMPARE(feed.view().account_count(), std::size_t{4});
        QVERIFY(!feed.reading());
    }
};

INDOUBT_TEST(FeedMissedTest);
#include "feed_missed_test.moc"
