// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/orders.h"
#include "support/test_main.h"

using namespace indoubt;
using operators::Action;
using operators::done_text;
using operators::plan_order;
using base::NodeId;

namespace {

const NodeId T = NodeId::of("T"), A = NodeId::of("A"), B = NodeId::of("B"), D = NodeId::of("D");

std::vector<operators::NodeFacts> all_up() {
    std::vector<operators::NodeFacts> nodes;
    for (const NodeId node : {T, A, B, D}) {
        nodes.emplace_back();
        nodes.back().node = node;
        nodes.back().state = "up";
    }
    return nodes;
}

// A is in doubt, B moves money too, D only checks.
view::Transaction in_doubt() {
    view::Transaction payment;
    payment.xid = {T, 1, 1};
    payment.state = view::PaymentState::in_doubt;
    for (const NodeId node : {A, B, D}) {
        view::Branch branch;
        branch.node = node;
        branch.enrolled = true;
        branch.updater = node != D;
        payment.branches.push_back(branch);
    }
    payment.branches[0].phase = view::BranchPhase::prepared;
    return payment;
}

}  // namespace

class OrdersTest : public QObject {
    Q_OBJECT
  private slots:
    void a_branch_that_only_checks_is_neither_asked_to_refuse_nor_forced() {
        for (const Action action : {Action::refuse, Action::force_commit, Action::force_rollback}) {
            const auto steps = plan_order(action, D, "reason", in_doubt(), all_up());
            QVERIFY(!steps);
            QCOMPARE(steps.error().code, base::ErrorCode::failed_precondition);
            QVERIFY2(steps.error().message.find("is read-only") != std::string::npos, steps.error().message.c_str());
        }
        const auto all = plan_order(Action::refuse, std::nullopt, "reason", in_doubt(), all_up());
        QVERIFY(all.ok());
        QCOMPARE(all->steps.size(), std::size_t{1});
        QCOMPARE(all->steps.front().node, B);
    }
    void a_decision_is_delivered_on_a_record_that_is_on_disk_and_no_other() {
        view::Transaction payment = in_doubt();
        payment.branches[1].phase = view::BranchPhase::aborted;
        payment.branches[1].vote = events::Vote::no;
        payment.branches[1].decided_lsn = 7;
        QVERIFY(!plan_order(Action::deliver, std::nullopt, "reason", payment, all_up()));  // a lazy refusal may still be lost
        payment.branches[1].decided_on_disk = true;
        const auto steps = plan_order(Action::deliver, std::nullopt, "reason", payment, all_up());
        QVERIFY(steps.ok());
        QCOMPARE(steps->steps.front().kind, commit::OrderKind::deliver_abort);
        QCOMPARE(steps->steps.front().proof_lsn, std::uint64_t{7});
        QCOMPARE(steps->steps.front().proof_node, B);
    }
    // With --colocated a manager and a branch share a node.
    void a_decision_on_the_branchs_own_node_is_delivered_like_any_other() {
        view::Transaction payment = in_doubt();
        payment.decision = events::Outcome::commit;
        payment.decision_on_disk = true;
        payment.decision_lsn = 9;
        payment.decided_at = A;
        const auto plan = plan_order(Action::deliver, A, "reason", payment, all_up());
        QVERIFY2(plan.ok(), plan.ok() ? "" : plan.error().message.c_str());
        QCOMPARE(plan->steps.front().kind, commit::OrderKind::deliver_commit);
        QCOMPARE(plan->steps.front().proof_node, A);
        QCOMPARE(done_text(Action::deliver, plan->steps), std::string("done: the logged decision was delivered to A"));
    }
    void a_compensation_is_an_order_of_its_own_and_a_delivery_never_makes_one() {
        view::Transaction payment = in_doubt();
        payment.state = view::PaymentState::committed;
        payment.decision = events::Outcome::commit;
        payment.decided_at = T;
        payment.damage = payment.branches[0].damage = true;
        payment.branches[0].phase = view::BranchPhase::aborted;
        payment.branches[0].heuristic = events::Heuristic::rollback;
        const auto delivery = plan_order(Action::deliver, A, "reason", payment, all_up());
        QVERIFY(!delivery && delivery.error().message.english().contains("`tx compensate`"));
        const auto refusal = [&](std::optional<base::NodeId> branch, const char* reason) { return plan_order(Action::compensate, branch, reason, payment, all_up()).error(); };
        QCOMPARE(refusal(A, "").code, base::ErrorCode::invalid_argument);  // it moves money
        QCOMPARE(refusal(std::nullopt, "reason").code, base::ErrorCode::invalid_argument);
        QCOMPARE(refusal(B, "reason").code, base::ErrorCode::failed_precondition);  // nobody has forced it
        const auto plan = plan_order(Action::compensate, A, "reason", payment, all_up());
        QVERIFY2(plan.ok(), plan.ok() ? "" : plan.error().message.c_str());
        QCOMPARE(plan->steps.size(), std::size_t{1});
        QCOMPARE(plan->steps.front().kind, commit::OrderKind::compensate);
        QCOMPARE(done_text(Action::compensate, plan->steps), std::string("done: compensated the heuristic damage at A"));
    }
    void a_branch_that_was_forced_proves_the_decision_once_its_damage_is_made_good() {
        view::Transaction payment = in_doubt();
        payment.branches[1].phase = view::BranchPhase::prepared;
        view::Branch& forced = payment.branches[0];
        forced.heuristic = events::Heuristic::rollback;
        forced.phase = view::BranchPhase::aborted;
        forced.decided_lsn = 5;
        forced.decided_on_disk = true;
        QVERIFY(!plan_order(Action::deliver, {}, "", payment, all_up()).ok());
        forced.phase = view::BranchPhase::committed;  // by the record that compensates
        forced.decided_lsn = 8;
        const auto plan = plan_order(Action::deliver, {}, "", payment, all_up());
        QVERIFY2(plan.ok(), plan.ok() ? "" : plan.error().message.c_str());
        QCOMPARE(plan->steps.front().kind, commit::OrderKind::deliver_commit);
        QCOMPARE(plan->steps.front().proof_lsn, std::uint64_t{8});
    }
    void what_no_node_carries_out_is_refused() {
        for (const Action action : {Action::note, Action::claim, Action::release_claim, Action::unmask, Action::approve_request, Action::deliver_commit}) {
            const auto plan = plan_order(action, std::nullopt, "reason", in_doubt(), all_up());
            QVERIFY(!plan && plan.error().code == base::ErrorCode::invalid_argument);
        }
    }
    void an_order_to_a_branch_that_is_over_is_told_what_the_payment_is() {
        view::Transaction payment = in_doubt();
        payment.state = view::PaymentState::committed;
        payment.ended_hlc = std::int64_t{1'795'197'631} * 1'000'000'000;
        payment.branches[0].phase = view::BranchPhase::committed;
        for (const Action action : {Action::force_commit, Action::force_rollback, Action::deliver, Action::forget, Action::refuse}) {
            const auto steps = plan_order(action, A, "reason", payment, all_up());
            QVERIFY(!steps);
            QCOMPARE(QString::fromStdString(steps.error().message), QStringLiteral("the payment is already committed at 2026-11-20 "
                                                                                   "18:00:31 UTC; no action is needed at A"));
        }
        QVERIFY(plan_order(Action::abort, std::nullopt, "", payment, all_up()).error().message.starts_with("the payment is already committed at "));
        // What was forced is remembered until somebody forgets it.
        payment.branches[0].heuristic = events::Heuristic::commit;
        QVERIFY(plan_order(Action::forget, A, "reason", payment, all_up()).ok());
        // Of an open payment the branch alone is over.
        payment.branches[0].heuristic = events::Heuristic::none;
        payment.branches[0].decided_hlc = payment.ended_hlc;
        payment.state = view::PaymentState::committing;
        QCOMPARE(QString::fromStdString(plan_order(Action::force_rollback, A, "reason", payment, all_up()).error().message),
                 QStringLiteral("branch A has already committed at 2026-11-20 18:00:31 UTC; no action is needed at A"));
    }
    void an_operator_chooses_between_mixed_forced_outcomes_if_the_decision_is_unknown() {
        view::Transaction payment = in_doubt();
        payment.state = view::PaymentState::committed;  // as it is when no decision will come
        for (int i : {0, 1}) payment.branches[i].decided_lsn = 8 + i;
        payment.branches[0].heuristic = events::Heuristic::commit;
        payment.branches[1].heuristic = events::Heuristic::rollback;
        const auto steps = plan_order(Action::force_commit, B, "the shop was told so", payment, all_up());
        QVERIFY2(steps.ok(), steps.ok() ? "" : steps.error().message.c_str());
        QCOMPARE(steps->steps.front().kind, commit::OrderKind::deliver_commit);
        QCOMPARE(steps->steps.front().proof_node, A);
        QCOMPARE(steps->steps.front().proof_lsn, std::uint64_t{8});
        QCOMPARE(plan_order(Action::force_rollback, A, "reason", payment, all_up())->steps.front().kind, commit::OrderKind::deliver_abort);
        // As it did itself: the node says that it was forced already.
        QCOMPARE(plan_order(Action::force_commit, A, "reason", payment, all_up())->steps.front().kind, commit::OrderKind::force_commit);
        payment.decision = events::Outcome::abort;  // it is known after all
        payment.decided_at = T;
        QCOMPARE(plan_order(Action::force_commit, B, "reason", payment, all_up())->steps.front().kind, commit::OrderKind::force_commit);
    }
};
INDOUBT_TEST(OrdersTest);
#include "orders_test.moc"
