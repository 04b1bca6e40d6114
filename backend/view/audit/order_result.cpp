// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/audit/order_result.h"

#include <algorithm>
#include <iterator>

#include "base/text.h"
#include "events/order.h"
#include "view/filter/order_filter.h"
#include "view/fold/force_request.h"

namespace indoubt::view {

namespace {

using events::OrderKind;

// The results of an operator action, for base::term().
using Became = std::string_view;
namespace became {
constexpr Became done = translatable("done"), refused = translatable("refused"), awaited = translatable("waits for a second person"),
                 approved = translatable("approved"), declined = translatable("declined"), withdrawn = translatable("withdrawn"),
                 invalidated = translatable("lapsed"), no_effect = translatable("without effect"),
                 pending = translatable("not settled yet"), paid = translatable("paid"), not_paid = translatable("not paid"),
                 not_known = translatable("not known");
}  // namespace became

// Whether what was to be forced there was; empty: anywhere.
bool was_forced(const Transaction& payment, OrderKind kind, base::NodeId node) {
    const auto wanted = kind == OrderKind::force_commit ? Heuristic::commit : Heuristic::rollback;
    return std::ranges::any_of(payment.branches,
                               [&](const Branch& branch) { return (node.empty() || branch.node == node) && branch.heuristic == wanted; });
}

using Requests = std::vector<ForceRequest>;

// The request for which `is_it` says so, and the one that took its place; null: there is none, or nobody knows of it.
struct Found {
    const ForceRequest *request = nullptr, *next = nullptr;
};
template <class IsIt>
Found find(const Requests& requests, const IsIt& is_it) {
    const auto one = std::ranges::find_if(requests, is_it);
    if (one == requests.end()) return {};
    return {&*one, one + 1 == requests.end() ? nullptr : &*(one + 1)};
}

// The later request rests on what had been forced by then.
bool was_forced_before(const ForceRequest& request, const ForceRequest& next) {
    using Kind = events::EvidenceFact::Kind;
    const Kind forced = request.commit ? Kind::forced_commit : Kind::forced_rollback;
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

Became asked_result(const GivenOrder& order, const Transaction& payment, const std::function<Requests()>& requests) {
    if (payment.request && payment.request->asked_hlc == order.hlc) return end_of(*payment.request, nullptr, payment);
    const Requests all = requests();
    const Found found = find(all, [&](const ForceRequest& one) { return one.asked_hlc == order.hlc; });
    return found.next ? end_of(*found.request, found.next, payment) : became::not_known;
}

// Whether what it allowed was carried out.
Became approval_result(const GivenOrder& order, const Transaction& payment, const std::function<Requests()>& requests) {
    const auto is_it = [&](const ForceRequest& one) { return one.ended_hlc == order.hlc; };
    const auto result = [&](const ForceRequest& request, const ForceRequest* next) {
        return was_carried_out(request, next, payment) ? became::done : became::no_effect;
    };
    if (payment.request && is_it(*payment.request)) return result(*payment.request, nullptr);
    const Requests all = requests();
    const Found found = find(all, is_it);
    return found.next ? result(*found.request, found.next) : became::not_known;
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

// What has become of it only its payment says.
bool needs_payment(const GivenOrder& order) {
    constexpr OrderKind reported_by_payment[] = {OrderKind::abort, OrderKind::force_commit, OrderKind::force_rollback, OrderKind::refuse,
                                                 OrderKind::approve_request};
    return order.facts.action_kind == events::ActionKind::pay || order.facts.kind == events::NoteKind::request ||
           std::ranges::any_of(reported_by_payment, [&](OrderKind kind) { return order.action == events::word(kind); });
}

// How a payment that somebody made has ended is what became of their order.
Became paid_result(const Transaction& payment) {
    if (payment.open()) return became::pending;
    return payment.state == PaymentState::committed ? became::paid : became::not_paid;
}

}  // namespace

Text result_of(const GivenOrder& order, const TransactionPtr& payment, const std::function<std::vector<events::Event>()>& events) {
    if (is_refused(order)) return base::term(became::refused);
    // Of a payment that is long over the view may know one remark: that says nothing of how it ended.
    if (!order.xid.empty() && needs_payment(order) && (!payment || !payment->payment)) return base::term(became::not_known);
    if (!payment) return order.outcome.empty() ? base::term(became::done) : order.outcome;  // what was set, or until when it is kept
    if (order.facts.action_kind == events::ActionKind::pay) return base::term(paid_result(*payment));
    const auto requests = [&] { return requests_in(events()); };
    if (order.facts.kind == events::NoteKind::request) return base::term(asked_result(order, *payment, requests));
    if (order.facts.kind == events::NoteKind::approval) return base::term(approval_result(order, *payment, requests));
    return base::term(machine_result(order, *payment));
}

}  // namespace indoubt::view
