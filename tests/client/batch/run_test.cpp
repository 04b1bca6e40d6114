// SPDX-License-Identifier: GPL-3.0-or-later
// Many payments as one selection: none is left out in silence, none is ordered twice, and none gets an order for what is no longer so.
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

// Its view can hear of what happens only after some questions for its clock.
class LateCluster : public StuckCluster {
  public:
    std::atomic<int> shown{0}, clocks{0};
    std::function<void(int)> showing;  // which one it is, from 1 on; any thread

    // Somebody ends it, and the view has it as it was.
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
    void a_summary_names_everybody_whoever_is_left_out_with_a_reason() {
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

    // After "claim 300, deliver" each of them still waits for a call to its customer.
    void own_claims_on_what_is_over_are_released_together() {
        StuckCluster cluster;
        for (int i = 1; i <= 4; ++i) cluster.settle(cluster.add(i, Known::commit, i <= 2 ? "ana" : i == 3 ? "ben" : ""), "ana");
        const auto summary = summary_of(cluster, events::OrderKind::release_claim);
        QCOMPARE(summary.ordered(), 2u);
        const Ran ran = run_all(cluster, summary, "k-release");
        QCOMPARE(ran.count(End::done), 2u);
        for (const auto& order : cluster.given()) QVERIFY(order.action == events::OrderKind::release_claim && order.xid.counter <= 2);
        QCOMPARE(summary_of(cluster, Action::deliver).ordered(), 0u);
    }

    void own_claims_on_what_is_over_are_released_together_however_many_pages_they_fill() {
        StuckCluster cluster;
        cluster.rows_of_a_page = 3;
        for (int i = 1; i <= 10; ++i) cluster.settle(cluster.add(i, Known::commit, "ana"), "ana");
        const auto summary = summary_of(cluster, events::OrderKind::release_claim);
        QCOMPARE(summary.ordered(), 10u);
        QCOMPARE(summary.over_before, 0u);
    }

    // Whoever has the next shift takes what ended between the two with one order.
    void what_was_handed_over_and_has_ended_is_claimed_together() {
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

    void each_gets_one_order_and_the_same_again_orders_nothing() {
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
        // Notes say nothing of how a payment stands: only the key tells that they are there.
        const auto notes = summary_of(cluster, Action::note);
        QCOMPARE(notes.ordered(), 200u);
        QCOMPARE(run_all(cluster, notes, "k2").count(End::done), 200u);
        QCOMPARE(run_all(cluster, notes, "k2").count(End::done), 200u);
        QCOMPARE(cluster.given().size(), 400u);
    }

    void a_payment_resolved_since_gets_no_order_and_names_the_operator() {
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

    void whoever_has_ended_by_itself_is_no_failure() {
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
            // Whoever wanted it aborted has not got that.
            QCOMPARE(batch::is_settled(one, Action::abort), one.by_itself != events::Outcome::commit);
        }
        QCOMPARE(delivered["it had already aborted: no vote from B within 10 s"], 1);
        QCOMPARE(delivered["it had already committed"], 1);
        QCOMPARE(delivered["done"], 2);
        QCOMPARE(cluster.given().size(), 2u);
    }

    void a_note_behind_the_order_that_ended_it_hides_nobody() {
        StuckCluster cluster;
        std::vector<base::Xid> payments;
        for (int i = 1; i <= 3; ++i) payments.push_back(cluster.add(i, Known::abort));
        const auto summary = summary_of(cluster, Action::deliver);
        cluster.settle(payments[0], "ben");
        cluster.remark(payments[0], "carla");
        cluster.end(payments[1], {});
        cluster.approval_expiry(payments[1]);  // behind a request that nobody had approved by then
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

    void a_refusal_that_stands_is_looked_at_once_more() {
        LateCluster cluster;
        refuse_all(cluster, 10);
        QCOMPARE(run_all(cluster, summary_of(cluster, Action::deliver), "k1").count(End::refused), 10u);
        QCOMPARE(cluster.shown.load(), 20);  // before the order, and after it
        QCOMPARE(cluster.clocks.load(), 2);  // one wait for all of them: what is so by now, and whether the view has it
    }

    void refusals_are_looked_at_side_by_side() {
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

    void whoever_stops_waits_for_no_further_look_at_refusals() {
        LateCluster cluster;
        refuse_all(cluster, 200);
        const Ran ran = run_all(cluster, summary_of(cluster, Action::deliver), "k1", 10);
        QVERIFY2(cluster.shown < 200 + 10 + 8, qPrintable(QString::number(cluster.shown)));
        QCOMPARE(ran.count(End::refused), 200u);
        QCOMPARE(ran.delivered, 200u);
    }

    void a_cluster_that_goes_ends_the_look_at_refusals() {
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

    void two_people_at_once_one_wins_and_the_other_is_notified() {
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

    void a_refusal_is_the_services_own_and_keeps_nobody_else_from_it() {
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

    void an_order_whose_answer_was_lost_is_asked_for_again_and_given_once() {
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

    void a_payment_with_a_forced_branch_is_not_called_over() {
        StuckCluster cluster;
        cluster.settle(cluster.add(1, Known::commit), "ben");
        cluster.force_against(cluster.add(2, Known::commit), "B");
        const auto summary = summary_of(cluster, Action::deliver);
        QCOMPARE(summary.over_before, 1u);
        QCOMPARE(summary.payments(), 1u);
        QCOMPARE(summary.ordered(), 0u);
        QVERIFY(!summary.rest_is_over());
        QCOMPARE(QString::fromStdString(summary.groups().front().reasons.front().first),
                 QString("a branch was forced: review this payment individually"));
    }

    void given_up_it_says_who_was_not_tried_and_goes_on_later() {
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

    void a_cluster_that_goes_ends_it_and_nothing_is_taken_for_done() {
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

    void a_filter_that_says_nothing_is_refused() {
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
