// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/blocking_facts.h"

#include <algorithm>

#include "engine/commit/blocking.h"
#include "engine/commit/etcd/store.h"
#include "view/fold/causes/obstacles.h"

namespace indoubt::view {

namespace {

bool is_inquiry(events::MessageKind kind) {
    using Kind = events::MessageKind;
    return kind == Kind::inquiry || kind == Kind::peer_inquiry || kind == Kind::state_request || kind == Kind::phase_1a;
}

class BlockingEvidence {
  public:
    BlockingEvidence(const FoldedTransaction& tx, const Branch& asker, const NodeTable& nodes, const FaultTable& faults)
        : m_tx(tx), m_asker(asker), m_nodes(nodes), m_faults(faults) {}

    bool coordinator_failed() const {
        const NodeRow* row = m_nodes.find(m_tx.xid.coordinator);
        return row && (row->state == NodeState::down || row->incarnation > m_tx.xid.incarnation);
    }

    bool blocked() const {
        commit::BlockingFacts facts;
        facts.protocol = {m_tx.protocol.name, m_tx.protocol.cooperative || m_tx.orphaned};
        facts.coordinator = m_tx.xid.coordinator;
        facts.coordinator_failed = coordinator_failed();
        const std::vector<NodeId> all = managers();
        if (all.empty()) return false;
        for (const NodeId node : all) facts.managers.push_back(manager_facts(node));
        for (const Branch& branch : m_tx.branches)
            if (branch.enrolled) facts.branches.push_back(branch_facts(branch));
        facts.carries = [this](NodeId from, NodeId to, events::MessageKind kind) { return carries(from, to, kind); };
        return commit::BlockingRule(facts, m_asker.node).blocked();
    }

  private:
    static bool has(const std::vector<NodeId>& list, NodeId node) { return std::ranges::find(list, node) != list.end(); }

    // The events of a single payment do not include the cluster's shape, but an inquiry goes to every manager. Empty: not known yet.
    std::vector<NodeId> managers() const {
        if (!commit::declared_of(m_tx.protocol.name).decides_elsewhere) return {m_tx.xid.coordinator};
        return m_nodes.shape() ? m_nodes.shape()->managers() : m_tx.asked_managers;
    }

    commit::BlockingFacts::Manager manager_facts(NodeId node) const {
        const bool coordinates = node == m_tx.xid.coordinator;
        const NodeRow* row = m_nodes.find(node);
        // If no election was seen, the payment's coordinator is still the leader that began it.
        const bool still_leads = coordinates && !coordinator_failed() && m_nodes.observation(node).election_hlc == 0 &&
                                 std::ranges::none_of(m_nodes.rows(), [](const NodeRow& other) { return other.leads_term != 0; });
        const bool leads = still_leads || (row && row->leads_term != 0);
        const bool knows = node == m_tx.decided_at || has(m_tx.deciders, node);
        const auto awaited = [&](const Branch& branch) { return (branch.updater || m_tx.traced) && vote_missing(m_tx, branch); };
        const bool proposed = std::ranges::none_of(m_tx.branches, awaited);
        return {node, true, knows ? m_tx.decision : Outcome::none, coordinates && m_tx.pre_committed, leads, proposed};
    }

    commit::BlockingFacts::Branch branch_facts(const Branch& branch) const {
        using Stage = commit::BlockingFacts::Branch::Stage;
        Stage stage = Stage::unvoted;
        if (branch.phase == BranchPhase::forgotten || branch.phase == BranchPhase::read_only)
            stage = Stage::forgotten;
        else if (branch.in_doubt() || branch.heuristic != Heuristic::none)
            stage = Stage::uncertain;
        else if (branch.phase == BranchPhase::committed || branch.phase == BranchPhase::aborted)
            stage = branch.updater ? Stage::decided : Stage::forgotten;
        const NodeRow* row = m_nodes.find(branch.node);
        const bool failed = (row && row->state == NodeState::down) || m_nodes.observation(branch.node).started_hlc > m_tx.begun_hlc;
        return {branch.node,
                branch.updater,
                failed,
                stage,
                branch.stand == Branch::Stand::pre_committed,
                branch.stand == Branch::Stand::pre_aborted,
                has(m_tx.elected, branch.node)};
    }

    bool carries(NodeId from, NodeId to, events::MessageKind kind) const {
        const auto running = [&](NodeId node) { return node == m_asker.node || m_nodes.is_up(node); };
        if (m_tx.orphaned && to == m_tx.xid.coordinator && kind == events::MessageKind::inquiry) return false;
        if (!running(from) || !running(to)) return false;
        if (const NodeRow* row = to == commit::etcd::store_node() ? m_nodes.find(from) : nullptr; row && !row->store_problem.empty())
            return false;
        return from == to ||
               (m_faults.carries(from, to, kind, events::is_etcd(kind) ? Xid{} : m_tx.xid) && !(is_inquiry(kind) && is_silent(from, to)));
    }

    // No event announces a real network failure, so unanswered inquiries count as evidence until something changes at the other end.
    // A branch first asks its coordinator only after a timeout. Any other node gets a second chance.
    bool is_silent(NodeId from, NodeId to) const {
        const Branch* branch = m_tx.branch(from);
        if (branch && !branch->in_doubt()) return false;
        const std::int64_t timeout_hlc = branch ? branch->asked_hlc : 0;
        std::int64_t asked_hlc = to == m_tx.xid.coordinator ? timeout_hlc : 0;
        for (const OpenInquiry& open : m_tx.inquiries)
            if (open.from == from && open.to == to && open.repeated) asked_hlc = std::max(open.hlc, timeout_hlc);
        const NodeTable::Observation other = m_nodes.observation(to);
        const std::int64_t decided_hlc = m_tx.branch(to) ? m_tx.branch(to)->decided_hlc : 0;
        return asked_hlc > std::max({m_faults.cleared_hlc(), other.started_hlc, other.election_hlc, decided_hlc});
    }

    const FoldedTransaction& m_tx;
    const Branch& m_asker;
    const NodeTable& m_nodes;
    const FaultTable& m_faults;
};

}  // namespace

bool is_blocked(const FoldedTransaction& tx, const Branch& branch, const NodeTable& nodes, const FaultTable& faults) {
    const BlockingEvidence evidence(tx, branch, nodes, faults);
    // Every payment is briefly in doubt, so a healthy cluster skips the rule.
    const auto is_away = [](const NodeRow& row) { return row.state == NodeState::down || row.state == NodeState::suspended; };
    const bool healthy = branch.asks == 0 && !tx.orphaned && !faults.affects_links() && std::ranges::none_of(nodes.rows(), is_away) &&
                         !evidence.coordinator_failed();
    return !healthy && evidence.blocked();
}

bool track_inquiries(FoldedTransaction& tx, const events::Event& event) {
    const auto same_link = [&](const OpenInquiry& open) { return open.from == event.node && open.to == event.peer; };
    if (event.kind == events::EventKind::receive)
        return std::erase_if(tx.inquiries, [&](const OpenInquiry& open) { return same_link(open) && open.hlc <= event.hlc; }) > 0;
    const events::MessageKind kind = event.message()->kind;
    if (event.kind != events::EventKind::send || !is_inquiry(kind)) return false;
    if (kind == events::MessageKind::inquiry && std::ranges::find(tx.asked_managers, event.peer) == tx.asked_managers.end())
        tx.asked_managers.push_back(event.peer);
    if (const auto open = std::ranges::find_if(tx.inquiries, same_link); open != tx.inquiries.end())
        *open = {event.node, event.peer, std::max(open->hlc, event.hlc), true};
    else
        tx.inquiries.push_back({event.node, event.peer, event.hlc});
    return true;
}

}  // namespace indoubt::view
