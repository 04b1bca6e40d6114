// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/audit/order_result.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/text.h"
#include "events/order.h"
#include "view/filter/order_filter.h"
#include "view/fold/outcomes/force_request.h"

namespace indoubt::view {

namespace {

using events::OrderKind;

// The results of an operator action, as the API, JSON and CSV carry them. Those with a label are never shown.
using Became = std::string_view;
namespace became {
constexpr Became done = translatable("done"), refused = "refused", awaited = "waits for a second person",
                 approved = translatable("approved"), declined = translatable("declined"), withdrawn = translatable("withdrawn"),
                 invalidated = "lapsed", no_effect = "without effect", pending = "not settled yet", paid = "paid", not_paid = "not paid",
                 not_known = "not known";
}  // namespace became

Text result_label(const Text& result) {
    constexpr std::pair<Became, std::string_view> labels[] = {
        {became::refused, translatable("rejected")},    {became::awaited, translatable("awaiting approval")},
        {became::invalidated, translatable("expired")}, {became::no_effect, translatable("no effect")},
        {became::pending, translatable("in progress")}, {became::paid, translatable("committed")},
        {became::not_paid, translatable("aborted")},    {became::not_known, translatable("unknown")}};
    for (const auto& [value, label] : labels)
        if (result == value) return base::term(label);
    return result;
}

Text payment_result(Outcome outcome) {
    return base::term(outcome == Outcome::none ? became::pending : outcome == Outcome::commit ? became::paid : became::not_paid);
}

// Whether the requested outcome was forced at that node; an empty node means any.
bool was_forced(const Transaction& payment, OrderKind kind, base::NodeId node) {
    const auto wanted = kind == OrderKind::force_commit ? Heuristic::commit : Heuristic::rollback;
    return std::ranges::any_of(payment.branches, [&](const Branch& branch) {
        const bool is_done = kind == OrderKind::forget ? branch.phase == BranchPhase::forgotten : branch.heuristic == wanted;
        return (node.empty() || branch.node == node) && is_done;
    });
}

// The evidence of the later request includes what had been forced by then.
bool was_forced_before(const ForceRequest& request, const ForceRequest& next) {
    using Kind = events::EvidenceFact::Kind;
    const Kind forced = request.kind() == OrderKind::forget ? Kind::forgotten
                        : request.commit                    ? Kind::forced_commit
                                                            : Kind::forced_rollback;
    return std::ranges::any_of(next.facts.evidence, [&](const events::EvidenceFact& fact) {
        return (request.branch.empty() || fact.node == request.branch) && (fact.kind == forced || fact.kind == Kind::forgotten);
    });
}

bool was_carried_out(const ForceRequest& request, const ForceRequest* next, const Transaction& payment) {
    return request.end == ForceRequest::End::approved &&
           (next ? was_forced_before(request, *next) : was_forced(payment, request.kind(), request.branch));
}

Became end_of(const ForceRequest& request, const ForceRequest* next, const Transaction& payment) {
    if (request.stands() && !next) return became::awaited;
    if (request.end == ForceRequest::End::none) return became::invalidated;
    if (request.end == ForceRequest::End::declined) return is_withdrawn(request) ? became::withdrawn : became::declined;
    return was_carried_out(request, next, payment) ? became::approved : became::no_effect;
}

// The result of a request, or of its approval, which depends on whether the outcome was then forced.
Became request_result(const GivenOrder& order, const Transaction& payment, const std::function<std::vector<events::Event>()>& events) {
    const bool asks = order.facts.kind == events::NoteKind::request;
    const auto is_it = [&](const ForceRequest& one) { return (asks ? one.asked_hlc : one.ended_hlc) == order.hlc; };
    const auto result = [&](const ForceRequest& request, const ForceRequest* next) {
        if (asks) return end_of(request, next, payment);
        return was_carried_out(request, next, payment) ? became::done : became::no_effect;
    };
    if (payment.request && is_it(*payment.request)) return result(*payment.request, nullptr);
    const auto all = requests_in(events());
    const auto found = std::ranges::find_if(all, is_it);
    return all.end() - found > 1 ? result(*found, &found[1]) : became::not_known;
}

// An action for a node, which may already have reached another outcome.
Became machine_result(const GivenOrder& order, const Transaction& payment) {
    if (order.action == events::word(OrderKind::abort))
        return payment.decision == Outcome::none ? became::pending : payment.decision == Outcome::abort ? became::done : became::no_effect;
    for (const auto kind : {OrderKind::force_commit, OrderKind::force_rollback})
        if (order.action == events::word(kind)) return was_forced(payment, kind, order.node) ? became::done : became::no_effect;
    if (order.action == events::word(OrderKind::refuse)) {
        const Branch* branch = payment.branch(order.node);
        return !branch || branch->vote == Vote::no ? became::done : became::no_effect;
    }
    return became::done;
}

// Whether only the payment shows the result of the action.
bool needs_payment(const GivenOrder& order) {
    constexpr OrderKind reported_by_payment[] = {OrderKind::abort, OrderKind::force_commit, OrderKind::force_rollback, OrderKind::refuse,
                                                 OrderKind::approve_request};
    return order.facts.action_kind == events::ActionKind::pay || order.facts.kind == events::NoteKind::request ||
           std::ranges::any_of(reported_by_payment, [&](OrderKind kind) { return order.action == events::word(kind); });
}

}  // namespace

Text submission_result(events::Outcome outcome) { return result_label(payment_result(outcome)); }

Text as_status(const Text& result) { return result == "committed" ? msg("paid") : result == "aborted" ? msg("failed") : result; }

Text shown_result(const GivenOrder& order) {
    if (order.action == "withdraw parked") return msg("cancelled");
    return order.result.empty() ? order.outcome : result_label(order.result);
}

Text result_of(const GivenOrder& order, const TransactionPtr& payment, const std::function<std::vector<events::Event>()>& events) {
    if (is_refused(order)) return base::term(became::refused);
    // For a payment that ended long ago, the view may know only a remark, which does not show the outcome.
    if (!order.xid.empty() && needs_payment(order) && (!payment || !payment->payment)) return base::term(became::not_known);
    if (!payment) return order.outcome.empty() ? base::term(became::done) : order.outcome;  // what was set, or until when it is kept
    if (order.facts.action_kind == events::ActionKind::pay)
        return payment_result(payment->open()                             ? Outcome::none
                              : payment->state == PaymentState::committed ? Outcome::commit
                                                                          : Outcome::abort);
    if (order.facts.kind == events::NoteKind::request || order.facts.kind == events::NoteKind::approval)
        return base::term(request_result(order, *payment, events));
    return base::term(machine_result(order, *payment));
}

}  // namespace indoubt::view
