// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/blocking.h"

#include <algorithm>

#include "engine/commit/etcd/store.h"

namespace indoubt::commit {

using base::NodeId;
using events::MessageKind;
using events::Outcome;

// The updating branches that one node can lead, including itself.
struct BlockingRule::Group {
    std::size_t quorum = 0, size = 0, pre_committed = 0, pre_aborted = 0;
    std::size_t follow_coordinator = 0;  // They still accept the coordinator's PRE-COMMIT.
    bool has_answer = false;             // One of them knows the outcome, or has not voted and will refuse.
    bool complete = true;                // It includes every branch that has not failed.
};

BlockingRule::BlockingRule(const BlockingFacts& facts, NodeId branch)
    : m_facts(facts), m_protocol(declared_of(facts.protocol.name)), m_branch(branch) {}

bool BlockingRule::blocked() const {
    using Stage = BlockingFacts::Branch::Stage;
    if (std::ranges::any_of(m_facts.managers, [&](const auto& manager) { return hears_manager(manager) && manager_decides(manager); }))
        return false;
    return std::ranges::none_of(m_facts.branches, [&](const BlockingFacts::Branch& peer) {
        if (m_protocol.termination != Declared::none)
            return peer.updater && (peer.node == m_branch || hears_peer(peer.node)) && peer_terminates(peer.node);
        const bool has_answer = peer.stage == Stage::decided || (peer.stage == Stage::unvoted && peer.updater);
        return m_facts.protocol.cooperative && peer.node != m_branch && has_answer && hears_peer(peer.node);
    });
}

bool BlockingRule::exchanges(NodeId asker, NodeId asked, MessageKind question, MessageKind answer) const {
    return m_facts.carries(asker, asked, question) && m_facts.carries(asked, asker, answer);
}

// A manager that has not decided may still give either answer.
bool BlockingRule::hears_manager(const BlockingFacts::Manager& manager) const {
    Outcome answer = manager.decision;
    if (!manager.has_payment && !m_protocol.acceptors && !m_protocol.uses_store)
        answer = m_protocol.presumes_commit ? Outcome::commit : Outcome::abort;
    return (answer != Outcome::abort && exchanges(m_branch, manager.node, MessageKind::inquiry, MessageKind::commit)) ||
           (answer != Outcome::commit && exchanges(m_branch, manager.node, MessageKind::inquiry, MessageKind::abort));
}

bool BlockingRule::hears_peer(NodeId peer) const {
    if (m_protocol.termination == Declared::none) return exchanges(m_branch, peer, MessageKind::peer_inquiry, MessageKind::peer_answer);
    return exchanges(m_branch, peer, MessageKind::state_request, MessageKind::state_report);
}

bool BlockingRule::can_lead(NodeId leader, NodeId other) const {
    const auto round = [&](MessageKind question, MessageKind answer) { return exchanges(leader, other, question, answer); };
    if (m_protocol.uses_store) {
        if (other != etcd::store_node()) return false;
        if (leader == m_facts.coordinator && !m_facts.coordinator_failed) return round(MessageKind::etcd_append, MessageKind::etcd_reply);
        return round(MessageKind::etcd_read, MessageKind::etcd_reply) && round(MessageKind::etcd_close, MessageKind::etcd_reply);
    }
    if (m_protocol.acceptors)
        return round(MessageKind::phase_1a, MessageKind::phase_1b) && round(MessageKind::phase_2a, MessageKind::phase_2b);
    if (m_protocol.termination == Declared::none) return false;
    if (leader == m_facts.coordinator) return round(MessageKind::pre_commit, MessageKind::pre_commit_ack);
    return round(MessageKind::state_request, MessageKind::state_report) &&
           (m_protocol.termination == Declared::sites || round(MessageKind::move, MessageKind::moved));
}

BlockingRule::Group BlockingRule::led_by(NodeId leader) const {
    Group group;
    std::size_t updaters = 0;
    for (const BlockingFacts::Branch& peer : m_facts.branches) {
        if (!peer.updater) continue;
        ++updaters;
        if (!(peer.node == leader ? m_facts.carries(leader, leader, MessageKind::state_request) : can_lead(leader, peer.node))) {
            group.complete = group.complete && peer.failed;
        } else if (peer.stage != BlockingFacts::Branch::Stage::uncertain) {
            group.has_answer = true;
        } else {
            ++group.size;
            group.pre_committed += peer.pre_committed ? 1 : 0;
            group.pre_aborted += peer.pre_aborted ? 1 : 0;
            group.follow_coordinator += !peer.pre_aborted && !peer.elected ? 1 : 0;
        }
    }
    group.quorum = updaters / 2 + 1;
    return group;
}

bool BlockingRule::manager_decides(const BlockingFacts::Manager& manager) const {
    if (m_protocol.replicates) return manager.leads;
    if (manager.decision != Outcome::none) return true;
    const bool coordinates = manager.node == m_facts.coordinator;
    if (m_protocol.uses_store)
        return (coordinates && !m_facts.coordinator_failed && !manager.proposed) || can_lead(manager.node, etcd::store_node());
    if (m_protocol.acceptors && m_facts.managers.size() > 1) {
        if (coordinates && !manager.has_payment && !m_facts.coordinator_failed) return true;  // It has finished the payment.
        const auto acceptors = std::ranges::count_if(
            m_facts.managers, [&](const auto& other) { return other.node == manager.node || can_lead(manager.node, other.node); });
        return static_cast<std::size_t>(acceptors) > m_facts.managers.size() / 2;
    }
    if (!coordinates || !manager.pre_committed) return coordinates;
    // After PRE-COMMIT the coordinator can no longer abort alone. In classic 3PC, one that has restarted only asks.
    const Group group = led_by(manager.node);
    if (group.has_answer) return true;
    if (m_protocol.termination == Declared::sites) return !m_facts.coordinator_failed && group.complete;
    return group.follow_coordinator >= group.quorum;
}

// Whether this branch would lead the termination protocol of 3PC to a decision.
bool BlockingRule::peer_terminates(NodeId leader) const {
    if (m_protocol.termination == Declared::sites && !m_facts.coordinator_failed) return false;
    const Group group = led_by(leader);
    if (group.has_answer) return true;
    const std::size_t prepared = group.size - group.pre_committed - group.pre_aborted;
    switch (m_protocol.termination) {
        case Declared::elected:
            return group.size >= group.quorum;
        case Declared::quorum:
            return (group.pre_committed > 0 && group.pre_committed + prepared >= group.quorum) ||
                   ((group.pre_committed == 0 || group.pre_aborted > 0) && group.pre_aborted + prepared >= group.quorum);
        case Declared::sites: {
            const auto first = std::ranges::find_if(m_facts.branches, [](const auto& peer) { return peer.updater && !peer.failed; });
            return first != m_facts.branches.end() && first->node == leader && group.complete;
        }
        case Declared::none:
            break;
    }
    return false;
}

}  // namespace indoubt::commit
