// SPDX-License-Identifier: GPL-3.0-or-later
// Events of the logs and of the caller's memory, merged: each is found once.
#include "client/api/find_events.h"

#include "client/fake_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr std::uint64_t written = 25'000, remembered_from = 5'000;

events::Event record(std::uint64_t lsn) {
    events::Event event;
    event.node = base::NodeId::of("T");
    event.incarnation = 1;
    event.hlc = static_cast<std::int64_t>(lsn) * 1000;
    event.seq = event.lsn = lsn;
    return event;
}

class OneLog : public tests::FakeCluster {
  public:
    base::Result<client::ClusterInfo> info() override {
        client::ClusterInfo info;
        info.nodes.emplace_back().node = base::NodeId::of("T");
        return info;
    }
    base::Result<client::HistorySpan> history_span() override { return client::HistorySpan(); }
    base::Result<std::vector<events::Event>> records(base::NodeId, std::uint64_t from, std::size_t most, client::Coverages*) override {
        std::vector<events::Event> page;
        for (; from <= written && page.size() < most; ++from) page.push_back(record(from));
        return page;
    }
};

}  // namespace

class FindEventsTest : public QObject {
    Q_OBJECT

  private slots:
    void an_event_in_both_a_log_and_memory_is_found_once() {
        OneLog log;
        std::uint64_t next = remembered_from, found = 0, last = 0;
        const auto on_event = [&]() -> std::optional<events::Event> {
            if (next > written) return std::nullopt;
            return record(next++);
        };
        const auto missing = client::find_events(log, {}, on_event, [&](const events::Event& event, const view::PaymentPtr&) {
            ++found;
            const bool later = event.lsn > last;
            last = event.lsn;
            return later;
        });
        QVERIFY(missing.ok() && missing->empty());
        QCOMPARE(found, written);
    }
};

INDOUBT_TEST(FindEventsTest);
#include "find_events_test.moc"
