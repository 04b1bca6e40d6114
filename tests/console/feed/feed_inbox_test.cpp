// SPDX-License-Identifier: GPL-3.0-or-later
// Back-pressure: if events arrive faster than the feed folds them, the producer blocks. Queuing them would use unbounded memory, and the
// cluster can handle a slow subscriber.
#include <future>

#include "feed/stream/feed_engine.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using console::feed::FeedEngine;

class FeedInboxTest : public QObject {
    Q_OBJECT

  private slots:
    void the_producer_blocks_until_events_are_folded() {
        std::vector<std::vector<events::Event>> received = payments(4000);
        std::size_t all = 0;
        for (const auto& batch : received) all += batch.size();
        std::promise<void> busy, free;
        std::shared_future<void> freed = free.get_future();
        std::atomic<int> woken{0};
        FeedEngine engine(
            [&] {
                if (++woken == 1) busy.set_value();
                freed.wait();
            },
            0, [] { return base::MemoryUse(); });  // The engine would drop events if this process used much memory.
        const std::size_t batches = received.size();
        std::atomic<std::size_t> taken{0};
        auto teller = std::async(std::launch::async, [&] {
            for (auto& batch : received) engine.events(std::move(batch)), ++taken;
        });
        busy.get_future().wait();
        const bool waits = teller.wait_for(std::chrono::milliseconds(300)) == std::future_status::timeout && taken < batches;
        free.set_value();  // first, so that the engine's thread can end even if the test fails
        QVERIFY(waits);
        teller.wait();
        console::feed::Publication shown;
        const auto allShown = [&] {
            (void)engine.take(shown);  // a result is delivered only once
            return shown.rows.size() == all;
        };
        QTRY_VERIFY_WITH_TIMEOUT(allShown(), 15000);
    }

  private:
    // In batches, as a stream delivers them.
    static std::vector<std::vector<events::Event>> payments(std::uint64_t count) {
        tests::Script s;
        s.start();
        std::vector<std::vector<events::Event>> batches;
        for (std::uint64_t i = 1; i <= count; ++i) {
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 100));
            if (i % 100 == 0) batches.push_back(std::exchange(s.log, {}));
        }
        return batches;
    }
};

INDOUBT_TEST(FeedInboxTest);
#include "feed_inbox_test.moc"
