// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/earlier_actions.h"

#include <algorithm>

#include "events/hand_over.h"
#include "events/withdrawal.h"
#include "service/host/operator_notes.h"
#include "view/fold/damage.h"

namespace indoubt::operators {
namespace {

bool is_order(const events::Event& event, const std::string& key) {
    const auto* record = event.record();
    return event.kind == events::EventKind::append && record && record->kind == events::RecordKind::order && record->order &&
           record->order->idempotency_key == key;
}

base::Error perhaps_written(NodeId node) {
    return {base::ErrorCode::deadline_exceeded,
            "node " + node.name() + " went down while it wrote this down, and may have it; start it, then repeat this"};
}

// Records with that key, as far as they are on disk. Of a payment that began in an earlier life of its coordinator the logs may know more
// than was told here; and what a node wrote just before it went down its log may have lost. A log that cannot be asked is not taken to have
// lost anything: an order given once too seldom can be repeated. Error: nobody knows yet whether one is on disk.
Result<std::vector<events::Event>> orders_of(Host& host, const Xid& xid, const std::string& key) {
    std::vector<events::Event> found;
    if (key.empty()) return found;
    std::vector<events::Event> of_earlier_incarnations;
    const auto delivered = host.hub().events_of(xid);
    // Read the nodes after the events: an event of a life that they do not show yet counts as one that may be lost.
    const auto nodes = host.nodes();
    for (const auto& event : delivered) {
        if (!is_order(event, key)) continue;
        const auto node = std::find_if(nodes.begin(), nodes.end(), [&](const NodeFacts& one) { return one.node == event.node; });
        if (node != nodes.end() && node->incarnation > event.incarnation)
            of_earlier_incarnations.push_back(event);
        else if (node == nodes.end() || (node->incarnation == event.incarnation && event.lsn <= node->synced_lsn))
            found.push_back(event);
        else if (node->state == "down" || node->incarnation < event.incarnation)
            return perhaps_written(event.node);
        else
            return base::Error{base::ErrorCode::deadline_exceeded, not_written_yet(event.node)};
    }
    const bool young = std::any_of(nodes.begin(), nodes.end(), [&](const NodeFacts& node) {
        return node.node == xid.coordinator && node.incarnation == xid.incarnation;
    });
    const bool ask_the_logs = !of_earlier_incarnations.empty() || (!young && found.empty());
    if (!ask_the_logs) return found;
    const auto add = [&](const events::Event& event) {
        const auto same = [&](const events::Event& one) { return one.node == event.node && one.lsn == event.lsn; };
        if (std::none_of(found.begin(), found.end(), same)) found.push_back(event);
    };
    const auto past = host.past_payment(xid, true);
    for (const auto& event : past.events)
        if (is_order(event, key)) add(event);
    for (const auto& event : of_earlier_incarnations)
        if (std::find(past.missing.begin(), past.missing.end(), event.node) != past.missing.end()) add(event);
    return found;
}

bool same_words(const events::OperatorNote& a, const events::OperatorNote& b) {
    return a.actor == b.actor && a.reason == b.reason && a.ticket == b.ticket;
}

base::Error another_order(const events::OperatorNote& known) {
    return base::invalid_argument("idempotency_key: it belongs to another order for this payment, \"" + known.action + "\" by " +
                                  known.actor + "; choose a new one per intent");
}

// Of the steps that this order may have been, the one whose record says `words`.
std::optional<events::OrderKind> step_of(Action action, std::string_view words) {
    using events::OrderKind;
    for (const auto kind : {action, OrderKind::deliver_commit, OrderKind::deliver_abort})
        if (events::asked_for(kind) == action && events::word(kind) == words) return kind;
    return std::nullopt;
}

// The order comes to the disk before what it causes, and a crash may have come between the two.
bool took_effect(const OrderStep& step, const view::Transaction& transaction) {
    using events::OrderKind;
    const view::Branch* branch = transaction.branch(step.node);
    switch (step.kind) {
        case OrderKind::abort:
            return transaction.decision == events::Outcome::abort || transaction.state == view::PaymentState::aborted;
        case OrderKind::retry:
            return true;
        case OrderKind::forget:
            return branch && !view::forced_open(transaction, *branch);
        case OrderKind::refuse:
            return !transaction.open() || (branch && (branch->vote != events::Vote::none || branch->phase == view::BranchPhase::aborted));
        case OrderKind::force_commit:
        case OrderKind::force_rollback:
            return !branch || branch->phase != view::BranchPhase::prepared;
        case OrderKind::deliver_commit:
        case OrderKind::deliver_abort:
            return !branch || branch->phase != view::BranchPhase::prepared;
        case OrderKind::compensate:
            return !branch || !view::damage_open(transaction, *branch);
        case OrderKind::deliver:
        case OrderKind::note:
        case OrderKind::claim:
        case OrderKind::unmask:
        case OrderKind::release_claim:
        case OrderKind::approve_request:
        case OrderKind::decline_request:
            break;  // no step of a plan
    }
    return false;
}

}  // namespace

Result<std::optional<Answered>> answered_before(Host& host, const events::OperatorNote& note, Action action, std::optional<NodeId> branch,
                                                const view::Transaction& transaction) {
    Answered answer;
    std::int64_t ordered_hlc = 0;
    const auto orders = orders_of(host, transaction.xid, note.idempotency_key);
    if (!orders) return orders.error();
    const auto reached = [&](NodeId node) {
        return std::any_of(answer.done.begin(), answer.done.end(), [node](const OrderStep& step) { return step.node == node; });
    };
    for (const auto& event : *orders) {
        const events::OperatorNote& known = *event.record()->order;
        const auto kind = step_of(action, known.action);
        const bool same =
            kind && same_words(known, note) && (!branch || event.node == *branch || event.node == transaction.xid.coordinator);
        if (!same) return another_order(known);
        const OrderStep step{event.node, *kind};
        if (!took_effect(step, transaction) || reached(event.node)) continue;
        answer.done.push_back(step);
        ordered_hlc = std::max(ordered_hlc, event.hlc);
    }
    if (answer.done.empty()) return std::optional<Answered>();
    // As it was told: the coordinator, then the branches as they stand.
    const auto place = [&](const OrderStep& step) {
        const auto found = std::find_if(transaction.branches.begin(), transaction.branches.end(),
                                        [&](const view::Branch& part) { return part.node == step.node; });
        return found == transaction.branches.end() ? -1 : found - transaction.branches.begin();
    };
    std::sort(answer.done.begin(), answer.done.end(), [&](const OrderStep& a, const OrderStep& b) { return place(a) < place(b); });
    const auto was_in_doubt = [&](const view::Branch& part) {
        return part.heuristic == events::Heuristic::none && part.prepared_hlc != 0 && part.prepared_hlc < ordered_hlc &&
               (part.decided_hlc == 0 || part.decided_hlc > ordered_hlc);
    };
    if (!branch && (action == Action::deliver || action == Action::retry))
        for (const auto& part : transaction.branches)
            if (was_in_doubt(part) && !reached(part.node)) answer.missed.push_back(part.node);
    return std::optional(std::move(answer));
}

Result<bool> asked_before(Host& host, const events::OperatorNote& note, const events::Asked& asked, const Xid& xid) {
    const auto orders = orders_of(host, xid, note.idempotency_key);
    if (!orders) return orders.error();
    for (const auto& event : *orders) {
        const events::OperatorNote& known = *event.record()->order;
        const auto before = events::asked_of(known.action);
        if (!before) continue;  // it needed nobody then
        if (*before == asked && same_words(known, note)) return true;
        return another_order(known);
    }
    return false;
}

Result<std::optional<NodeId>> written_before(Host& host, const events::OperatorNote& note, const Xid& xid) {
    const auto orders = orders_of(host, xid, note.idempotency_key);
    if (!orders) return orders.error();
    for (const auto& event : *orders) {
        events::OperatorNote known = events::as_given(*event.record()->order);
        if (known.action == events::withdraws_request)
            known.action = events::word(events::OrderKind::decline_request);  // as it was ordered
        if (known.reason != note.reason) known.reason = events::take_over_of(known.reason).why;
        if (known.action != note.action || !same_words(known, note) || known.look_again_ns != note.look_again_ns)
            return another_order(known);
        return std::optional(event.node);
    }
    return std::optional<NodeId>();
}

}  // namespace indoubt::operators
