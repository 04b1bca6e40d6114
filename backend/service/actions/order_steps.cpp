// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/order_steps.h"

#include <algorithm>
#include <chrono>

#include "service/convert/convert.h"
#include "service/history/past.h"
#include "service/host/act_parts.h"
#include "service/host/coverage.h"

namespace indoubt::operators {

namespace {

// What keeps an order from being final: nobody knows whether it was carried out, or its node could not be reached.
bool may_be_repeated(base::ErrorCode code) { return code == base::ErrorCode::deadline_exceeded || code == base::ErrorCode::unavailable; }

struct Sent {
    OrderStep step;
    std::future<runtime::OutAnswer> answer;
    std::optional<base::Error> error;  // it did not leave
};

Sent send(Host& host, const events::OperatorNote& by, const view::Transaction& transaction, const OrderStep& step,
          const std::vector<events::Event>& proofs) {
    auto note = std::make_shared<events::OperatorNote>(by);
    note->action = events::word(step.kind);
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
    return {step, std::move(first.future), sent ? std::nullopt : std::optional(sent.error())};
}

std::optional<base::Error> outcome_of(Sent& sent, std::chrono::steady_clock::time_point until) {
    if (sent.error) return sent.error;
    if (sent.answer.wait_until(until) != std::future_status::ready)
        return base::Error{base::ErrorCode::deadline_exceeded,
                           "node " + sent.step.node.name() + " took the order and has not answered; look again before repeating it"};
    const auto answer = sent.answer.get();
    if (answer.code == base::ErrorCode::ok) return std::nullopt;
    return base::Error{answer.code, answer.text};
}

}  // namespace

// Also one that was over before the last start, which only the logs know: it can be noted on, and whoever orders is told how it ended.
Result<view::TransactionPtr> known_payment(const ActionContext& action_context, const Xid& xid) {
    Host& host = action_context.host;
    host.hub().catch_up();
    if (auto known = host.hub().with_view([&](const view::View& view) { return view.find(xid); }))
        return action_context.payments.as_written(host, std::move(known));
    auto past = past_transaction(host, xid);
    if (past.transaction) return action_context.payments.as_written(host, std::move(past.transaction));
    return past.complete ? base::not_found("no payment " + xid.short_text() + " is known here") : not_all_asked(host);
}

grpc::Status tell(Host& host, Action action, const std::vector<OrderStep>& done, const std::string& refused,
                  const std::vector<NodeId>& missed, v1::OrderReply& reply) {
    reply.set_text(done_text(action, done) + refused);
    std::vector<NodeId> concerned = missed;
    for (const auto node : missed) reply.add_missed(node.name());
    for (const auto& step : done) concerned.push_back(step.node);
    cover(host, concerned, *reply.mutable_coverage());
    return grpc::Status::OK;
}

grpc::Status carry_out(Host& host, Action action, const events::OperatorNote& note, const view::Transaction& transaction,
                       const OrderPlan& plan, v1::OrderReply& reply) {
    if (!plan.one_branch && !plan.steps.empty()) {
        std::vector<NodeId> nodes = plan.missed;
        for (const auto& step : plan.steps) nodes.push_back(step.node);
        if (const auto checked = host.check_order(transaction.xid, plan.steps.front().kind, nodes); !checked)
            return to_status(checked.error());
    }
    // All leave before any is waited for. What cannot leave does not take back what has left.
    std::vector<Sent> sent;
    const bool proved = std::any_of(plan.steps.begin(), plan.steps.end(), [](const OrderStep& step) { return step.proof_lsn > 0; });
    if (proved) (void)host.hub().catch_up();  // events reach the history after the view, from which the plan was made
    const auto proofs = proved ? host.hub().events_of(transaction.xid) : std::vector<events::Event>();
    for (const auto& step : plan.steps) sent.push_back(send(host, note, transaction, step, proofs));
    std::vector<OrderStep> done;
    std::string refused;
    std::optional<base::Error> worst;
    std::vector<NodeId> missed = plan.missed;
    const auto until = std::chrono::steady_clock::now() + order_answer_most;
    for (auto& one : sent) {
        const auto error = outcome_of(one, until);
        if (!error) {
            done.push_back(one.step);
            continue;
        }
        // A coordinator that keeps nothing of it any more has nothing to send again: whoever waits asks it, and is answered.
        const bool forgotten = action == Action::retry && sent.size() > 1 && &one == &sent.front() &&
                               one.step.node == transaction.xid.coordinator && error->code == base::ErrorCode::failed_precondition;
        if (!forgotten) {
            missed.push_back(one.step.node);
            refused += "; " + one.step.node.name() + ": " + error->message;
        }
        if (!worst || (may_be_repeated(error->code) && !may_be_repeated(worst->code))) worst = error;
    }
    if (done.empty()) return to_status(sent.size() == 1 ? *worst : base::Error{worst->code, refused.substr(2)});
    host.hub().catch_up();
    return tell(host, action, done, refused, missed, reply);
}

}  // namespace indoubt::operators
