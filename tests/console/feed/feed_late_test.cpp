// SPDX-License-Identifier: GPL-3.0-or-later
// Delayed events raise no alert, because the displayed state is evaluated as of its own time. A silent node or a silent cluster does raise
// one.
#include <atomic>
#include <chrono>

#include "client/fake_cluster.h"
#include "console/support/barriers.h"
#include "feed/stream/feed.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;

namespace {

// Its clock is an hour ahead of ours. The test sets what it reports about its newest event.
class LateCluster : public tests::FakeCluster {
  public:
    static constexpr std::int64_t second = 1'000'000'000;
    std::atomic<client::EventSink*> sink = nullptr;
    std::atomic<std::int64_t> newest_hlc = 0;
    std::atomic<bool> answers = true;
    std::vector<events::Event> traces;  // returned for any requested payment

    static std::int64_t now() {
        const auto ours = std::chrono::system_clock::now().time_since_epoch();
        return std::chrono::duration_cast<std::chrono::nanoseconds>(ours).count() + 3600 * second;
    }
    std::unique_ptr<client::Subscription> watch(client::EventSink& to, std::uint64_t) override {
        to.whole(false);
        to.connection({});
        sink = &to;
        return nullptr;
    }
    base::Result<client::ClusterClock> clock() override {
        if (!answers) return base::Error{base::ErrorCode::deadline_exceeded, "no answer"};
        return client::ClusterClock{now(), now(), newest_hlc == 0 ? now() : newest_hlc.load()};
    }
    base::Result<> keep_trace(const base::Xid&) override { return base::Ok{}; }
    base::Result<std::vector<events::Event>> timeline(const base::Xid&, client::Coverages*) override { return traces; }
};

}  // namespace

class FeedLateTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t second = LateCluster::second;

    std::shared_ptr<LateCluster> m_cluster;
    std::unique_ptr<console::feed::Feed> m_feed;
    std::unique_ptr<tests::Script> m_script;
    events::PaymentPtr m_payment;

    void tell() { (*m_cluster->sink).events(std::exchange(m_script->log, {})); }
    std::vector<view::Cause> causes() const { return m_feed->view().causes(m_feed->nowHlc()); }

  private slots:
    // A payment for which all branches voted 12 seconds ago.
    void init() {
        m_cluster = std::make_shared<LateCluster>();
        m_feed = std::make_unique<console::feed::Feed>();
        m_feed->attach(m_cluster);
        QTRY_VERIFY(m_cluster->sink != nullptr);
        m_script = std::make_unique<tests::Script>(false);
        m_script->now = LateCluster::now() - 12 * second;
        m_script->start();
        m_payment = m_script->payment("INV-1");
        m_script->all_yes(m_script->xid(1), m_payment);
    }
    void cleanup() {
        m_feed.reset();
        m_cluster.reset();
    }

    void delayed_events_are_evaluated_as_of_their_own_time() {
        tell();
        (*m_cluster->sink).whole(true);
        QTRY_VERIFY(!m_feed->reading() && m_feed->behind());
        QVERIFY2(m_feed->lagNs() > 11 * second, qPrintable(QString::number(m_feed->lagNs())));
        QVERIFY(m_feed->view().find(m_script->xid(1))->open());
        QCOMPARE(causes().size(), std::size_t{0});
        QVERIFY(!m_feed->view().find(m_script->xid(1))->stuck(m_feed->nowHlc()));
        QVERIFY(m_feed->connected());

        m_script->decide_commit(m_script->xid(1));
        m_script->all_committed(m_script->xid(1), m_payment, false);
        m_cluster->newest_hlc = m_script->now;
        tell();
        QTRY_VERIFY(!m_feed->behind());
        QVERIFY(!m_feed->view().find(m_script->xid(1))->open());
        QVERIFY(std::abs(m_feed->nowHlc() - LateCluster::now()) < 2 * second);
    }

    // All events have arrived, so it is T that is silent.
    void silence_is_no_delay() {
        m_cluster->newest_hlc = m_script->now;
        tell();
        (*m_cluster->sink).whole(true);
        QTRY_COMPARE(causes().size(), std::size_t{1});
        QCOMPARE(causes().front().kind, view::Cause::Kind::no_answer);
        QVERIFY(!m_feed->behind());
    }

    // The connection is intact, but nothing answers because the process is suspended.
    void a_suspended_cluster_is_reported_as_unresponsive() {
        m_cluster->newest_hlc = m_script->now;
        tell();
        (*m_cluster->sink).whole(true);
        QTRY_VERIFY(!m_feed->reading() && m_feed->connected());
        m_cluster->answers = false;
        QTRY_VERIFY(m_feed->outOfTouch());
        const std::int64_t at = m_feed->nowHlc();
        tests::drainEvents();  // a running clock is read again in each turn of the event loop
        QCOMPARE(m_feed->nowHlc(), at);
        m_cluster->answers = true;
        QTRY_VERIFY(m_feed->connected());
    }

    // The user opens a payment and receives its full trace before the stream has caught up.
    void a_requested_trace_does_not_run_ahead_of_the_stream() {
        const auto asks = m_script->ask(m_script->xid(1), m_script->A);  // only a trace has this
        m_cluster->traces = {m_script->log.back()};
        m_script->log.pop_back();
        m_script->sync(m_script->A);
        tell();
        (*m_cluster->sink).whole(true);
        QTRY_VERIFY(m_feed->behind());
        const std::int64_t received = m_feed->newest().last_hlc();
        m_script->wait_ns(10 * second);
        m_script->decide_commit(m_script->xid(1));
        for (auto& event : std::exchange(m_script->log, {})) m_cluster->traces.push_back(std::move(event));
        m_feed->wantTrace(m_script->xid(1));
        QTRY_VERIFY(m_feed->placeOf(asks));
        QCOMPARE(m_feed->newest().last_hlc(), received);
        QVERIFY(m_feed->behind());
        QCOMPARE(causes().size(), std::size_t{0});
    }
};

INDOUBT_TEST(FeedLateTest);
#include "feed_late_test.moc"
