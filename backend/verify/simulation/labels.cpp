// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/labels.h"

#include <algorithm>

#include "verify/checks/rules.h"
#include "verify/simulation/reach.h"

namespace indoubt::simulation {

using commit::Phase;
using events::Enrolled;
using events::MessageKind;
using events::RecordKind;

namespace {

bool decided(Phase phase) { return phase == Phase::committing || phase == Phase::committed || phase == Phase::aborting || phase == Phase::aborted; }
bool in_doubt(Phase phase) { return phase == Phase::prepared || phase == Phase::pre_committed || phase == Phase::pre_aborted; }

// One branch in doubt, and whoever could end its wait: a manager or a peer that can be asked, and that knows the outcome or can bring it
// about with those whom it can talk to itself.
class Wait {
  public:
    Wait(World& world, const Reach& reach, NodeId node, const Xid& xid, const events::Record& prepared)
        : m_world(world), m_reach(reach), m_node(node), m_xid(xid), m_prepared(prepared), m_rules(checks::rules_of(prepared.protocol.name)) {}

    bool blocked() const {
        for (const NodeId manager : m_world.managers())
            if (answers(manager) && manager_ends(manager)) return false;
        if (m_rules.termination != checks::Rules::none) {
            for (const Enrolled& peer : m_prepared.enrolled)
                if (peer.updater && (peer.node == m_node || hears(peer.node)) && peer_ends(peer.node)) return false;
            return true;
        }
        return !m_prepared.protocol.cooperative || std::none_of(m_prepared.enrolled.begin(), m_prepared.enrolled.end(), [&](const Enrolled& peer) {
            return peer.node != m_node && hears(peer.node) && tells(peer);
        });
    }

    // Whose answer about this transaction the branch would get.
    std::vector<NodeId> answering() const {
        std::vector<NodeId> list;
        for (const NodeId node : m_world.nodes()) {
            const bool manages = std::find(m_world.managers().begin(), m_world.managers().end(), node) != m_world.managers().end();
            if ((manages && answers(node)) || (node != m_node && enrolled(node) && hears(node))) list.push_back(node);
        }
        return list;
    }

    // Of those who could end it: whom each could do that with.
    std::vector<std::pair<NodeId, NodeId>> pairs() const {
        std::vector<std::pair<NodeId, NodeId>> list;
        for (const NodeId leader : m_world.nodes())
            for (const NodeId other : m_world.nodes())
                if (leader != other && leads(leader, other)) list.emplace_back(leader, other);
        return list;
    }

  private:
    bool enrolled(NodeId node) const {
        return std::any_of(m_prepared.enrolled.begin(), m_prepared.enrolled.end(), [&](const Enrolled& e) { return e.node == node; });
    }
    const commit::Machine* manager(NodeId node) const { return m_world.core(node)->instance(m_xid, true); }

    // As this manager knows the outcome now; where it does not, either may come of it.
    bool answers(NodeId node) const {
        if (!m_reach.there(node)) return false;
        const commit::Machine* machine = manager(node);
        const bool presumes = !machine && !m_rules.acceptors;
        const bool commits = machine ? machine->phase() == Phase::committing || machine->phase() == Phase::committed : presumes && m_rules.presumes_commit;
        const bool aborts = machine ? machine->phase() == Phase::aborting || machine->phase() == Phase::aborted : presumes && !m_rules.presumes_commit;
        if (commits) return m_reach.answers(m_node, node, MessageKind::inquiry, {MessageKind::commit}, m_xid);
        if (aborts) return m_reach.answers(m_node, node, MessageKind::inquiry, {MessageKind::abort}, m_xid);
        return m_reach.answers(m_node, node, MessageKind::inquiry, {MessageKind::commit, MessageKind::abort}, m_xid);
    }
    bool hears(NodeId peer) const {
        if (m_rules.termination != checks::Rules::none) return m_reach.answers(m_node, peer, MessageKind::state_request, {MessageKind::state_report}, m_xid);
        return m_reach.answers(m_node, peer, MessageKind::peer_inquiry, {MessageKind::peer_answer}, m_xid);
    }
    // Both phases of whoever takes a transaction to its end: a manager of Paxos Commit, three-phase commit's coordinator, a branch that terminates.
    bool leads(NodeId leader, NodeId other) const {
        const auto both = [&](MessageKind ask, MessageKind answer) { return m_reach.answers(leader, other, ask, {answer}, m_xid); };
        if (m_rules.acceptors) return both(MessageKind::phase_1a, MessageKind::phase_1b) && both(MessageKind::phase_2a, MessageKind::phase_2b);
        if (m_rules.termination == checks::Rules::none) return false;
        if (leader == m_xid.coordinator) return both(MessageKind::pre_commit, MessageKind::pre_commit_ack);
        return both(MessageKind::state_request, MessageKind::state_report) && (m_rules.termination == checks::Rules::sites || both(MessageKind::move, MessageKind::moved));
    }

    bool manager_ends(NodeId node) const {
        const commit::Machine* machine = manager(node);
        if (m_rules.replicates) {  // a leader of a term before the one in which the transaction began does not know of it
            const commit::Leadership leadership = m_world.core(node)->leadership();
            return leadership.established && leadership.term >= (m_prepared.agreement ? m_prepared.agreement->ballot : 0);
        }
        if (machine && decided(machine->phase())) return true;
        if (m_rules.acceptors && m_world.managers().size() > 1) {
            if (!machine && node == m_xid.coordinator && m_world.core(node)->incarnation() == m_xid.incarnation) return true;  // it ended it in this life
            const auto others = std::count_if(m_world.managers().begin(), m_world.managers().end(), [&](NodeId other) { return other != node && leads(node, other); });
            return static_cast<std::size_t>(others) + 1 >= m_world.managers().size() / 2 + 1;
        }
        if (node != m_xid.coordinator) return false;
        return !(machine ? machine->phase() == Phase::pre_committed : will_be_pre_committed(node)) || coordinator_goes_on();
    }

    // It is just back, and has still to read its records.
    bool will_be_pre_committed(NodeId coordinator) const {
        const auto* records = m_world.core(coordinator)->records(m_xid, true);
        if (!records) return false;
        const auto holds = [&](RecordKind kind) { return std::any_of(records->begin(), records->end(), [&](const auto& record) { return record->kind == kind; }); };
        return holds(RecordKind::pre_committed) && !holds(RecordKind::decision);
    }

    struct Stands {
        std::size_t updaters = 0, here = 0, pre_committed = 0, pre_aborted = 0, untouched = 0, operational = 0;
        bool known = false;      // one of them knows the end, or has not voted and will refuse
        bool all_here = true;    // of those that have not failed
    };
    // The updaters that this node can lead, itself included.
    Stands led_by(NodeId leader) const {
        Stands all;
        for (const Enrolled& peer : m_prepared.enrolled) {
            if (!peer.updater) continue;
            ++all.updaters;
            const runtime::Core* there = m_world.core(peer.node);
            const bool failed = !there || there->incarnation() != peer.incarnation;
            if (!m_reach.there(peer.node) || (peer.node != leader && !leads(leader, peer.node))) {
                all.all_here = all.all_here && failed;
                continue;
            }
            const commit::Machine* machine = there->instance(m_xid, false);
            const auto* records = there->records(m_xid, false);
            if ((!machine && !records) || (machine && (machine->phase() == Phase::active || decided(machine->phase())))) {
                all.known = true;
                continue;
            }
            ++all.here;
            all.operational += failed ? 0 : 1;
            auto stand = RecordKind::prepared;
            bool elected = false;
            for (const auto& record : records ? *records : std::vector<events::RecordPtr>{}) {
                if (record->kind == RecordKind::pre_committed || record->kind == RecordKind::pre_aborted) stand = record->kind;
                elected = elected || (record->kind != RecordKind::prepared && record->agreement && record->agreement->ballot > 1);
            }
            all.pre_committed += stand == RecordKind::pre_committed ? 1 : 0;
            all.pre_aborted += stand == RecordKind::pre_aborted ? 1 : 0;
            all.untouched += stand != RecordKind::pre_aborted && !elected ? 1 : 0;
        }
        return all;
    }

    // It has sent PRE-COMMIT, and may no longer abort alone.
    bool coordinator_goes_on() const {
        const Stands led = led_by(m_xid.coordinator);
        if (led.known) return true;
        if (m_rules.termination != checks::Rules::sites) return led.untouched >= led.updaters / 2 + 1;
        return m_world.core(m_xid.coordinator)->incarnation() == m_xid.incarnation && led.all_here;  // one that has failed since only asks
    }

    // Three-phase commit: this branch would lead a termination, and get to its end.
    bool peer_ends(NodeId leader) const {
        // By the site-failure rule nobody leads, and nobody asks another branch, while the coordinator has not failed.
        const runtime::Core* coordinator = m_world.core(m_xid.coordinator);
        if (m_rules.termination == checks::Rules::sites && coordinator && coordinator->incarnation() == m_xid.incarnation) return false;
        const Stands led = led_by(leader);
        if (led.known) return true;
        const std::size_t quorum = led.updaters / 2 + 1, prepared = led.here - led.pre_committed - led.pre_aborted;
        switch (m_rules.termination) {
            case checks::Rules::elected: return led.here >= quorum;
            case checks::Rules::quorum:
                return (led.pre_committed > 0 && led.pre_committed + prepared >= quorum) || ((led.pre_committed == 0 || led.pre_aborted > 0) && led.pre_aborted + prepared >= quorum);
            case checks::Rules::sites: {  // the first that has not failed
                for (const Enrolled& peer : m_prepared.enrolled) {
                    const runtime::Core* there = m_world.core(peer.node);
                    if (peer.updater && there && there->incarnation() == peer.incarnation) return peer.node == leader && led.all_here;
                }
                return false;
            }
            case checks::Rules::none: break;
        }
        return false;
    }

    // Cooperative termination: a peer that knows, or that can still refuse for it has not voted and may change something.
    bool tells(const Enrolled& peer) const {
        const runtime::Core& there = *m_world.core(peer.node);
        const commit::Machine* machine = there.instance(m_xid, false);
        if (!machine && there.records(m_xid, false)) return false;  // prepared in its log, and just about to read it
        const bool unvoted = machine ? machine->phase() == Phase::active : !there.finished(m_xid);
        const bool knows = machine && (machine->phase() == Phase::committed || machine->phase() == Phase::aborted);  // an operator's choice is no knowledge
        return knows || (unvoted && peer.updater);
    }

    World& m_world;
    const Reach& m_reach;
    const NodeId m_node;
    const Xid m_xid;
    const events::Record& m_prepared;
    const checks::Rules& m_rules;
};

const events::Record* prepared_at(const runtime::Core* core, const Xid& xid) {
    const auto* records = core ? core->records(xid, false) : nullptr;
    for (const auto& record : records ? *records : std::vector<events::RecordPtr>{})
        if (record->kind == RecordKind::prepared) return record.get();
    return nullptr;
}

}  // namespace

bool blocked(World& world, NodeId node, const Xid& xid) {
    const runtime::Core* core = world.core(node);
    const commit::Machine* machine = core ? core->instance(xid, false) : nullptr;
    if (!machine || !in_doubt(machine->phase())) return false;
    const events::Record* prepared = prepared_at(core, xid);
    return !prepared || Wait(world, Reach(world), node, xid, *prepared).blocked();
}

std::vector<checks::BlockedLabel> label_branches(World& world) {
    std::vector<checks::BlockedLabel> labels;
    // Hybrid clocks run a little ahead when much happens at once; then no cut separates before from after at this moment.
    const std::int64_t cut = epoch_ns + world.now_ns() - 1;
    if (world.last_hlc() > cut) return labels;
    const Reach reach(world);
    for (const NodeId node : world.nodes()) {
        const runtime::Core* core = world.core(node);
        if (!core || world.suspended(node) || !core->config().participates()) continue;
        for (const auto& [xid, text] : core->describe()) {
            const commit::Machine* machine = core->instance(xid, false);
            if (!machine) continue;
            checks::BlockedLabel label;
            label.hlc = cut;
            label.xid = xid;
            label.branch = node;
            if (const events::Record* prepared = prepared_at(core, xid)) {
                const Wait wait(world, reach, node, xid, *prepared);
                label.answering = wait.answering();
                label.pairs = wait.pairs();
                label.shown = in_doubt(machine->phase()) && wait.blocked();
            }
            labels.push_back(std::move(label));
        }
    }
    return labels;
}

}  // namespace indoubt::simulation
