// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/diagnosis.h"

#include <algorithm>

#include "engine/commit/etcd/store.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/causes.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::view {

std::optional<Reason> Diagnosis::broken_node(NodeId id) const {
    const auto& outages = m_causes.outages();
    for (std::size_t i = outages.size(); i-- > 0;)
        if (outages[i].lasts() && outages[i].of_node(id)) return Reason{outages[i].kind, id, outages[i].since_hlc, i};
    return std::nullopt;
}

static bool keeps_apart(const Outage& cut, const Transaction& tx, const NodeRow* coordinator) {
    return keeps_apart({cut.node, cut.peer, cut.bidirectional, cut.since_hlc, cut.xid}, tx, coordinator ? coordinator->incarnation : 0);
}

// The payment still needs a message to or from the node or link of the outage.
static bool concerns(const Outage& broken, const Transaction& tx, const NodeRow* coordinator) {
    if (broken.kind == Cause::Kind::cut_link) return keeps_apart(broken, tx, coordinator);
    if (is_etcd(broken.node)) return !tx.decision_durable;
    const Branch* branch = tx.branch(broken.node);
    if (broken.kind == Cause::Kind::external_accounts)
        return branch && (branch->booking != Outcome::none || (tx.decision_durable ? branch->in_doubt() : branch->vote == Vote::none));
    return broken.node == tx.xid.coordinator || (branch && (branch->in_doubt() || vote_missing(tx, *branch)));
}

// Finds a cut between a branch and the node that has the outcome, in a direction in which a message is still needed.
std::optional<Reason> Diagnosis::broken_link(const Transaction& tx) const {
    const auto& outages = m_causes.outages();
    for (std::size_t i = 0; i < outages.size(); ++i)
        if (outages[i].lasts() && outages[i].kind == Cause::Kind::cut_link && keeps_apart(outages[i], tx, m_nodes.find(tx.xid.coordinator)))
            return Reason{Cause::Kind::cut_link, outages[i].node, outages[i].since_hlc, i};
    return std::nullopt;
}

// Finds what keeps the replicas or etcd from storing a decision.
std::optional<Reason> Diagnosis::no_majority(const Transaction& tx) const {
    const auto& outages = m_causes.outages();
    if (outages.empty() || tx.decision_durable) return std::nullopt;
    if (const NodeRow* row = m_nodes.find(tx.xid.coordinator); row && !row->store_problem.empty())
        return broken_node(commit::etcd::store_node());
    std::vector<CutLink> cuts;
    for (const Outage& one : outages)
        if (one.lasts() && one.kind == Cause::Kind::cut_link && one.xid.empty()) cuts.push_back({one.node, one.peer});
    const auto lost = lost_majority(m_nodes.rows(), m_nodes.shape(), cuts, &tx);
    if (!lost || lost->of_branches) return std::nullopt;  // A branch that is away is blamed as a branch.
    if (!lost->away.empty()) return broken_node(lost->away.front());
    const auto keeps = [&](NodeId node) { return std::ranges::count(lost->keepers, node) > 0; };
    for (std::size_t i = 0; i < outages.size(); ++i)
        if (outages[i].lasts() && keeps(outages[i].node) && keeps(outages[i].peer))
            return Reason{Cause::Kind::cut_link, outages[i].node, outages[i].since_hlc, i};
    return std::nullopt;
}

// The outage has ended, and until then the replicas could not decide the payment.
bool Diagnosis::ended_lost_majority(const Outage& outage, const Transaction& tx) const {
    const std::vector<NodeId> replicas = replicas_of(m_nodes.shape(), &tx);
    if (std::ranges::count(replicas, outage.node) == 0 || (tx.decision_durable && tx.decided_hlc < outage.repaired_hlc)) return false;
    std::vector<NodeRow> then;
    std::vector<CutLink> cuts;
    for (const Outage& one : m_causes.outages()) {
        if (one.since_hlc > outage.repaired_hlc || (!one.lasts() && one.repaired_hlc < outage.repaired_hlc)) continue;
        if (one.kind == Cause::Kind::cut_link) cuts.push_back({one.node, one.peer});
        if (!node_is_away(one.kind)) continue;
        then.emplace_back().node = one.node;
        then.back().state = NodeState::down;
    }
    Transaction undecided;
    undecided.protocol = tx.protocol;
    return lost_majority(then, m_nodes.shape(), cuts, &undecided).has_value();
}

// The outage has ended, and the payment needed what was broken.
bool Diagnosis::delayed(const Outage& outage, const Transaction& tx) const {
    return concerns(outage, tx, m_nodes.find(tx.xid.coordinator)) || ended_lost_majority(outage, tx);
}

std::optional<Reason> Diagnosis::held_message(Slot slot) const {
    for (const auto& message : m_faults.held())
        if (message.slot == slot) return Reason{Cause::Kind::held_message, message.node, message.hlc};
    return std::nullopt;
}

// Finds an outage that has just ended. The payment has not been retried yet, so no node can be blamed for not answering.
std::optional<Reason> Diagnosis::repaired(const Transaction& tx, std::int64_t now_hlc) const {
    const auto& outages = m_causes.outages();
    for (std::size_t i = outages.size(); i-- > 0;) {
        const Outage& one = outages[i];
        if (one.lasts() || tx.begun_hlc > one.repaired_hlc || now_hlc - one.repaired_hlc > catch_up_ns) continue;
        if (delayed(one, tx)) return Reason{one.kind, one.node, one.since_hlc, i};
    }
    return std::nullopt;
}

// Finds a running branch whose external accounts do not vote or book. A booking can also fail without an outage.
std::optional<Reason> Diagnosis::broken_accounts(const Transaction& tx, std::int64_t now_hlc) const {
    constexpr auto kind = Cause::Kind::external_accounts;
    const auto& outages = m_causes.outages();
    for (std::size_t i = 0; i < outages.size(); ++i)
        if (outages[i].lasts() && outages[i].kind == kind && !broken_node(outages[i].node) && concerns(outages[i], tx, nullptr))
            return Reason{kind, outages[i].node, outages[i].since_hlc, i};
    for (const Branch& branch : tx.branches) {
        if (awaited_booking(m_nodes.find(branch.node), tx, branch) == Outcome::none) continue;
        if (const auto ended = repaired(tx, now_hlc); ended && ended->kind == kind && ended->node == branch.node) return ended;
        return Reason{kind, branch.node, std::max(tx.decided_hlc, branch.prepared_hlc)};
    }
    return std::nullopt;
}

// While calls to external accounts hang, the next ones queue behind them without a report of their own.
std::optional<Reason> Diagnosis::behind_accounts(const Transaction& tx) const {
    for (const Branch& branch : tx.branches) {
        const std::int64_t wait_hlc = m_nodes.observation(branch.node).accounts_wait_hlc;
        if (branch.vote == Vote::none && wait_hlc != 0 && tx.begun_hlc - wait_hlc < quiet_ns)
            return Reason{Cause::Kind::lock_wait, branch.node, tx.begun_hlc};
    }
    return std::nullopt;
}

// If the decision is late at every one of several branches, its sender is the slow node.
static bool reached_nobody_in_time(const Transaction& tx) {
    std::size_t late = 0;
    for (const Branch& branch : tx.branches) {
        if (branch.prepared_hlc == 0) continue;
        if (!branch.in_doubt() && branch.decided_hlc - tx.decided_hlc <= stuck_after_ns) return false;
        ++late;
    }
    return late > 1;
}

// Several have voted, and no vote has been received.
static bool heard_nobody(const Transaction& tx) {
    std::size_t voted = 0;
    for (const Branch& branch : tx.branches) {
        if (!vote_missing(tx, branch) || branch.vote == Vote::none) return false;
        ++voted;
    }
    return voted > 1;
}

std::optional<Reason> Diagnosis::why_in_doubt(Slot slot, const Transaction& tx, std::int64_t now_hlc) const {
    const auto accounts = broken_accounts(tx, now_hlc);
    const auto needs_decision = [](const Branch& branch) { return branch.in_doubt() && branch.booking == Outcome::none; };
    if (accounts && std::ranges::none_of(tx.branches, needs_decision)) return accounts;
    if (const auto broken = broken_node(answer_at(tx))) return broken;
    if (const auto lost = no_majority(tx)) return lost;
    for (const Branch& branch : tx.branches)
        if (branch.in_doubt())
            if (const auto broken = broken_node(branch.node)) return broken;
    if (const auto held = held_message(slot)) return held;
    if (const auto cut = broken_link(tx)) return cut;
    for (const Branch& branch : tx.branches)  // A vote is missing because its node is away.
        if (vote_missing(tx, branch))
            if (const auto broken = broken_node(branch.node)) return broken;
    if (!tx.long_in_doubt(now_hlc)) return std::nullopt;  // One unanswered inquiry is not a cause yet.
    if (accounts) return accounts;
    for (const Branch& branch : tx.branches)
        if (branch.waiting) return Reason{Cause::Kind::lock_wait, branch.node, branch.waiting_hlc};
    if (tx.orphaned) return Reason{Cause::Kind::lost_records, tx.xid.coordinator, lost_since(tx) != 0 ? lost_since(tx) : tx.in_doubt_hlc};
    if (const auto healed = repaired(tx, now_hlc)) return healed;
    std::int64_t since = tx.in_doubt_hlc;  // Time spent in an outage does not count.
    for (const Outage& one : m_causes.outages())
        if (!one.lasts() && tx.begun_hlc < one.repaired_hlc && delayed(one, tx)) since = std::max(since, one.repaired_hlc);
    if (tx.decision != Outcome::none && tx.decision_durable) since = std::max(since, tx.decided_hlc);
    if (now_hlc - since <= stuck_after_ns) return std::nullopt;  // It is making progress.
    if (tx.decision != Outcome::none && tx.decision_durable) {
        if (reached_nobody_in_time(tx)) return Reason{Cause::Kind::no_answer, answer_at(tx), since};
        for (const Branch& branch : tx.branches)  // The coordinator keeps resending, so the receiver is at fault.
            if (branch.in_doubt())
                return Reason{undelivered(tx, now_hlc) ? Cause::Kind::not_delivered : Cause::Kind::no_answer, branch.node, since};
    }
    // The coordinator is waiting for a vote. If that node has voted on later payments, this vote was lost.
    const NodeRow* coordinator = m_nodes.find(tx.xid.coordinator);
    const bool collects = tx.decision == Outcome::none && coordinator && coordinator->incarnation == tx.xid.incarnation;
    const auto silent = [&](NodeId id, std::int64_t from) {
        const bool lost = collects && tx.begun_hlc != 0 && m_nodes.observation(id).answered_hlc > tx.begun_hlc;
        return Reason{lost ? Cause::Kind::not_delivered : Cause::Kind::no_answer, id, from, Reason::none, lost};
    };
    if (const auto queued = collects ? behind_accounts(tx) : std::nullopt) return queued;
    if (collects && !heard_nobody(tx))
        for (const Branch& branch : tx.branches)
            if (vote_missing(tx, branch)) return silent(branch.node, since);
    if (const std::int64_t vote_hlc = m_causes.late_vote_hlc(slot); vote_hlc != 0)
        since = std::max(since, vote_hlc);  // The coordinator could not decide earlier.
    if (now_hlc - since <= stuck_after_ns) return std::nullopt;
    return silent(tx.xid.coordinator, since);
}

std::optional<Reason> Diagnosis::why_unsettled(Slot slot, const Transaction& tx, std::int64_t now_hlc) const {
    if (tx.in_doubt_hlc != 0 && (tx.long_in_doubt(now_hlc) || tx.state == PaymentState::blocked)) return why_in_doubt(slot, tx, now_hlc);
    for (const Branch& branch : tx.branches) {
        if (!branch.waiting || now_hlc - branch.waiting_hlc <= stuck_after_ns) continue;
        // Behind a stuck payment's lock: that payment's cause is the one to remedy.
        const auto& holders = branch.waits_for.xids;
        const bool behind_stuck = std::ranges::any_of(holders, [&](const Xid& xid) {
            const auto holder = m_payments.find(xid);
            return holder != TransactionTable::none && m_payments.get(holder)->long_in_doubt(now_hlc);
        });
        if (behind_stuck) continue;
        if (const auto accounts = holders.empty() ? broken_accounts(tx, now_hlc) : std::nullopt) return accounts;
        return Reason{Cause::Kind::lock_wait, branch.node, branch.waiting_hlc};
    }
    if (tx.state == PaymentState::committing && tx.decided_hlc != 0 && now_hlc - tx.decided_hlc > stuck_after_ns) {
        const auto not_delivered_yet = [](const Branch& branch) { return branch.updater && branch.phase != BranchPhase::committed; };
        for (const Branch& branch : tx.branches)
            if (not_delivered_yet(branch))
                if (const auto broken = broken_node(branch.node)) return broken;
        if (const auto cut = broken_link(tx)) return cut;
        if (const auto healed = repaired(tx, now_hlc)) return healed;
        const auto branch = std::ranges::find_if(tx.branches, not_delivered_yet);
        return Reason{Cause::Kind::not_delivered, branch == tx.branches.end() ? tx.xid.coordinator : branch->node, tx.decided_hlc};
    }
    return tx.stuck(now_hlc) && tx.decision == Outcome::none && !tx.waiting() ? why_no_votes(slot, tx, now_hlc) : std::nullopt;
}

// No branch has been in doubt for long, so the payment has spent its time waiting for votes.
std::optional<Reason> Diagnosis::why_no_votes(Slot slot, const Transaction& tx, std::int64_t now_hlc) const {
    if (const auto broken = broken_node(tx.xid.coordinator)) return broken;
    for (const Branch& branch : tx.branches)
        if (const auto broken = vote_missing(tx, branch) ? broken_node(branch.node) : std::nullopt) return broken;
    if (const auto lost = no_majority(tx)) return lost;
    if (const auto held = held_message(slot)) return held;
    if (const auto cut = broken_link(tx)) return cut;
    if (const auto accounts = broken_accounts(tx, now_hlc)) return accounts;
    if (const auto healed = repaired(tx, now_hlc)) return healed;
    const bool none_voted = std::ranges::all_of(tx.branches, [](const Branch& branch) { return branch.vote == Vote::none; });
    if (!none_voted) return std::nullopt;
    if (const auto queued = behind_accounts(tx)) return queued;
    // Banks with external accounts are asked in turn, so the first one keeps the others from voting.
    NodeId first;
    for (const Branch& branch : tx.branches)
        if (m_nodes.shape() && m_nodes.shape()->has_external_accounts(branch.node) && (first.empty() || branch.node < first))
            first = branch.node;
    if (!first.empty()) return Reason{Cause::Kind::no_answer, first, tx.begun_hlc};
    return Reason{Cause::Kind::not_known, tx.xid.coordinator, tx.begun_hlc};
}

// A node is blamed for not answering only if every other reason can be excluded. That is impossible if node states were not recorded, or
// if only log records are available, because they show neither lock waits nor held messages.
std::optional<Reason> Diagnosis::why_open(Slot slot, const Transaction& tx, std::int64_t now_hlc) const {
    auto reason = why_unsettled(slot, tx, now_hlc);
    if (!reason || root(reason->kind) != Cause::Kind::no_answer || reason->broken != Reason::none) return reason;
    const auto unreported = [this](NodeId id) { return m_nodes.observation(id).unreported; };
    const bool nobody_knows =
        unreported(tx.xid.coordinator) || std::ranges::any_of(tx.branches, [&](const Branch& branch) { return unreported(branch.node); });
    const bool from_log = m_nodes.observation(reason->node).from_log;
    const bool on_disk = tx.decision != Outcome::none && tx.decision_durable;  // Then the records show which branch lacks the decision.
    if (nobody_knows || ((reason->kind == Cause::Kind::no_answer || reason->of_vote) && from_log && !on_disk))
        return Reason{Cause::Kind::not_known, tx.xid.coordinator, reason->since_hlc};
    return reason;
}

std::optional<Reason> why_forced(const Transaction& tx) {
    const bool damage = damage_known(tx);  // Damage takes precedence, in whichever branch it is.
    for (const Branch& branch : tx.branches)
        if (branch.heuristic != Heuristic::none && branch.phase != BranchPhase::forgotten && damage_known(tx, branch) == damage)
            return Reason{damage ? Cause::Kind::damage : Cause::Kind::heuristic, branch.node, branch.decided_hlc};
    return std::nullopt;
}

std::vector<Reason> Diagnosis::all_reasons(std::int64_t now_hlc) const {
    std::vector<Reason> reasons;
    for (const Slot slot : m_payments.open_slots())
        if (const auto why = why_open(slot, *m_payments.get(slot), now_hlc)) reasons.push_back(*why);
    return reasons;
}

std::int64_t Diagnosis::lost_since(const Transaction& tx) const {
    const auto& times = m_logs.loss_times(tx.xid.coordinator);
    const auto found = std::ranges::find_if(times, [&](std::int64_t hlc) { return hlc >= tx.begun_hlc; });
    return found != times.end() && is_a_time(*found) ? *found : 0;
}

}  // namespace indoubt::view
