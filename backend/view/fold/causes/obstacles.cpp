// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/link_fault.h"
#include "view/fold/text_match.h"
#include "view/fold/view.h"

#include <algorithm>
#include <iterator>
#include <sstream>

namespace indoubt::view {

namespace {

// Whether this branch needs a message from the other end (`to_branch`), or the other end needs one from it. `collects`: the coordinator has
// this branch's vote and waits for others, so it will send the decision without being asked.
bool needs(const Transaction& tx, const Branch& branch, bool to_branch, bool collects) {
    if (branch.phase == BranchPhase::read_only) return false;
    if (to_branch) return branch.in_doubt() || (tx.decision == Outcome::none && branch.vote == Vote::none);
    // A COMMIT is resent until it is acknowledged. An ABORT is sent once, so a branch that missed it has to ask.
    return tx.decision != Outcome::commit && (vote_missing(tx, branch) || (branch.in_doubt() && !(collects && branch.vote_received)));
}

// PREPARE and votes matter only before the decision; COMMIT, ABORT and ACK only after it.
bool still_matters(const std::string& message, const Transaction& tx) {
    const bool before = message == "PREPARE" || message == "YES" || message == "NO" || message == "READ-ONLY";
    const bool after = message == "COMMIT" || message == "ABORT" || message == "ACK";
    return tx.decision == Outcome::none ? !after : !before;
}

// A rule that loses or delays messages more than once.
std::optional<LinkFault> lost_by(const std::string& rule) {
    auto fault = link_fault_of(rule);
    const bool loses = fault && (fault->act == LinkFault::Act::drop || fault->act == LinkFault::Act::delay) && fault->times != 1;
    return loses ? fault : std::nullopt;
}

// "not-delivered.B": B. "cut-link.T.B": T and B. An alert rule has no nodes, because it counts payments anywhere.
std::vector<NodeId> nodes_in(const View& view, std::string_view cause) {
    const auto parts = split_at(cause, '.');
    std::vector<NodeId> nodes;
    if (parts.front() == word(Cause::Kind::rule)) return nodes;
    for (std::size_t i = 1; i < parts.size(); ++i)
        for (const NodeRow& row : view.nodes())
            if (same_but_for_case(row.node.name(), parts[i])) nodes.push_back(row.node);
    return nodes;
}

// "crash before send YES at B", "drop COMMIT from T to B always", "cut T and B". An end that the rule omits matches any node, but a payment
// needs no messages between branches.
bool strikes_at(const View& view, const std::string& rule, const std::vector<NodeId>& place) {
    std::istringstream words(rule);
    std::string one, name;
    while (words >> one)
        if (one == "at" && words >> name) return place.size() == 1 && place.front() == NodeId::of(name);
    const auto fault = link_fault_of(rule);
    if (!fault || place.empty()) return false;
    if (place.size() > 1)
        return place.size() == 2 && (fault->covers(place.front(), place.back()) || fault->covers(place.back(), place.front()));
    if (std::ranges::count(fault->from, place.front()) + std::ranges::count(fault->to, place.front()) > 0) return true;
    const NodeId from = fault->from.empty() ? NodeId{} : fault->from.front(), to = fault->to.empty() ? NodeId{} : fault->to.front();
    const auto manages = [&](NodeId node) { return node.empty() || (view.shape() && view.shape()->manages(node)); };
    const auto is_end = [&](NodeId node, NodeId end, NodeId other) {
        return end == node || (end.empty() && (manages(node) || manages(other)));
    };
    return is_end(place.front(), from, to) || is_end(place.front(), to, from);
}

}  // namespace

NodeId answer_at(const Transaction& tx) {
    const bool known = tx.decision != Outcome::none && tx.decision_durable && !tx.decided_at.empty();
    return known ? tx.decided_at : tx.xid.coordinator;
}

bool vote_missing(const Transaction& tx, const Branch& branch) {
    return tx.decision == Outcome::none && (branch.vote == Vote::none || (tx.traced && !branch.vote_received));
}

bool keeps_apart(const CutLink& link, const Transaction& tx, Incarnation life) {
    if (!link.xid.empty() && link.xid != tx.xid.text()) return false;
    const NodeId answer = answer_at(tx);
    const bool collects = tx.decision == Outcome::none && life == tx.xid.incarnation;
    const auto loses = [&](NodeId from, NodeId to) {
        return (link.from == from && link.to == to) || (link.bidirectional && link.from == to && link.to == from);
    };
    return std::ranges::any_of(tx.branches, [&](const Branch& branch) {
        return (loses(answer, branch.node) && needs(tx, branch, true, collects)) ||
               (loses(branch.node, answer) && needs(tx, branch, false, collects));
    });
}

std::optional<CutLink> cut_of(const std::string& rule) {
    const auto links = links_cut_by(rule);
    return links.empty() ? std::nullopt : std::optional(links.front());
}

std::vector<CutLink> cuts_of(const std::vector<FaultFacts>& faults) {
    std::vector<CutLink> cuts;
    for (const FaultFacts& fault : faults)
        if (fault.active) std::ranges::move(links_cut_by(fault.rule), std::back_inserter(cuts));
    return cuts;
}

std::optional<FaultRow> fault_behind(const View& view, const Cause& cause) {
    using Kind = Cause::Kind;
    const bool silent = cause.kind == Kind::not_delivered || cause.kind == Kind::no_answer;
    const bool away = cause.kind == Kind::node_down || cause.kind == Kind::node_suspended;  // or it was, and is now being retried
    const bool whole = cause.kind == Kind::cut_link && cause.repaired_hlc != 0;
    if ((!silent && !away && !whole) || cause.over()) return std::nullopt;
    const auto ended = [](const Branch& branch) {
        return branch.phase != BranchPhase::none && branch.phase != BranchPhase::active && !branch.in_doubt();
    };
    const auto between = [&](const LinkFault& lost, const Transaction& tx) {
        const NodeId answer = answer_at(tx);
        return still_matters(lost.kind, tx) && (lost.xid.empty() || lost.xid == tx.xid.text()) &&
               std::ranges::any_of(tx.branches, [&](const Branch& branch) {
                   if (!silent && ended(branch)) return false;
                   const bool concerned = cause.node == answer || cause.node == branch.node || (whole && cause.peer == branch.node);
                   return concerned && (lost.covers(answer, branch.node) || lost.covers(branch.node, answer));
               });
    };
    for (FaultRow& fault : view.faults()) {
        const auto lost = fault.active ? lost_by(fault.rule) : std::nullopt;
        const auto waits = [&](const Xid& xid) {
            const TransactionPtr tx = view.find(xid);
            return tx && between(*lost, *tx);
        };
        if (lost && std::ranges::any_of(cause.payments, waits)) return std::move(fault);
    }
    return std::nullopt;
}

std::vector<FaultRow> faults_at(const View& view, std::string_view cause) {
    const auto place = nodes_in(view, cause);
    std::vector<FaultRow> faults = view.faults();
    std::erase_if(faults, [&](const FaultRow& fault) { return !fault.active || !strikes_at(view, fault.rule, place); });
    return faults;
}

}  // namespace indoubt::view
