// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/force_request.h"

#include <algorithm>
#include <utility>

#include "events/notes.h"
#include "view/fold/text_match.h"
#include "view/fold/transaction.h"
#include "view/fold/view.h"

namespace indoubt::view {

namespace {

using events::Evidence;
using events::EvidenceFact;

// Without text: nothing of the branch is on disk.
EvidenceFact branch_fact(const Branch& branch) {
    const std::string name = branch.node.name();
    if (branch.heuristic != Heuristic::none && branch.phase == BranchPhase::forgotten)
        return {msg("%1 forgotten", name), EvidenceFact::Kind::forgotten, branch.node};
    if (branch.heuristic != Heuristic::none) {
        const bool commit = branch.heuristic == Heuristic::commit;
        return {msg("%1 forced %2", name, commit ? "COMMIT" : "ROLLBACK"),
                commit ? EvidenceFact::Kind::forced_commit : EvidenceFact::Kind::forced_rollback, branch.node};
    }
    // What a branch does before its vote leaves no record, and neither does READ-ONLY.
    const bool on_disk = branch.phase != BranchPhase::none && branch.phase != BranchPhase::active && branch.phase != BranchPhase::read_only;
    return {on_disk ? msg("%1 %2", name, base::term(branch.state())) : Text()};
}

bool includes_fact(const Evidence& evidence, const EvidenceFact& fact) {
    return std::ranges::any_of(evidence, [&](const EvidenceFact& one) { return one.text == fact.text; });
}

// The decision comes first, because it matters most.
Evidence payment_facts(const Transaction& tx) {
    Evidence facts;
    if (tx.decision_durable && tx.decision != Outcome::none) facts.push_back({msg("%1 decided", events::word(tx.decision))});
    if (tx.pre_committed) facts.push_back({msg("%1 pre-committed", tx.xid.coordinator.name())});
    for (const Branch& branch : tx.branches)
        if (EvidenceFact fact = branch_fact(branch); !fact.text.empty()) facts.push_back(std::move(fact));
    for (const Accepted& one : tx.accepted) {
        if (one.value.node.empty()) continue;  // the branch's own state, which is listed above
        EvidenceFact fact{msg("%1 has %2 of %3", one.by.name(), events::word(one.value.vote), one.value.node.name())};
        if (!includes_fact(facts, fact)) facts.push_back(std::move(fact));  // a later ballot repeats it
    }
    return facts;
}

// The nodes that could supply an answer but are unavailable. A node that is down comes back with its next incarnation.
Evidence reach_facts(const Transaction& tx, const std::vector<NodeRow>& nodes) {
    Evidence facts;
    for (const NodeRow& row : nodes) {
        if (!row.coordinator && row.node != tx.xid.coordinator && !tx.branch(row.node)) continue;
        const std::string name = row.node.name();
        if (row.state == NodeState::down)
            facts.push_back({msg("%1 down after start %2", name, row.incarnation), EvidenceFact::Kind::down, row.node, row.incarnation});
        if (row.state == NodeState::suspended) facts.push_back({msg("%1 suspended", name), EvidenceFact::Kind::suspended, row.node});
        if (row.state == NodeState::unreachable) facts.push_back({msg("%1 unreachable", name), EvidenceFact::Kind::unreachable, row.node});
    }
    return facts;
}

bool is_back(const EvidenceFact& fact, const std::vector<NodeRow>& nodes) {
    const auto row = std::ranges::find_if(nodes, [&](const NodeRow& one) { return one.node == fact.node; });
    if (row == nodes.end()) return false;
    if (fact.kind == EvidenceFact::Kind::unreachable) return row->state != NodeState::unreachable;
    return fact.kind == EvidenceFact::Kind::suspended ? row->state == NodeState::up : row->incarnation > fact.incarnation;
}

// The first difference from the evidence of a request, in words; empty: there is none.
std::pair<Text, ForceRequest::Change> changed_since(const Evidence& before, const Transaction& tx, const std::vector<NodeRow>& nodes) {
    using Change = ForceRequest::Change;
    const Evidence now = payment_facts(tx);
    for (const EvidenceFact& fact : now)
        if (!includes_fact(before, fact)) return {fact.text, Change::records};
    for (const EvidenceFact& fact : before) {
        const bool away = fact.kind == EvidenceFact::Kind::down || fact.kind == EvidenceFact::Kind::suspended ||
                          fact.kind == EvidenceFact::Kind::unreachable;
        if (away && is_back(fact, nodes)) return {msg("%1 came back", fact.node.name()), Change::reach};
        if (!away && !includes_fact(now, fact)) return {msg("no longer %1", fact.text), Change::records};  // a crash lost the record
    }
    // A node that could be asked then, and cannot now, may come back and know the outcome.
    for (const EvidenceFact& fact : reach_facts(tx, nodes)) {
        if (includes_fact(before, fact)) continue;
        if (fact.kind == EvidenceFact::Kind::suspended) return {msg("%1 was suspended", fact.node.name()), Change::reach};
        if (fact.kind == EvidenceFact::Kind::unreachable) return {msg("%1 became unreachable", fact.node.name()), Change::reach};
        return {msg("%1 went down", fact.node.name()), Change::reach};
    }
    return {};
}

}  // namespace

Evidence evidence_of(const Transaction& tx, const std::vector<NodeRow>& nodes) {
    Evidence facts = payment_facts(tx);
    for (EvidenceFact& fact : reach_facts(tx, nodes)) facts.push_back(std::move(fact));
    return facts;
}

bool take_request(Transaction& tx, const events::OperatorNote& order, std::int64_t hlc) {
    const events::NoteFacts& facts = order.facts;
    if (facts.kind == events::NoteKind::intent) {
        tx.intent = std::make_shared<const events::OperatorNote>(order);
        return true;
    }
    if (facts.kind == events::NoteKind::request) {
        auto request = std::make_shared<ForceRequest>();
        request->commit = facts.request.kind == events::OrderKind::force_commit;
        request->branch = facts.request.branch;
        request->asked_by = order.actor;
        request->reason = order.reason.english();
        request->ticket = order.ticket;
        request->owner = order.owner;
        request->asked_hlc = hlc;
        request->evidence = order.evidence;
        request->facts = facts;
        tx.request = std::move(request);
        return true;
    }
    if (facts.kind == events::NoteKind::expiry) {
        if (!tx.request || tx.request->end != ForceRequest::End::none || tx.request->asked_hlc != facts.expiry.asked_hlc) return true;
        auto invalidated = std::make_shared<ForceRequest>(*tx.request);
        if (invalidated->changed.empty()) invalidated->changed_hlc = hlc;
        invalidated->changed = facts.expiry.changed;
        invalidated->ended_hlc = hlc;
        tx.request = std::move(invalidated);
        return true;
    }
    const bool approves = facts.kind == events::NoteKind::approval;
    if (!approves && facts.kind != events::NoteKind::decline && facts.kind != events::NoteKind::withdrawal) return false;
    if (!tx.request || tx.request->end != ForceRequest::End::none) return true;
    auto ended = std::make_shared<ForceRequest>(*tx.request);
    ended->end = approves ? ForceRequest::End::approved : ForceRequest::End::declined;
    ended->ended_by = order.actor;
    ended->ended_reason = order.reason;
    ended->ended_hlc = hlc;
    // No second record is needed, so a crash cannot leave an approval without its intent.
    if (approves && ended->facts.request.all_branches)
        tx.intent = std::make_shared<const events::OperatorNote>(
            events::with_facts({ended->asked_by, {}, ended->ticket, {}, {}}, {.kind = events::NoteKind::intent,
                                                                              .comment = ended->facts.comment,
                                                                              .request = ended->facts.request,
                                                                              .approved_by = order.actor}));
    tx.request = std::move(ended);
    return true;
}

void judge_request(Transaction& tx, const std::vector<NodeRow>& nodes, std::int64_t hlc) {
    if (!tx.request || tx.request->end != ForceRequest::End::none || tx.request->ended_hlc != 0) return;
    // The requester has been notified that the request is invalid, so it stays invalid even when all nodes respond again. Events from
    // before the request may arrive late, and do not change that.
    if (tx.request->changed_in == ForceRequest::Change::reach && hlc > tx.request->asked_hlc) return;
    auto [changed, changed_in] = changed_since(tx.request->facts.evidence, tx, nodes);
    if (changed == tx.request->changed) return;
    auto judged = std::make_shared<ForceRequest>(*tx.request);
    if (changed.empty() || judged->changed.empty()) judged->changed_hlc = changed.empty() ? 0 : hlc;
    judged->changed = std::move(changed);
    judged->changed_in = changed_in;
    tx.request = std::move(judged);
}

std::vector<ForceRequest> requests_in(std::vector<events::Event> events) {
    std::erase_if(events, [](const events::Event& event) {
        const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
        return !record || record->kind != events::RecordKind::order || !record->order || events::is_refused(*record->order);
    });
    std::stable_sort(events.begin(), events.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    std::vector<ForceRequest> requests;
    Transaction alone;
    for (const auto& event : events) {
        if (!take_request(alone, *event.record()->order, event.hlc) || !alone.request) continue;
        if (requests.empty() || requests.back().asked_hlc != alone.request->asked_hlc) requests.emplace_back();
        requests.back() = *alone.request;
    }
    return requests;
}

bool is_withdrawn(const ForceRequest& request) {
    return request.end == ForceRequest::End::declined && lower(request.ended_by) == lower(request.asked_by);
}

}  // namespace indoubt::view
