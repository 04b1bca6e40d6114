// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/force_request.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <optional>
#include <utility>

#include "view/fold/view.h"

namespace indoubt::view {

namespace {

constexpr std::string_view between_facts = ", ", after_start = " down after start ", suspended = " suspended";
// What has changed is said as it happened, for a request stays lapsed whatever the node does next. Once that was said as if it lasted.
constexpr std::pair<std::string_view, std::string_view> reach_changes[] = {
    {" is up again", " came back"}, {" is down", " went down"}, {" is suspended", " was suspended"}};

std::string branch_fact(const Branch& branch) {
    const std::string name = branch.node.name() + " ";
    if (branch.heuristic != Heuristic::none && branch.phase == BranchPhase::forgotten) return name + "forgotten";
    if (branch.heuristic != Heuristic::none) return name + (branch.heuristic == Heuristic::commit ? "forced COMMIT" : "forced ROLLBACK");
    // What a branch does before its vote leaves no record, and neither does READ-ONLY.
    const bool on_disk = branch.phase != BranchPhase::none && branch.phase != BranchPhase::active && branch.phase != BranchPhase::read_only;
    return on_disk ? name + std::string(branch.state()) : std::string();
}

// The decision first, for it says most.
std::vector<std::string> payment_facts(const Transaction& tx) {
    std::vector<std::string> facts;
    if (tx.decision_durable && tx.decision != Outcome::none) facts.push_back(std::string(events::word(tx.decision)) + " decided");
    if (tx.pre_committed) facts.push_back(tx.xid.coordinator.name() + " pre-committed");
    for (const Branch& branch : tx.branches)
        if (std::string fact = branch_fact(branch); !fact.empty()) facts.push_back(std::move(fact));
    for (const Accepted& one : tx.accepted) {
        if (one.value.node.empty()) continue;  // its own stand, which it has told above
        std::string fact = one.by.name() + " has " + std::string(events::word(one.value.vote)) + " of " + one.value.node.name();
        if (std::find(facts.begin(), facts.end(), fact) == facts.end()) facts.push_back(std::move(fact));  // in a later ballot
    }
    return facts;
}

// Who could answer, and does not. A node that is down comes back with its next start, and its log tells of each.
std::vector<std::string> reach_facts(const Transaction& tx, const std::vector<NodeRow>& nodes) {
    std::vector<std::string> facts;
    for (const NodeRow& row : nodes) {
        if (!row.coordinator && row.node != tx.xid.coordinator && !tx.branch(row.node)) continue;
        if (row.state == NodeState::down) facts.push_back(row.node.name() + std::string(after_start) + std::to_string(row.incarnation));
        if (row.state == NodeState::suspended) facts.push_back(row.node.name() + std::string(suspended));
    }
    return facts;
}

const NodeRow* row_of(const std::vector<NodeRow>& nodes, std::string_view name) {
    const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const NodeRow& row) { return row.node.name() == name; });
    return found == nodes.end() ? nullptr : &*found;
}

// Of a fact about who was out of reach: whether that has changed. Nothing: the fact is another one.
std::optional<bool> back_again(std::string_view fact, const std::vector<NodeRow>& nodes) {
    if (fact.ends_with(suspended)) {
        const NodeRow* row = row_of(nodes, fact.substr(0, fact.size() - suspended.size()));
        return row && row->state == NodeState::up;
    }
    const auto at = fact.find(after_start);
    if (at == fact.npos) return std::nullopt;
    const std::string_view number = fact.substr(at + after_start.size());
    Incarnation start = 0;
    std::from_chars(number.data(), number.data() + number.size(), start);
    const NodeRow* row = row_of(nodes, fact.substr(0, at));
    return row && row->incarnation > start;
}

std::string came_back(const std::string& fact) {
    const std::string name = fact.substr(0, fact.find(' '));
    return name + " came back";
}

// Of a fact about who is out of reach.
std::string has_gone(const std::string& fact) {
    const std::string name = fact.substr(0, fact.find(' '));
    if (fact.ends_with(suspended)) return name + " was suspended";
    return name + " went down";
}

std::string as_it_happened(const std::string& changed) {
    for (const auto& [lasting, happened] : reach_changes)
        if (changed.ends_with(lasting)) return changed.substr(0, changed.size() - lasting.size()) + std::string(happened);
    return changed;
}

// Of what changed_since() says: who could be asked is up one moment and away the next, and no record tells. All else stays as it is.
bool is_about_reach(std::string_view changed) {
    return std::any_of(std::begin(reach_changes), std::end(reach_changes),
                       [&](const auto& one) { return changed.ends_with(one.first) || changed.ends_with(one.second); });
}

std::vector<std::string> facts_in(std::string_view evidence) {
    std::vector<std::string> facts;
    while (!evidence.empty()) {
        const auto end = std::min(evidence.find(between_facts), evidence.size());
        facts.emplace_back(evidence.substr(0, end));
        evidence.remove_prefix(std::min(end + between_facts.size(), evidence.size()));
    }
    return facts;
}

}  // namespace

std::string evidence_of(const Transaction& tx, const std::vector<NodeRow>& nodes) {
    std::string text;
    for (const auto& facts : {payment_facts(tx), reach_facts(tx, nodes)})
        for (const std::string& fact : facts) text += (text.empty() ? "" : std::string(between_facts)) + fact;
    return text;
}

std::string changed_since(std::string_view then, const Transaction& tx, const std::vector<NodeRow>& nodes) {
    const auto before = facts_in(then), now = payment_facts(tx);
    const auto in = [](const std::vector<std::string>& facts, const std::string& fact) {
        return std::find(facts.begin(), facts.end(), fact) != facts.end();
    };
    for (const std::string& fact : now)
        if (!in(before, fact)) return fact;
    for (const std::string& fact : before) {
        const auto back = back_again(fact, nodes);
        if (back && *back) return came_back(fact);
        if (!back && !in(now, fact)) return "no longer " + fact;  // a record that a crash took
    }
    // Whoever could be asked then, and cannot now, may come back and know.
    for (const std::string& fact : reach_facts(tx, nodes))
        if (!in(before, fact)) return has_gone(fact);
    return {};
}

bool take_request(Transaction& tx, const events::OperatorNote& order, std::int64_t hlc) {
    const events::NoteFacts& facts = order.facts;
    if (facts.kind == events::NoteKind::request) {
        auto request = std::make_shared<ForceRequest>();
        request->commit = facts.request.kind == events::OrderKind::force_commit;
        request->branch = facts.request.branch;
        request->asked_by = order.actor;
        request->reason = order.reason;
        request->ticket = order.ticket;
        request->owner = order.owner;
        request->asked_hlc = hlc;
        request->evidence = order.evidence;
        tx.request = std::move(request);
        return true;
    }
    if (facts.kind == events::NoteKind::expiry) {
        if (!tx.request || tx.request->end != ForceRequest::End::none || tx.request->asked_hlc != facts.expiry.asked_hlc) return true;
        auto invalidated = std::make_shared<ForceRequest>(*tx.request);
        if (invalidated->changed.empty()) invalidated->changed_hlc = hlc;
        invalidated->changed = as_it_happened(facts.expiry.changed);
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
    tx.request = std::move(ended);
    return true;
}

void judge_request(Transaction& tx, const std::vector<NodeRow>& nodes, std::int64_t hlc) {
    if (!tx.request || tx.request->end != ForceRequest::End::none || tx.request->ended_hlc != 0) return;
    // Whoever asked has been told that the request is off. So it stays off, also when all nodes answer again. News of an earlier moment
    // than the request itself may arrive late, and takes nothing back.
    if (is_about_reach(tx.request->changed) && hlc > tx.request->asked_hlc) return;
    std::string changed = changed_since(tx.request->evidence, tx, nodes);
    if (changed == tx.request->changed) return;
    auto judged = std::make_shared<ForceRequest>(*tx.request);
    if (changed.empty() || judged->changed.empty()) judged->changed_hlc = changed.empty() ? 0 : hlc;
    judged->changed = std::move(changed);
    tx.request = std::move(judged);
}

}  // namespace indoubt::view
