// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster that was started again: what is over is answered from its logs, what is open is told again.
#include <QScopeGuard>
#include <condition_variable>
#include <mutex>

#include "storage/disk/vfs_shim.h"
#include "storage/stored_records.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using base::ErrorCode;
using base::NodeId;
using client::Wait;

namespace {
constexpr const char* mara = "DE37900000010000471108";

// A disk that writes and syncs nothing until it is opened: as an index of a very large log takes its time.
class Gate : public storage::DiskRecorder {
  public:
    void open() {
        std::lock_guard lock(m_mutex);
        m_open = true;
        m_changed.notify_all();
    }
    void wrote(const std::string&, std::int64_t, std::string_view) override { wait(); }
    void truncated(const std::string&, std::int64_t) override {}
    void removed(const std::string&) override {}
    void synced(const std::string&) override { wait(); }

  private:
    void wait() {
        std::unique_lock lock(m_mutex);
        m_changed.wait(lock, [this] { return m_open; });
    }

    std::mutex m_mutex;
    std::condition_variable m_changed;
    bool m_open = false;
};

}

class PastTest : public QObject {
    Q_OBJECT

    // As after a start of a large log: nothing that is over is told again.
    static cluster::ClusterOptions forgetful(const tests::LiveCluster& live) {
        auto options = live.options();
        options.retold_events_max = 0;
        return options;
    }

  private slots:
    void a_payment_that_was_over_before_the_start_is_found_as_it_was() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        std::vector<base::Xid> xids;
        for (int i = 0; i < 5; ++i) {
            auto paid = live.client().submit(tests::story_payment("INV-" + std::to_string(i), 1000 + i, 10), std::nullopt, Wait::applied);
            QVERIFY(paid.ok() && paid->outcome == events::Outcome::commit);
            xids.push_back(paid->xid);
        }
        auto refused = live.client().submit(tests::story_payment("TOO-MUCH", 99'999'999, 10), std::nullopt, Wait::applied);
        QVERIFY(refused.ok() && refused->outcome == events::Outcome::abort);
        const auto before = live.show(xids[3]);
        live.stop();
        QVERIFY(live.start(forgetful(live)).ok());
        {
            tests::FoldingSink sink;
            auto watching = live.client().watch(sink, 0);
            QTRY_VERIFY(sink.view().account_count() >= 5);
            QCOMPARE(sink.view().size(), std::size_t{0});  // so the view does not answer
        }

        const auto shown = live.show(xids[3]);
        QVERIFY(shown);
        QCOMPARE(shown->state, view::PaymentState::committed);
        QVERIFY(shown->ended && shown->whole_payment && *shown->payment == *before->payment);
        QCOMPARE(shown->decision_lsn, before->decision_lsn);
        QCOMPARE(shown->begun_hlc > 0, true);
        QCOMPARE(shown->branches.size(), std::size_t{3});
        for (const auto& branch : shown->branches) QCOMPARE(branch.phase, view::BranchPhase::committed);
        QCOMPARE(shown->held_minor(), 0);

        QVERIFY(live.client().resolve_reference("INV-3").value() == xids[3]);
        QVERIFY(live.client().resolve_reference("e2e-inv-3").value() == xids[3]);
        QCOMPARE(live.client().resolve_reference("INV-9").error().code, ErrorCode::not_found);
        QVERIFY(!live.client().timeline(xids[3])->empty());

        auto by_reference = live.client().list("ref:INV-3", 10);
        QCOMPARE(by_reference->transactions.size(), std::size_t{1});
        QVERIFY(by_reference->transactions.front()->xid == xids[3]);
        QCOMPARE(by_reference->matched.value_or(0), std::uint64_t{1});
        QCOMPARE(live.client().list("ref:INV-*", 10)->transactions.size(), std::size_t{5});
        for (const char* party : {"lindholm", "LÍNDHOLM", "li\u0301ndholm"})
            QCOMPARE(live.client().list("party:" + std::string(party) + " state:committed", 10)->transactions.size(), std::size_t{5});
        QCOMPARE(live.client().list("state:aborted", 10)->transactions.size(), std::size_t{1});
        QCOMPARE(live.client().list("state:in-doubt", 10)->transactions.size(), std::size_t{0});
        auto all = live.client().list("", 4);
        QCOMPARE(all->transactions.size(), std::size_t{4});
        QCOMPARE(all->matched.value_or(0), std::uint64_t{6});
        QVERIFY(all->transactions.front()->xid == refused->xid);  // newest first
    }

    void payments_are_found_before_the_indexes_of_the_logs_are_written() {
        constexpr int wait_ms = 200;
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        auto paid = live.client().submit(tests::story_payment("INV-1"), std::nullopt, Wait::applied);
        QVERIFY(paid.ok());
        live.stop();
        for (const char* node : {"T", "B"}) QVERIFY(tests::remove_index(live.path() + "/" + node + ".db"));
        auto options = forgetful(live);
        options.index_wait_ms = wait_ms;
        std::map<NodeId, std::shared_ptr<storage::VfsShim>> disks;
        options.disk = [&](NodeId node) { return disks.emplace(node, std::make_shared<storage::VfsShim>()).first->second; };
        QVERIFY(live.start(options).ok());
        Gate gate;
        for (const char* node : {"T", "B"}) disks.at(NodeId::of(node))->record(&gate);
        const auto opened = qScopeGuard([&] {  // whatever fails: else nobody could stop the cluster
            gate.open();
            live.stop();
        });

        QTRY_COMPARE_WITH_TIMEOUT(live.client().resolve_reference("INV-2").error().code, ErrorCode::not_found, 30'000);
        QVERIFY(live.client().resolve_reference("INV-1").value() == paid->xid);
        const auto listed = live.client().list("ref:INV-1", 10);
        QVERIFY(listed.ok() && listed->complete_until.exact());
        QCOMPARE(listed->transactions.size(), std::size_t{1});
        const auto shown = live.show(paid->xid);
        QVERIFY(shown && shown->whole_payment && shown->state == view::PaymentState::committed);
    }

    void an_old_payment_is_shown_whole_after_a_note_and_while_its_coordinator_is_down() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto paid = live.client().submit(tests::story_payment("INV-1"), std::nullopt, Wait::applied);
        QVERIFY(paid.ok());
        live.stop();
        QVERIFY(live.start(forgetful(live)).ok());
        client::OrderRequest claim;
        claim.xid = paid->xid;
        claim.action = client::Action::claim;
        claim.actor = "Ana";
        QVERIFY(live.client().order(claim).ok());
        QVERIFY(live.client().node(NodeId::of("T"), client::NodeAction::stop, "Ana").ok());
        const auto shown = live.show(paid->xid);
        QVERIFY(shown && shown->whole_payment);
        QCOMPARE(shown->payment->refs.reference, std::string("INV-1"));
        QCOMPARE(shown->state, view::PaymentState::committed);
        QCOMPARE(shown->branches.size(), std::size_t{3});
        QCOMPARE(shown->claimed_by, std::string("Ana"));
    }

    void the_history_of_an_account_reaches_back_before_the_start() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        for (int i = 0; i < 3; ++i) QVERIFY(live.client().submit(tests::story_payment("OLD-" + std::to_string(i), 1000, 10), std::nullopt, Wait::applied).ok());
        live.stop();
        QVERIFY(live.start(forgetful(live)).ok());
        QVERIFY(live.client().submit(tests::story_payment("NEW", 500, 10), std::nullopt, Wait::applied).ok());
        auto history = live.client().history(mara);
        QVERIFY(history.ok());
        QVERIFY(history->complete);
        QCOMPARE(history->account.opening_minor, std::int64_t{248000});
        QCOMPARE(history->account.posted_minor, std::int64_t{248000 - 3500});
        QCOMPARE(history->postings.size(), std::size_t{4});
        std::int64_t balance = history->account.opening_minor;
        for (const auto& posting : history->postings) {
            balance += posting.amount_minor;
            QCOMPARE(posting.balance_minor, balance);
        }
        QCOMPARE(balance, history->account.posted_minor);
    }

    void a_payment_open_at_the_stop_is_told_again_and_nothing_else() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        auto over = live.client().submit(tests::story_payment("OVER", 1000, 10), std::nullopt, Wait::applied);
        QVERIFY(over.ok());
        QVERIFY(live.client().add_fault("crash after force COMMIT at T", "Ana").ok());
        auto stuck = live.client().submit(tests::story_payment("STUCK", 2000, 10), std::nullopt, Wait::decided);
        QVERIFY(stuck.ok());
        QVERIFY(live.until(stuck->xid, [](const view::Transaction& t) { return t.in_doubt_hlc != 0; }));
        live.stop();
        QVERIFY(live.start(forgetful(live)).ok());
        tests::FoldingSink sink;
        auto watching = live.client().watch(sink, 0);
        const auto told = [&] { return sink.view().find(stuck->xid); };
        QTRY_VERIFY(told() && told()->state == view::PaymentState::committed && told()->ended);
        QVERIFY(told()->whole_payment);
        QCOMPARE(told()->payment->idempotency_key, std::string("STUCK"));
        QVERIFY(!sink.view().find(over->xid));
        QTRY_COMPARE(sink.view().account(NodeId::of("A"), mara)->posted_minor, std::int64_t{248000 - 3000});
        QTRY_COMPARE(sink.view().account(NodeId::of("A"), mara)->held_minor, std::int64_t{0});
    }

    void a_small_log_is_told_again_whole() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        auto over = live.client().submit(tests::story_payment("OVER", 1000, 10), std::nullopt, Wait::applied);
        QVERIFY(over.ok());
        live.stop();
        QVERIFY(live.start().ok());
        tests::FoldingSink sink;
        auto watching = live.client().watch(sink, 0);
        QTRY_VERIFY(sink.view().find(over->xid));
    }
};

INDOUBT_TEST(PastTest);
#include "past_test.moc"
