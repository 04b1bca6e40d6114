// SPDX-License-Identifier: GPL-3.0-or-later
// Reading a cluster's state returns the state at the end of the read, not at its start.
#include "client/api/read_state.h"

#include <atomic>
#include <chrono>
#include <thread>

#include "client/fake_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

events::Event at(std::int64_t hlc) {
    events::Event event;
    event.node = base::NodeId::of("T");
    event.hlc = event.at_ns = hlc;
    return event;
}

// Has a long history, and gets new events while it is being read.
class TalkativeCluster : public tests::FakeCluster {
  public:
    std::unique_ptr<client::Subscription> watch(client::EventSink& sink, std::uint64_t) override {
        class Telling : public client::Subscription {
          public:
            explicit Telling(client::EventSink& sink)
                : m_thread([this, &sink] {
                      sink.whole(false);
                      sink.events({at(1)});
                      std::this_thread::sleep_for(std::chrono::milliseconds(700));
                      sink.events({at(2)});
                      sink.whole(true);
                      std::this_thread::sleep_for(std::chrono::milliseconds(50));
                      if (!m_over) sink.events({at(3)});
                  }) {}
            ~Telling() override {
                m_over = true;
                m_thread.join();
            }

          private:
            std::atomic<bool> m_over = false;
            std::thread m_thread;
        };
        return std::make_unique<Telling>(sink);
    }
    base::Result<client::ClusterClock> clock() override { return client::ClusterClock{3, 3, 3}; }
};

}  // namespace

class ReadStateTest : public QObject {
    Q_OBJECT
  private slots:
    void a_long_read_includes_events_that_occurred_during_it() {
        TalkativeCluster cluster;
        std::vector<std::int64_t> delivered;
        const auto read = client::read_state(cluster, 0, [&](events::Event&& event) { delivered.push_back(event.hlc); });
        QVERIFY(read.ok());
        QCOMPARE(delivered, (std::vector<std::int64_t>{1, 2, 3}));
    }
};

INDOUBT_TEST(ReadStateTest);
#include "read_state_test.moc"
