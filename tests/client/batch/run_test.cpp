// SPDX-License-Identifier: GPL-3.0-or-later
// Bulk actions: no payment is skipped silently, acted on twice, or acted on in a state that no longer applies.
#include "client/batch/run.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <thread>

#include "client/batch/stuck_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;
using batch::End;
using client::Action;
using Known = StuckCluster::Known;

namespace {

batch::Summary summary_of(StuckCluster& cluster, Action action, const std::string& actor = "ana") {
    auto summary = batch::summarize(cluster, StuckCluster::nodes(), "node:B", {action, actor}, [](std::size_t) { return true; });
    return std::move(summary).value();
}

struct Ran {
    std::size_t delivered = 0;
    std::vector<batch::Outcome> outcomes;
    std::size_t count(End end) const {
        return static_cast<std::size_t>(std::count_if(outcomes.begin(), outcomes.end(), [end](const auto& one) { return one.end == end; }));
    }
};

Ran run_all(StuckCluster& cluster, const batch::Summary& summary, const std::string& key, std::size_t most = 1'000'000) {
    Ran ran;
    batch::Surroundings nodes(StuckCluster::nodes());
    std::atomic<std::size_t> delivered = 0;
    for (const auto& group : summary.groups()) {
        if (!group.order) continue;
        const auto outcomes = batch::run(
            cluster, nodes, summary.wanted(), group, {summary.wanted().actor, "T is away", "CASE-7", key},
            [&](std::size_t, const batch::Outcome&) { ++delivered; }, [&] { return delivered < most; });
        ran.outcomes.insert(ran.outcomes.end(), outcomes.begin(), outcomes.end());
    }
    ran.delivered = delivered;
    return ran;
}

// A cluster whose view can lag until its clock has been queried several times.
class LateCluster : public StuckCluster {
  public:
    std::atomic<int> shown{0}, clocks{0};
    std::function<void(int)> showing;  // receives the number of the call, from 1; any thread

    // Resolves a payment while the view still shows its previous state.
    void settle_unseen(const base::Xid& xid, const std::string& by) {
        m_before = *StuckCluster::show(xid, nullptr);
        settle(xid, by);
        m_late_for = 20;
    }
    base::Result<client::ClusterClock> clock() override {
        ++clocks;
        const bool late = m_late_for > 0 && --m_late_for > 0;
        return client::ClusterClock{100, late ? 50 : 100, 0};
    }
    base::Result<view::TransactionPtr> show(const base::Xid& xid, client::Coverages* coverage) override {
        const int now = ++shown;
        if (showing) showing(now);
        if (m_late_for > 0 && m_before->xid == xid) return m_before;
        return StuckCluster::show(xid, coverage);
    }

  private:
    std::atomic<int> m_late_for{0};
    view::TransactionPtr m_before;
};

void refuse_all(StuckCluster& cluster, int payments) {
    for (int i = 1; i <= payments; ++i) cluster.add(i, Known::commit);
    cluster.refuses = [](const client::OrderRequest&) { return base::failed_precondition("A does not take it"); };
}

}  // namespace

class RunTest : public QObject {
    Q_OBJECT
  private slots:
    void a_summary_lists_every_skipped_payment_with_a_reason() {
        StuckCluster cluster;
        cluster.rows_of_a_page = 3;
        for (int i = 1; i <= 10; ++i) cluster.add(i, Known::commit);
        for (int i = 11; i <= 14; ++i) cluster.add(i, Known::abort);
        for (int i = 15; i <= 16; ++i) cluster.add(i, Known::nothing);
        cluster.add(17, Known::commit, "ben");
        cluster.settle(cluster.add(18, Known::commit), "ben");
        const auto summary = summary_of(cluster, Action::deliver);
        std::map<std::string, std::pair<std::size_t, std::int64_t>> seen;
        for (const auto& group : summary.groups())
            seen[(group.order ? "order " : "left ") + std::string(commit::word(group.verdict)) + ": " + group.reasons.front().first] = {
                group.payments.size(), events::in(group.money, base::Currency::of("EUR"))};
        const decltype(seen) wanted{
            {"order safe to commit: T has decided COMMIT", {10, 1000}},
            {"order safe to roll back: T has decided ABORT", {4, 400}},
            {"left undetermined: every reachable branch voted YES, and only the coordinator knows whether it has decided", {2, 200}},
            {"left undetermined: claimed by ben", {1, 100}}};
        QVERIFY2(seen == wanted, qPrintable([&] {
                     QString all;
                     for (const auto& [what, count] : seen)
                         all += QString("%1 (%2, %3)\n").arg(QString::fromStdString(what)).arg(count.first).arg(count.second);
                     return all;
                 }()));
        QCOMPARE(summary.payments() + summary.over_before, 18u);
        QCOMPARE(summary.ordered(), 14u);
        QVERIFY(!summary.rest_is_over());
    }

    void only_own_claims_are_released() {
        StuckCluster cluster;
        for (int i = 1; i <= 3; ++i) cluster.add(i, Known::nothing, i == 1 ? "ana" : i == 2 ? "ben" : "");
        const auto summary = summary_of(cluster, events::OrderKind::release_claim);
        QCOMPARE(summary.ordered(), 1u);
        const Ran ran = run_all(cluster, summary, "k-release");
        QCOMPARE(ran.count(End::done), 1u);
        QCOMPARE(cluster.given().size(), 1u);
        QVERIFY(cluster.given().front().action == events::OrderKind::release_claim);
        QCOMPARE(cluster.given().front().xid.counter, std::uint64_t{1});
    }

    // After "claim 300, deliver", the customer of each payment still has to be informed.
    void own_claims_on_finished_payments_are_released_together() {
        StuckCluster cluster;
        for (int i = 1; i <= 4; ++i) cluster.settle(cluster.add(i, Known::commit, i <= 2 ? "ana" : i == 3 ? "ben" : ""), "ana");
        const auto summary = summary_of(cluster, events::OrderKind::release_claim);
        QCOMPARE(summary.ordered(), 2u);
        const Ran ran = run_all(cluster, summary, "k-release");
        QCOMPARE(ran.count(End::done), 2u);
        for (const auto& order : cluster.given()) QVERIFY(order.action == events::OrderKind::release_claim && order.xid.counter <= 2);
        QCOMPARE(summary_of(cluster, Action::deliver).ordered(), 0u);
    }

    void own_claims_are_released_together_across_many_pages() {
        StuckCluster cluster;
        cluster.rows_of_a_page = 3;
        for (int i = 1; i <= 10; ++i) cluster.settle(cluster.add(i, Known::commit, "ana"), "ana");
        const auto summary = summary_of(cluster, events::OrderKind::release_claim);
        QCOMPARE(summary.ordered(), 10u);
        QCOMPARE(summary.over_before, 0u);
    }

    // The next shift claims, in one action, the payments that finished between the shifts.
    void finished_payments_that_were_handed_over_are_claimed_together() {
        StuckCluster cluster;
        for (int i = 1; i <= 3; ++i) cluster.end_handed_over(cluster.add(i, Known::commit));
        cluster.settle(cluster.add(4, Known::commit), "ana");
        const auto summary = summary_of(cluster, Action::claim);
        QCOMPARE(summary.ordered(), 3u);
        QCOMPARE(run_all(cluster, summary, "k-claim").count(End::done), 3u);
        QCOMPARE(summary.over_before, 1u);
    }

    void an_incomplete_selection_says_so() {
        StuckCluster cluster;
        cluster.add(1, Known::commit);
        QVERIFY(summary_of(cluster, Action::deliver).complete_until.exact());
        cluster.complete_until = {0, view::CompleteUntil::Reason::rebuilding, 40};
        for (const Action action : {Action::deliver, Action::note}) {
            const auto summary = summary_of(cluster, action);
            QCOMPARE(summary.ordered(), 1u);
            QCOMPARE(summary.complete_until.percent, 40u);
        }
    }

    void each_payment_gets_one_action_and_a_repeat_does_nothing() {
        StuckCluster cluster;
        for (int i = 1; i <= 200; ++i) cluster.add(i, Known::commit);
        const auto summary = summary_of(cluster, Action::deliver);
        const Ran ran = run_all(cluster, summary, "k1");
        QCOMPARE(ran.count(End::done), 200u);
        QCOMPARE(ran.delivered, 200u);
        QCOMPARE(cluster.open(), 0u);
        std::set<std::string> keys;
        for (const auto& order : cluster.given()) {
            keys.insert(order.idempotency_key);
            QCOMPARE(order.actor, std::string("ana"));
            QCOMPARE(order.ticket, std::string("CASE-7"));
        }
        QCOMPARE(keys.size(), 200u);
        const auto again = summary_of(cluster, Action::deliver);
        QCOMPARE(again.ordered(), 0u);
        QVERIFY(again.rest_is_over());
        QCOMPARE(again.over_before, 200u);
        // Notes do not change a payment's state, so only the key shows that they were written.
        const auto notes = summary_of(cluster, Action::note);
        QCOMPARE(notes.ordered(), 200u);
        QCOMPARE(run_all(cluster, notes, "k2").count(End::done), 200u);
        QCOMPARE(run_all(cluster, notes, "k2").count(End::done), 200u);
        QCOMPARE(cluster.given().size(), 400u);
    }

    void a_payment_resolved_meanwhile_is_skipped_and_names_the_operator() {
        StuckCluster cluster;
        std::vector<base::Xid> payments;
        for (int i = 1; i <= 3; ++i) payments.push_back(cluster.add(i, Known::commit));
        const auto summary = summary_of(cluster, Action::deliver);
        QVERIFY(cluster.settle(payments[1], "ben"));
        const Ran ran = run_all(cluster, summary, "k1");
        QCOMPARE(ran.count(End::done), 2u);
        QCOMPARE(ran.count(End::changed), 1u);
        const auto changed =
            std::find_if(ran.outcomes.begin(), ran.outcomes.end(), [](const auto& one) { return one.end == End::changed; });
        QVERIFY2(changed->text.find("committed") != std::string::npos &&
                     changed->text.find("ben acted first: deliver COMMIT") != std::string::npos,
                 changed->text.c_str());
        QCOMPARE(cluster.given().size(), 2u);
    }

    void a_payment_that_finished_by_itself_is_not_a_failure() {
        StuckCluster cluster;
        std::vector<base::Xid> payments;
        for (int i = 1; i <= 4; ++i) payments.push_back(cluster.add(i, i <= 2 ? Known::abort : Known::commit));
        const auto summary = summary_of(cluster, Action::deliver);
        cluster.end(payments[0], "no vote from B within 10 s");
        cluster.end(payments[2], {});
        std::map<std::string, int> delivered;
        for (const auto& one : run_all(cluster, summary, "k1").outcomes) {
            ++delivered[one.text];
            QVERIFY(batch::is_settled(one, Action::deliver));
            // For a requested abort, only an aborted payment is a success.
            QCOMPARE(batch::is_settled(one, Action::abort), one.by_itself != events::Outcome::commit);
        }
        QCOMPARE(delivered["it had already aborted: no vote from B within 10 s"], 1);
        QCOMPARE(delivered["it had already committed"], 1);
        QCOMPARE(delivered["done"], 2);
        QCOMPARE(cluster.given().size(), 2u);
    }

    void a_later_note_does_not_hide_who_resolved_the_payment() {
        StuckCluster cluster;
        std::vector<base::Xid> payments;
        for (int i = 1; i <= 3; ++i) payments.push_back(cluster.add(i, Known::abort));
        const auto summary = summary_of(cluster, Action::deliver);
        cluster.settle(payments[0], "ben");
        cluster.remark(payments[0], "carla");
        cluster.end(payments[1], {});
        cluster.approval_expiry(payments[1]);  // expiry of a request that was not approved in time
        cluster.remark(payments[1], "carla");
        const auto outcomes = run_all(cluster, summary, "k1").outcomes;
        const auto says = [&](const char* words) {
            return std::count_if(outcomes.begin(), outcomes.end(), [&](const auto& one) { return one.text.ends_with(words); });
        };
        QCOMPARE(says("ben acted first: deliver ABORT"), 1);
        QCOMPARE(says("it had already aborted"), 1);
        QCOMPARE(std::count_if(outcomes.begin(), outcomes.end(), [](const auto& one) { return one.by_itself != events::Outcome::none; }),
                 1);
    }

    void the_quicker_operator_is_named_however_late_the_view_is() {
        LateCluster cluster;
        for (int i = 1; i <= 3; ++i) cluster.add(i, Known::commit);
        cluster.refuses = [&](const client::OrderRequest& order) -> std::optional<base::Error> {
            if (order.xid.counter != 2) return std::nullopt;
            cluster.settle_unseen(order.xid, "ben");
            return base::failed_precondition("no branch of the payment is in doubt");
        };
        const Ran ran = run_all(cluster, summary_of(cluster, Action::deliver), "k1");
        QCOMPARE(ran.count(End::done), 2u);
        QCOMPARE(ran.count(End::refused), 0u);
        QVERIFY(std::any_of(ran.outcomes.begin(), ran.outcomes.end(),
                            [](const auto& one) { return one.text.ends_with("ben acted first: deliver COMMIT"); }));
    }

    void a_rejected_payment_is_checked_once_more() {
        LateCluster cluster;
        refuse_all(cluster, 10);
        QCOMPARE(run_all(cluster, summary_of(cluster, Action::deliver), "k1").count(End::refused), 10u);
        QCOMPARE(cluster.shown.load(), 20);  // before and after the action
        QCOMPARE(cluster.clocks.load(), 2);  // one shared wait: read the current time, then check that the view has reached it
    }

    void rejected_payments_are_rechecked_concurrently() {
        LateCluster cluster;
        refuse_all(cluster, 2);
        std::mutex mutex;
        std::condition_variable came;
        int there = 0;
        bool met = true;
        cluster.showing = [&](int nth) {
            if (nth <= 2) return;
            std::unique_lock lock(mutex);
            ++there;
            came.notify_all();
            met = came.wait_for(lock, std::chrono::seconds(20), [&] { return there == 2; }) && met;
        };
        QCOMPARE(run_all(cluster, summary_of(cluster, Action::deliver), "k1").count(End::refused), 2u);
        QVERIFY(met);
    }

    void stopping_does_not_wait_for_the_recheck_of_rejections() {
        LateCluster cluster;
        refuse_all(cluster, 200);
        const Ran ran = run_all(cluster, summary_of(cluster, Action::deliver), "k1", 10);
        QVERIFY2(cluster.shown < 200 + 10 + 8, qPrintable(QString::number(cluster.shown)));
        QCOMPARE(ran.count(End::refused), 200u);
        QCOMPARE(ran.delivered, 200u);
    }

    void losing_the_cluster_ends_the_recheck_of_rejections() {
        LateCluster cluster;
        refuse_all(cluster, 200);
        cluster.showing = [&](int nth) {
            if (nth > 200) cluster.gone = true;
        };
        const Ran ran = run_all(cluster, summary_of(cluster, Action::deliver), "k1");
        QVERIFY2(cluster.shown <= 200 + 8, qPrintable(QString::number(cluster.shown)));
        QCOMPARE(ran.count(End::refused), 200u);
        for (const auto& one : ran.outcomes) QCOMPARE(one.text, std::string("A does not take it"));
        for (const auto& one : ran.outcomes) QVERIFY(one.error == base::failed_precondition("A does not take it"));
    }

    void of_two_concurrent_operators_one_wins_and_the_other_is_notified() {
        StuckCluster cluster;
        for (int i = 1; i <= 300; ++i) cluster.add(i, Known::commit);
        const auto anas = summary_of(cluster, Action::deliver, "ana"), bens = summary_of(cluster, Action::deliver, "ben");
        Ran ana, ben;
        std::thread other([&] { ben = run_all(cluster, bens, "b"); });
        ana = run_all(cluster, anas, "a");
        other.join();
        QCOMPARE(ana.outcomes.size(), 300u);
        QCOMPARE(ben.outcomes.size(), 300u);
        for (std::size_t i = 0; i < 300; ++i) {
            const auto &one = ana.outcomes[i], &two = ben.outcomes[i];
            QVERIFY2((one.end == End::done) != (two.end == End::done), (one.text + " / " + two.text).c_str());
            const auto& lost = one.end == End::done ? two : one;
            QCOMPARE(lost.end, End::changed);
            QVERIFY2(lost.text.find(one.end == End::done ? "ana acted first" : "ben acted first") != std::string::npos, lost.text.c_str());
        }
    }

    void a_rejection_has_the_services_reason_and_does_not_stop_other_payments() {
        StuckCluster cluster;
        for (int i = 1; i <= 20; ++i) cluster.add(i, Known::commit);
        cluster.refuses = [](const client::OrderRequest& order) -> std::optional<base::Error> {
            if (order.xid.counter == 7) return base::failed_precondition("A does not take it");
            return std::nullopt;
        };
        const Ran ran = run_all(cluster, summary_of(cluster, Action::deliver), "k1");
        QCOMPARE(ran.count(End::done), 19u);
        QCOMPARE(ran.count(End::refused), 1u);
        QVERIFY(std::any_of(ran.outcomes.begin(), ran.outcomes.end(), [](const auto& one) { return one.text == "A does not take it"; }));
    }

    void an_action_whose_reply_was_lost_is_retried_and_applied_once() {
        StuckCluster cluster;
        for (int i = 1; i <= 20; ++i) cluster.add(i, Known::commit);
        std::atomic<bool> lost = false;
        cluster.refuses = [&](const client::OrderRequest& order) -> std::optional<base::Error> {
            if (order.xid.counter != 7 || lost.exchange(true)) return std::nullopt;
            if (!cluster.order(order)) return base::failed_precondition("it was to be carried out");
            return base::unavailable("the connection ended");
        };
        const Ran ran = run_all(cluster, summary_of(cluster, Action::deliver), "k1");
        QVERIFY(lost);
        QCOMPARE(ran.count(End::done), 20u);
        QCOMPARE(cluster.given().size(), 20u);
    }

    void a_payment_with_a_forced_branch_is_not_reported_as_finished() {
        StuckCluster cluster;
        cluster.settle(cluster.add(1, Known::commit), "ben");
        cluster.force_against(cluster.add(2, Known::commit), "B");
        const auto summary = summary_of(cluster, Action::deliver);
        QCOMPARE(summary.over_before, 1u);
        QCOMPARE(summary.payments(), 1u);
        QCOMPARE(summary.ordered(), 0u);
        QVERIFY(!summary.rest_is_over());
        QCOMPARE(QString::fromStdString(summary.groups().front().reasons.front().first), QString("forced against the decision, COMMIT"));
    }

    void a_cancelled_run_lists_untried_payments_and_can_be_resumed() {
        StuckCluster cluster;
        for (int i = 1; i <= 500; ++i) cluster.add(i, Known::commit);
        const Ran ran = run_all(cluster, summary_of(cluster, Action::deliver), "k1", 50);
        QVERIFY(ran.count(End::done) >= 50 && ran.count(End::done) < 100);
        QCOMPARE(ran.count(End::done) + ran.count(End::not_tried), 500u);
        QCOMPARE(ran.count(End::not_tried), cluster.open());
        const Ran rest = run_all(cluster, summary_of(cluster, Action::deliver), "k1");
        QCOMPARE(rest.count(End::done), 500 - ran.count(End::done));
        QCOMPARE(cluster.given().size(), 500u);
    }

    void losing_the_cluster_ends_the_run_without_assuming_success() {
        StuckCluster cluster;
        for (int i = 1; i <= 500; ++i) cluster.add(i, Known::commit);
        const auto summary = summary_of(cluster, Action::deliver);
        std::atomic<int> orders = 0;
        cluster.refuses = [&](const client::OrderRequest&) -> std::optional<base::Error> {
            if (++orders < 100) return std::nullopt;
            cluster.gone = true;
            return base::unavailable("nobody answers");
        };
        const Ran ran = run_all(cluster, summary, "k1");
        QCOMPARE(ran.count(End::done), 500 - cluster.open());
        QVERIFY(ran.count(End::not_known) >= 1);
        QVERIFY(ran.count(End::not_tried) >= 300);
        for (const auto& one : ran.outcomes)
            if (one.end != End::done) QCOMPARE(one.text, std::string("nobody answers"));
    }

    void an_empty_filter_is_rejected() {
        StuckCluster cluster;
        for (const char* filter : {"", "  ", "bogus:1"}) {
            const auto summary =
                batch::summarize(cluster, StuckCluster::nodes(), filter, {Action::deliver, "ana"}, [](std::size_t) { return true; });
            QVERIFY(!summary.ok());
            QCOMPARE(summary.error().code, base::ErrorCode::invalid_argument);
        }
    }
};

INDOUBT_TEST(RunTest);
#include "run_test.moc"
