// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/intents.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "base/limits.h"
#include "events/closing.h"
#include "events/notes.h"
#include "service/history/forgotten_branches.h"
#include "service/host/act_parts.h"
#include "service/host/barrier.h"
#include "service/host/cancellation_logs.h"
#include "service/host/operator_notes.h"
#include "view/advice/closing.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::operators {
namespace {

Result<ActionReply> take_step(Host& host, const view::Transaction& payment, const advice::WholePlan& plan,
                              const events::OperatorNote& intent) {
    events::OperatorNote note =
        events::with_facts({intent.actor, {}, intent.ticket, {}, {}},
                           {.kind = events::NoteKind::action, .comment = intent.facts.comment, .approved_by = intent.facts.approved_by});
    if (!plan.closing_steps.empty()) {
        note.facts.request = events::closing(advice::outcome_of(intent.facts.request), plan.report.forces);
        note.facts.request.all_branches = plan.ends_closing;
        OrderPlan steps{{}, {}, true};
        for (const advice::ClosingStep& step : plan.closing_steps)
            steps.steps.push_back({step.node, step.kind, step.proof_lsn, step.proof_node});
        auto reply = execute_plan(host, events::asked_for(steps.steps.front().kind), note, payment, steps);
        if (plan.ends_closing && plan.report.forces) witness_after_forgetting(host, payment.xid);
        return reply;
    }
    if (plan.safe_step) {
        const auto branch = plan.safe_step->branch.empty() ? std::nullopt : std::optional(plan.safe_step->branch);
        const auto steps = plan_order(plan.safe_step->order, branch, note.reason.english(), payment, host.nodes());
        if (!steps) return steps.error();
        return execute_plan(host, plan.safe_step->order, note, payment, *steps);
    }
    OrderPlan forced;
    for (const NodeId node : plan.to_force) forced.steps.push_back({node, intent.facts.request.kind});
    return execute_plan(host, intent.facts.request.kind, note, payment, forced);
}

// A branch refuses a decision that it has just received from the coordinator, and the view shows that only a moment later.
bool may_be_overtaken(const advice::ClosingStep& step, const base::Error& error) {
    using enum events::OrderKind;
    const bool delivers = step.kind == retry || step.kind == deliver_commit || step.kind == deliver_abort;
    return delivers && error.code == base::ErrorCode::failed_precondition;
}

}  // namespace

advice::WholePlan plan_whole(Host& host, const view::Transaction& payment, const events::ApprovalRequest& asked) {
    const view::Transaction known = with_cancellation(host, payment);
    return host.hub().with_view([&](const view::View& view) { return advice::plan_intent(view, known, asked); });
}

Result<> carry_out_intent(Host& host, const Xid& xid, const events::OperatorNote& intent, bool resumed) {
    const int rounds_max = intent.facts.request.closes ? 20 + 2 * base::limits::participants_max : 20;
    constexpr std::chrono::milliseconds pause{50};
    Result<> last = base::Ok{};
    std::vector<std::pair<std::optional<advice::Remedy>, std::vector<advice::ClosingStep>>> taken;  // each kind of step once
    for (int round = 0; round < rounds_max; ++round) {
        if (auto current = await_barrier(host); !current) return current;
        if (!host.hub().catch_up()) return base::unavailable(msg("the cluster is busy and the payment's state may be out of date"));
        const view::TransactionPtr payment = host.hub().find(xid);
        if (!payment) return last;
        const advice::WholePlan plan = plan_whole(host, *payment, intent.facts.request);
        const bool may_force = !plan.to_force.empty() && !intent.facts.request.safe_only;
        if (!plan.safe_step && !may_force && plan.closing_steps.empty()) return base::Ok{};
        const bool repeated = std::ranges::count(taken, std::pair(plan.safe_step, plan.closing_steps)) > 0;
        if (repeated && !last && !plan.closing_steps.empty() && !may_be_overtaken(plan.closing_steps.front(), last.error())) return last;
        if (resumed && (repeated || (plan.safe_step && plan.safe_step->order == Action::retry))) return last;
        if (repeated) {
            host.clock().sleep_for(pause);  // The protocol's own messages are under way.
            continue;
        }
        taken.emplace_back(plan.safe_step, plan.closing_steps);
        const auto reply = take_step(host, *payment, plan, intent);
        last = !reply ? reply.error() : reply->missed.empty() || plan.safe_step ? Result<>(base::Ok{}) : base::unavailable(reply->text);
    }
    return last;
}

std::optional<events::OperatorNote> pending_intent(const Host& host, const view::Transaction& payment) {
    if (advice::has_unfinished_intent(payment) && (payment.intent->facts.request.closes || !payment.intent->facts.request.safe_only))
        return *payment.intent;
    if (const events::Outcome result = advice::result_by_itself(payment); result != events::Outcome::none)
        return events::with_facts(daemon_note({}, {}), {.kind = events::NoteKind::intent,
                                                        .comment = msg("the forced outcome agrees with the decision"),
                                                        .request = events::closing(result, false)});
    const bool may_pay = payment.open() && payment.payment && !view::is_paid(payment);
    if (const auto batch = may_pay ? cancellation_of(host, payment.payment->idempotency_key) : nullptr)
        return events::with_facts(
            {batch->cancellation.actor, {}, batch->cancellation.ticket, {}, {}},
            {.kind = events::NoteKind::intent, .comment = batch->cancellation.reason, .request = {Action::force_rollback, {}, true, true}});
    return advice::has_unfinished_intent(payment) ? std::optional(*payment.intent) : std::nullopt;
}

bool was_closed_by_itself(const view::Branch& branch) { return branch.closed_by && branch.closed_by->actor == daemon_actor; }

Result<ActionReply> execute_action(Host& host, Action action, events::OperatorNote& note, const view::Transaction& payment,
                                   const OrderPlan& plan) {
    if (action != Action::forget) return execute_plan(host, action, note, payment, plan);
    std::vector<NodeId> branches;
    for (const OrderStep& step : plan.steps) branches.push_back(step.node);
    const auto kept = host.hub().with_view([&](const view::View& view) { return advice::kept_by_forgetting(view, payment, branches); });
    if (kept != events::Outcome::none) {
        note.facts.request = events::closing(kept, true);
        const events::OperatorNote intent =
            events::with_facts({note.actor, {}, note.ticket, {}, {}}, {.kind = events::NoteKind::intent,
                                                                       .comment = note.facts.comment,
                                                                       .request = note.facts.request,
                                                                       .approved_by = note.facts.approved_by});
        if (const auto written = write_down(host, payment.xid, &payment, intent); !written) return written.error();
    }
    auto reply = execute_plan(host, action, note, payment, plan);
    if (reply) witness_after_forgetting(host, payment.xid);
    return reply;
}

ActionReply whole_reply(Host& host, const view::Transaction& known, const events::ApprovalRequest& asked, const Result<>& steps) {
    const view::TransactionPtr current = host.hub().find(known.xid);
    view::WholeOutcome report = plan_whole(host, current && current->payment ? *current : known, asked).report;
    if (report.refusal.empty() && asked.safe_only && report.forces)
        report.refusal = msg("the safe way is no longer available, and nothing was forced");
    if (!steps && !report.way.empty()) report.way = msg("A step failed, and will be tried again: %1", steps.error().message);
    ActionReply reply;
    std::vector<Text> results;
    for (const view::BranchResult& branch : report.branches) {
        results.push_back(msg("%1: %2", branch.node.name(), branch.text));
        reply.nodes.push_back(branch.node);
        if (branch.kind != view::BranchResult::Kind::done && branch.kind != view::BranchResult::Kind::forced)
            reply.missed.push_back(branch.node);
    }
    reply.text = report.refusal.empty() ? base::join(results) : msg("stopped because %1; %2", report.refusal, base::join(results));
    reply.whole = std::make_shared<const view::WholeOutcome>(std::move(report));
    return reply;
}

}  // namespace indoubt::operators
