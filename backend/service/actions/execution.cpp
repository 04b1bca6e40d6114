// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/execution.h"

#include <algorithm>
#include <future>

#include "events/notes.h"
#include "service/host/act_parts.h"
#include "view/fold/xa.h"

namespace indoubt::operators {

namespace {

// A retry may succeed if the outcome is unknown or the node could not be reached.
bool is_retryable(base::ErrorCode code) { return code == base::ErrorCode::deadline_exceeded || code == base::ErrorCode::unavailable; }

struct Sent {
    OrderStep step;
    std::future<runtime::OutAnswer> answer;
    Result<> delivery;  // an error if the step could not be sent
};

Sent send(Host& host, const events::OperatorNote& by, const view::Transaction& transaction, const OrderStep& step,
          const std::vector<events::Event>& proofs) {
    auto note = std::make_shared<events::OperatorNote>(by);
    note->action = base::term(events::word(step.kind));
    runtime::OperatorOrder order;
    order.xid = transaction.xid;
    order.kind = step.kind;
    order.note = std::move(note);
    order.proof_lsn = step.proof_lsn;
    order.proof_node = step.proof_node;
    if (step.proof_lsn > 0)
        for (const auto& event : proofs)
            if (event.kind == events::EventKind::append && event.node == step.proof_node && event.lsn == step.proof_lsn) {
                order.proof_event = event.ref();
                order.proof_hlc = event.hlc;
            }
    for (const auto& part : transaction.branches)
        if (part.enrolled) order.enrolled.push_back({part.node, part.updater, 0});
    auto first = first_answer();
    auto sent = host.order(step.node, std::move(order), std::move(first.callback));
    return {step, std::move(first.future), std::move(sent)};
}

// A forced outcome may proceed without unreachable nodes, although they may know the decision. Its record names them.
events::OperatorNote naming_unreachable(Host& host, events::OperatorNote note, const view::Transaction& transaction) {
    auto facts = host.hub().with_view([&](const view::View& view) { return view::evidence_of(transaction, view.nodes()); });
    std::erase_if(facts, [](const events::EvidenceFact& fact) { return fact.kind != events::EvidenceFact::Kind::unreachable; });
    note.evidence = events::text(facts);
    note.facts.evidence = std::move(facts);
    return note;
}

}  // namespace

ActionReply executed_reply(Action action, const std::vector<OrderStep>& done, const std::vector<NodeId>& missed) {
    ActionReply reply{done_text(action, done), missed, missed};
    for (const auto& step : done) reply.nodes.push_back(step.node);
    return reply;
}

Result<ActionReply> execute_plan(Host& host, Action action, const events::OperatorNote& note, const view::Transaction& transaction,
                                 const OrderPlan& plan) {
    if (!plan.one_branch && !plan.steps.empty()) {
        std::vector<NodeId> nodes = plan.missed;
        for (const auto& step : plan.steps) nodes.push_back(step.node);
        if (const auto checked = host.check_order(transaction.xid, plan.steps.front().kind, nodes); !checked) return checked.error();
    }
    // All steps are sent before any answer is awaited. A step that cannot be sent does not undo the others.
    std::vector<Sent> sent;
    const bool proved = std::ranges::any_of(plan.steps, [](const OrderStep& step) { return step.proof_lsn > 0; });
    if (proved) host.hub().refresh();  // events reach the history after the view, from which the plan was made
    const auto proofs = proved ? host.hub().events_of(transaction.xid) : std::vector<events::Event>();
    const events::OperatorNote logged = forces_outcome(action) ? naming_unreachable(host, note, transaction) : note;
    for (const auto& step : plan.steps) {
        events::OperatorNote of_step = logged;
        if (&step != &plan.steps.back()) of_step.facts.request.all_branches = false;  // Only one record ends a closing.
        sent.push_back(send(host, of_step, transaction, step, proofs));
    }
    std::vector<OrderStep> done;
    Text refused;
    std::optional<base::Error> worst;
    std::vector<NodeId> missed = plan.missed;
    const auto until = host.clock().now() + order_answer_most;
    for (auto& one : sent) {
        const base::Error late{
            base::ErrorCode::deadline_exceeded,
            msg("node %1 accepted the action but has not responded; check the result before retrying", one.step.node.name())};
        const auto outcome = one.delivery ? await_answer(one.answer, until - host.clock().now(), late) : Result<Text>(one.delivery.error());
        if (outcome) {
            done.push_back(one.step);
            continue;
        }
        const base::Error& error = outcome.error();
        // A coordinator that has forgotten the payment has nothing to resend. That is no failure, because it answers the branches'
        // inquiries.
        const bool forgotten = action == Action::retry && sent.size() > 1 && &one == &sent.front() &&
                               one.step.node == transaction.xid.coordinator && error.code == base::ErrorCode::failed_precondition;
        if (!forgotten) {
            missed.push_back(one.step.node);
            const Text failure = msg("%1: %2", one.step.node.name(), error.message);
            refused = refused.empty() ? failure : msg("%1; %2", refused, failure);
        }
        if (!worst || (is_retryable(error.code) && !is_retryable(worst->code))) worst = error;
    }
    if (done.empty()) return sent.size() == 1 ? *worst : base::Error{worst->code, refused};
    host.hub().refresh();
    ActionReply reply = executed_reply(action, done, missed);
    if (!refused.empty()) reply.text = msg("%1; %2", reply.text, refused);
    if (!logged.evidence.empty()) reply.text = msg("%1; the evidence was incomplete: %2", reply.text, logged.evidence);
    return reply;
}

}  // namespace indoubt::operators
