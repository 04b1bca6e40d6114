// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/link_fault.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/rejections.h"
#include "view/fold/text_match.h"
#include "view/fold/view.h"

#include <algorithm>
#include <iterator>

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
    if (const auto fault = node_fault_of(rule)) return place == std::vector{fault->at};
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

// A payment waits for up to four syncs at a node: for its vote and its outcome, and for the ones that were under way.
bool explains_delay(std::int64_t sync_ns, const Cause& cause) { return sync_ns >= (cause.payments.empty() ? slow_ns / 4 : slow_ns); }

bool is_delay(const Cause& cause) { return root(cause.kind) == Cause::Kind::no_answer || cause.kind == Cause::Kind::not_known; }

bool is_behind(const NodeFault& fault, const Cause& cause) {
    if (fault.act == NodeFault::Act::slow_disk)
        return is_delay(cause) && (fault.at == cause.node || cause.kind == Cause::Kind::not_known) &&
               explains_delay(fault.delay_ms * 1'000'000, cause);
    return !fault.once && fault.at == cause.node && cause.kind == Cause::Kind::node_down;
}

// The fault drops or delays a message that a payment of the cause still needs.
bool keeps_waiting(const View& view, const LinkFault& lost, const Cause& cause) {
    const bool link = cause.kind == Cause::Kind::cut_link;
    const auto ended = [](const Branch& branch) {
        return branch.phase != BranchPhase::none && branch.phase != BranchPhase::active && !branch.in_doubt();
    };
    return std::ranges::any_of(cause.payments, [&](const Xid& xid) {
        const TransactionPtr tx = view.find(xid);
        if (!tx || !still_matters(lost.kind, *tx) || (!lost.xid.empty() && lost.xid != xid.text())) return false;
        const NodeId answer = answer_at(*tx);
        const auto crosses = [&](NodeId node) { return node != answer && (lost.covers(answer, node) || lost.covers(node, answer)); };
        if (cause.node == answer && !tx->decision_durable && std::ranges::any_of(replicas_of(view.shape(), tx.get()), crosses)) return true;
        return std::ranges::any_of(tx->branches, [&](const Branch& branch) {
            const bool concerned = cause.node == answer || cause.node == branch.node || (link && cause.peer == branch.node);
            return (is_delay(cause) || !ended(branch)) && concerned && crosses(branch.node);
        });
    });
}

bool is_behind(const View& view, const std::string& rule, const Cause& cause) {
    if (const auto fault = node_fault_of(rule)) return is_behind(*fault, cause);
    const auto fault = link_fault_of(rule);
    if (!fault) return false;
    if (cause.kind == Cause::Kind::held_message)
        return fault->act == LinkFault::Act::hold && (fault->to.empty() || fault->to.front() == cause.node);
    if (cause.kind == Cause::Kind::cut_link && cause.repaired_hlc == 0)
        return fault->act == LinkFault::Act::cut && fault->covers(cause.node, cause.peer);
    // Payments that time out before they are stuck have no cause of their own.
    if (cause.rule.starts_with("failing-commits."))
        return cause.filter == timed_out_filter && fault->times == 0 && fault->act != LinkFault::Act::duplicate && view.shape() &&
               strikes_at(view, rule, {view.shape()->coordinator}) &&
               (fault->act != LinkFault::Act::delay || fault->delay_ms * 1'000'000 >= slow_ns);
    if (!lost_by(rule)) return false;
    if (is_delay(cause) && cause.payments.empty()) return !is_etcd(cause.node) && strikes_at(view, rule, {cause.node});
    const bool away =
        cause.kind == Cause::Kind::node_down || cause.kind == Cause::Kind::node_suspended;  // or it was, and is now being retried
    return (is_delay(cause) || away || cause.kind == Cause::Kind::cut_link) && keeps_waiting(view, *fault, cause);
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

std::vector<FaultRow> faults_behind(const View& view, const Cause& cause) {
    if (cause.over() && (cause.in_time || !is_delay(cause))) return {};  // Otherwise it may only lack payments to delay.
    std::vector<FaultRow> faults = view.faults();
    std::erase_if(faults, [&](const FaultRow& fault) { return !fault.active || !is_behind(view, fault.rule, cause); });
    return faults;
}

DiskProblem disk_problem(const View& view, const Cause& cause) {
    DiskProblem disk;
    if (cause.repaired_hlc != 0) return disk;
    if (const NodeRow* row = view.node(cause.node); row && is_delay(cause) && explains_delay(row->sync_ns(), cause))
        disk.sync_ns = row->sync_ns();
    // A measurement needs several syncs, which a very slow disk has not completed yet.
    for (const FaultRow& row : view.faults()) {
        const auto fault = row.active ? node_fault_of(row.rule) : std::nullopt;
        if (!fault || !is_behind(*fault, cause)) continue;
        disk.full = disk.full || fault->act == NodeFault::Act::full_disk;
        disk.sync_ns = std::max(disk.sync_ns, fault->delay_ms * 1'000'000);
    }
    return disk;
}

std::vector<FaultRow> faults_at(const View& view, std::string_view cause) {
    const auto place = nodes_in(view, cause);
    std::vector<FaultRow> faults = view.faults();
    std::erase_if(faults, [&](const FaultRow& fault) { return !fault.active || !strikes_at(view, fault.rule, place); });
    return faults;
}

}  // namespace indoubt::view
