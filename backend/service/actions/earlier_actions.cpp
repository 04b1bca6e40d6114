// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/earlier_actions.h"

#include <algorithm>
#include <functional>

#include "base/reason_code.h"
#include "base/text.h"
#include "events/notes.h"
#include "service/host/operator_notes.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::operators {
namespace {

bool is_order(const events::Event& event, const std::string& key) {
    const auto* record = event.record();
    return event.kind == events::EventKind::append && record && record->kind == events::RecordKind::order && record->order &&
           record->order->idempotency_key == key;
}

base::Error perhaps_written(NodeId node) {
    return {
        base::ErrorCode::deadline_exceeded,
        msg("node %1 went down while logging this action, which may or may not be recorded; start the node, then try again", node.name())};
}

// The durable records with this key. The logs are searched if the payment predates the coordinator's incarnation, since they may hold more
// than the hub, and if a record comes from an earlier incarnation, since a crash may have lost it. A record counts as durable while its log
// cannot be read: an action that was skipped can be requested again, but one that ran twice cannot be undone.
Result<std::vector<events::Event>> records_with_key(Host& host, const Xid& xid, const std::string& key) {
    std::vector<events::Event> found;
    if (key.empty()) return found;
    std::vector<events::Event> of_earlier_incarnations;
    const auto delivered = host.hub().events_of(xid);
    // Read the nodes after the events, so that an event from an incarnation that they do not show yet counts as possibly lost.
    const auto nodes = host.nodes();
    for (const auto& event : delivered) {
        if (!is_order(event, key)) continue;
        const auto node = std::ranges::find(nodes, event.node, &NodeFacts::node);
        if (node != nodes.end() && node->incarnation > event.incarnation)
            of_earlier_incarnations.push_back(event);
        else if (node == nodes.end() || (node->incarnation == event.incarnation && event.lsn <= node->synced_lsn))
            found.push_back(event);
        else if (node->state == "unreachable")
            return base::Error{
                base::ErrorCode::deadline_exceeded,
                msg("node %1 is unreachable and may have logged this action; try again when it is reachable", event.node.name())};
        else if (node->state == "down" || node->incarnation < event.incarnation)
            return perhaps_written(event.node);
        else
            return not_written_yet(event.node);
    }
    const bool young = std::ranges::any_of(
        nodes, [&](const NodeFacts& node) { return node.node == xid.coordinator && node.incarnation == xid.incarnation; });
    const bool ask_the_logs = !of_earlier_incarnations.empty() || (!young && found.empty());
    if (!ask_the_logs) return found;
    const auto add = [&](const events::Event& event) {
        const auto same = [&](const events::Event& one) { return one.node == event.node && one.lsn == event.lsn; };
        if (std::ranges::none_of(found, same)) found.push_back(event);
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
    return base::invalid_argument(
        msg("idempotency_key: already used for another action on this payment, \"%1\" by %2; use a new key for each action", known.action,
            known.actor),
        base::ReasonCode::key_reused);
}

// The kind of step of `action` that is logged as `words`.
std::optional<events::OrderKind> step_of(Action action, std::string_view words) {
    for (const auto kind : {action, Action::deliver_commit, Action::deliver_abort})
        if (events::asked_for(kind) == action && events::word(kind) == words) return kind;
    return std::nullopt;
}

// A step is logged before its effect, and the node may have crashed between the two.
bool took_effect(const OrderStep& step, const view::Transaction& transaction) {
    const view::Branch* branch = transaction.branch(step.node);
    switch (step.kind) {
        case Action::abort:
            return transaction.decision == events::Outcome::abort || transaction.state == view::PaymentState::aborted;
        case Action::retry:
            return true;
        case Action::forget:
            return branch && !view::forced_open(transaction, *branch);
        case Action::refuse:
            return !transaction.open() || (branch && (branch->vote != events::Vote::none || branch->phase == view::BranchPhase::aborted));
        case Action::force_commit:
        case Action::force_rollback:
        case Action::deliver_commit:
        case Action::deliver_abort:
            return !branch || branch->phase != view::BranchPhase::prepared;
        case Action::compensate:
            return !branch || !view::damage_open(transaction, *branch);
        case Action::deliver:
        case Action::note:
        case Action::claim:
        case Action::unmask:
        case Action::release_claim:
        case Action::approve_request:
        case Action::decline_request:
            break;  // never a step of a plan
    }
    return false;
}

// Appends who acted first, and how much earlier, to `text`.
Text with_first(const Text& text, const ExecutedAction& first, std::int64_t received_ns) {
    constexpr std::int64_t tenth_ns = 100'000'000;
    const std::int64_t tenths = std::max(received_ns - first.received_ns, std::int64_t{0}) / tenth_ns;
    const Text time = msg("%1 s", std::to_string(tenths / 10) + "." + std::to_string(tenths % 10));
    switch (first.action) {
        case Action::abort:
            return msg("%1; %2 aborted it %3 before you", text, first.by, time);
        case Action::force_commit:
            return msg("%1; %2 forced COMMIT %3 before you", text, first.by, time);
        case Action::force_rollback:
            return msg("%1; %2 forced ROLLBACK %3 before you", text, first.by, time);
        case Action::forget:
            return msg("%1; %2 issued forget %3 before you", text, first.by, time);
        case Action::retry:
            return msg("%1; %2 retried it %3 before you", text, first.by, time);
        case Action::refuse:
            return msg("%1; %2 requested a NO vote %3 before you", text, first.by, time);
        case Action::compensate:
            return msg("%1; %2 compensated it %3 before you", text, first.by, time);
        default:
            return msg("%1; %2 delivered the decision %3 before you", text, first.by, time);
    }
}

// After `done`, nothing is left for `wanted` to do if it is the same action, or if both force an outcome.
bool preempts(Action done, Action wanted) { return done == wanted || (forces_outcome(done) && forces_outcome(wanted)); }

// Whether `first` has a step at the node of each step of the plan that `matches` it.
template <class Matches>
bool covers_plan(const ExecutedAction& first, const OrderPlan& plan, Matches matches) {
    return std::ranges::all_of(plan.steps, [&](const OrderStep& step) {
        return std::ranges::any_of(first.steps,
                                   [&](const OrderStep& one) { return one.node == step.node && matches(one.kind, step.kind); });
    });
}

}  // namespace

Result<EarlierAttempts> EarlierAttempts::find(Host& host, const Xid& xid, const events::OperatorNote& note) {
    auto records = records_with_key(host, xid, note.idempotency_key);
    if (!records) return records.error();
    return EarlierAttempts(note, std::move(records).value());
}

Result<OrderPlan> EarlierAttempts::executed(Action action, std::optional<NodeId> branch, const view::Transaction& transaction) const {
    OrderPlan answer;
    std::int64_t ordered_hlc = 0;
    const auto reached = [&](NodeId node) {
        return std::ranges::any_of(answer.steps, [node](const OrderStep& step) { return step.node == node; });
    };
    for (const auto& event : m_records) {
        const events::OperatorNote& known = *event.record()->order;
        const auto kind = step_of(action, known.action.english());
        const bool same =
            kind && same_words(known, m_note) && (!branch || event.node == *branch || event.node == transaction.xid.coordinator);
        if (!same) return another_order(known);
        const OrderStep step{event.node, *kind};
        if (!took_effect(step, transaction) || reached(event.node)) continue;
        answer.steps.push_back(step);
        ordered_hlc = std::max(ordered_hlc, event.hlc);
    }
    if (answer.steps.empty()) return answer;
    // Restore the order of the first reply: the coordinator, then the branches.
    const auto place = [&](const OrderStep& step) {
        const auto found = std::ranges::find(transaction.branches, step.node, &view::Branch::node);
        return found == transaction.branches.end() ? -1 : found - transaction.branches.begin();
    };
    std::sort(answer.steps.begin(), answer.steps.end(), [&](const OrderStep& a, const OrderStep& b) { return place(a) < place(b); });
    const auto was_in_doubt = [&](const view::Branch& part) {
        return part.heuristic == events::Heuristic::none && part.prepared_hlc != 0 && part.prepared_hlc < ordered_hlc &&
               (part.decided_hlc == 0 || part.decided_hlc > ordered_hlc);
    };
    if (!branch && (action == Action::deliver || action == Action::retry))
        for (const auto& part : transaction.branches)
            if (was_in_doubt(part) && !reached(part.node)) answer.missed.push_back(part.node);
    return answer;
}

Result<bool> EarlierAttempts::requested(const events::ApprovalRequest& asked) const {
    for (const auto& event : m_records) {
        const events::OperatorNote& known = *event.record()->order;
        if (known.facts.kind != events::NoteKind::request) continue;  // that attempt needed no approval
        if (known.facts.request == asked && same_words(known, m_note)) return true;
        return another_order(known);
    }
    return false;
}

Result<std::optional<events::ApprovalRequest>> EarlierAttempts::intended(const events::ApprovalRequest& asked) const {
    if (m_records.empty()) return std::optional<events::ApprovalRequest>();
    const events::OperatorNote& known = *m_records.front().record()->order;
    const bool same_choice = known.facts.request.kind == asked.kind && known.facts.request.closes == asked.closes;
    if (known.facts.kind != events::NoteKind::intent || !same_choice || !same_words(known, m_note)) return another_order(known);
    return std::optional(known.facts.request);
}

Result<std::optional<NodeId>> EarlierAttempts::written_at() const {
    for (const auto& event : m_records) {
        events::OperatorNote known = events::as_given(*event.record()->order);
        if (known.facts.kind == events::NoteKind::withdrawal)
            known.action = base::term(events::word(events::OrderKind::decline_request));  // as it was ordered
        if (known.facts.kind == events::NoteKind::claim) known.reason = known.facts.comment;
        if (known.action != m_note.action || !same_words(known, m_note) || known.look_again_ns != m_note.look_again_ns)
            return another_order(known);
        return std::optional(event.node);
    }
    return std::optional<NodeId>();
}

CompetingAction::CompetingAction(std::optional<ExecutedAction> last, const view::Transaction& payment, const std::string& actor,
                                 std::int64_t received_ns)
    : m_first(last && last->by != actor ? std::move(last) : std::nullopt), m_payment(payment), m_actor(actor), m_received_ns(received_ns) {}

Result<> CompetingAction::reject_duplicate(const OrderPlan& plan) const {
    constexpr std::int64_t simultaneous_ns = 2'000'000'000;
    if (!m_first || m_received_ns - m_first->ended_ns > simultaneous_ns || !covers_plan(*m_first, plan, std::equal_to<>()))
        return base::Ok{};
    return base::failed_precondition(with_first(msg("already done"), *m_first, m_received_ns));
}

base::Error CompetingAction::explain(const base::Error& error, Action action, std::optional<NodeId> branch) const {
    const auto at_branch = [&](const OrderStep& step) { return step.node == *branch; };
    return with_cause(error, m_first && preempts(m_first->action, action) && (!branch || std::ranges::any_of(m_first->steps, at_branch)));
}

base::Error CompetingAction::explain(const base::Error& error, const OrderPlan& plan) const {
    return with_cause(error, m_first && covers_plan(*m_first, plan, preempts));
}

base::Error CompetingAction::with_cause(const base::Error& error, bool preempted) const {
    constexpr std::int64_t recent_ns = 60'000'000'000;
    if (error.code != base::ErrorCode::failed_precondition) return error;
    if (preempted && m_received_ns - m_first->ended_ns < recent_ns)
        return {error.code, with_first(error.message, *m_first, m_received_ns), error.reason};
    const auto& last = m_payment.order;
    if (!last || last->actor.empty() || last->actor == m_actor) return error;
    if (last->action.empty() || last->facts.kind == events::NoteKind::remark || last->facts.kind == events::NoteKind::claim) return error;
    return {error.code, msg("%1; the last action on it was \"%2\" by %3", error.message, last->action, last->actor), error.reason};
}

}  // namespace indoubt::operators
