// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/labels.h"

#include <algorithm>

#include "engine/commit/blocking.h"
#include "verify/simulation/reach.h"

namespace indoubt::simulation {

using commit::BlockingFacts;
using commit::Phase;
using events::Enrolled;
using events::MessageKind;
using events::RecordKind;

namespace {

events::Outcome decision_in(Phase phase) {
    if (phase == Phase::committing || phase == Phase::committed) return events::Outcome::commit;
    return phase == Phase::aborting || phase == Phase::aborted ? events::Outcome::abort : events::Outcome::none;
}
bool in_doubt(Phase phase) { return phase == Phase::prepared || phase == Phase::pre_committed || phase == Phase::pre_aborted; }

BlockingFacts::Manager manager_facts(const World& world, NodeId node, const events::Record& prepared) {
    BlockingFacts::Manager facts{node};
    const runtime::Core* core = world.core(node);
    if (!core) return facts;
    if (const commit::Machine* machine = core->instance(prepared.xid, true)) {
        facts.has_payment = true;
        facts.decision = decision_in(machine->phase());
        facts.pre_committed = machine->phase() == Phase::pre_committed;
        facts.proposed = machine->phase() == Phase::deciding;
    } else if (const auto* records = core->records(prepared.xid, true)) {  // It has just restarted, and has still to read them.
        const auto holds = [&](RecordKind kind) { return std::ranges::any_of(*records, [&](const auto& record) { return record->kind == kind; }); };
        facts.pre_committed = holds(RecordKind::pre_committed) && !holds(RecordKind::decision);
    }
    const commit::Leadership leadership = core->leadership();
    facts.leads = leadership.established && leadership.term >= (prepared.agreement ? prepared.agreement->ballot : 0);
    return facts;
}

// A finished branch answers its peers with the outcome that it logged, until it has forgotten it.
bool remembers_outcome(const World& world, NodeId node, const Xid& xid) {
    for (auto event = world.trace().rbegin(); event != world.trace().rend(); ++event) {
        if (event->node != node || event->xid != xid) continue;
        if (event->kind == events::EventKind::send && event->message()->kind == MessageKind::peer_answer)
            return event->message()->knowledge != events::Knowledge::unknown;
        if (event->kind == events::EventKind::append && !event->record()->coordinator && event->record()->kind != RecordKind::order)
            return event->record()->kind == RecordKind::decision || event->record()->kind == RecordKind::refused;
    }
    return false;
}

BlockingFacts::Branch branch_facts(const World& world, const Enrolled& peer, const events::Record& prepared) {
    using Stage = BlockingFacts::Branch::Stage;
    const runtime::Core* core = world.core(peer.node);
    BlockingFacts::Branch facts{peer.node, peer.updater, !core || core->incarnation() != peer.incarnation};
    if (!core) return facts;
    const commit::Machine* machine = core->instance(prepared.xid, false);
    const auto* records = core->records(prepared.xid, false);
    if (machine && decision_in(machine->phase()) != events::Outcome::none) facts.stage = Stage::decided;
    else if (machine ? machine->phase() != Phase::active : records != nullptr) facts.stage = Stage::uncertain;
    else if (!machine && core->finished(prepared.xid))
        facts.stage = prepared.protocol.cooperative && peer.updater && remembers_outcome(world, peer.node, prepared.xid) ? Stage::decided : Stage::forgotten;
    if (!records) return facts;
    for (const auto& record : *records) {
        if (record->kind == RecordKind::pre_committed || record->kind == RecordKind::pre_aborted) {
            facts.pre_committed = record->kind == RecordKind::pre_committed;
            facts.pre_aborted = !facts.pre_committed;
        }
        facts.elected = facts.elected || (record->kind != RecordKind::prepared && record->agreement && record->agreement->ballot > 1);
    }
    return facts;
}

// The result refers to `reach`.
BlockingFacts blocking_facts(const World& world, const Reach& reach, const events::Record& prepared) {
    BlockingFacts facts;
    facts.protocol = prepared.protocol;
    facts.coordinator = prepared.xid.coordinator;
    const runtime::Core* coordinator = world.core(facts.coordinator);
    facts.coordinator_failed = !coordinator || coordinator->incarnation() != prepared.xid.incarnation;
    for (const NodeId manager : world.managers()) facts.managers.push_back(manager_facts(world, manager, prepared));
    for (const Enrolled& peer : prepared.enrolled) facts.branches.push_back(branch_facts(world, peer, prepared));
    facts.carries = [&reach, xid = prepared.xid](NodeId from, NodeId to, MessageKind kind) { return reach.carries(from, to, kind, events::is_etcd(kind) ? Xid{} : xid); };
    return facts;
}

// Tells the checker who would answer the branch, and who could lead whom.
void describe_links(const World& world, const BlockingFacts& facts, const commit::BlockingRule& rule, checks::BlockedLabel& label) {
    for (const NodeId node : world.nodes()) {
        const auto manager = std::ranges::find(facts.managers, node, &BlockingFacts::Manager::node);
        const bool is_peer = node != label.branch && std::ranges::count(facts.branches, node, &BlockingFacts::Branch::node) > 0;
        if ((manager != facts.managers.end() && rule.hears_manager(*manager)) || (is_peer && rule.hears_peer(node))) label.answering.push_back(node);
        for (const NodeId other : world.nodes())
            if (node != other && rule.can_lead(node, other)) label.pairs.emplace_back(node, other);
    }
}

const events::Record* prepared_at(const runtime::Core* core, const Xid& xid) {
    const auto* records = core ? core->records(xid, false) : nullptr;
    for (const auto& record : records ? *records : std::vector<events::RecordPtr>{})
        if (record->kind == RecordKind::prepared) return record.get();
    return nullptr;
}

// Changes the facts to what they will be when the timeouts have run out.
void pass_timeouts(BlockingFacts& facts, NodeId branch) {
    const commit::Declared& protocol = commit::declared_of(facts.protocol.name);
    const auto linked = [&](NodeId a, NodeId b, MessageKind kind) { return facts.carries(a, b, kind) && facts.carries(b, a, kind); };
    if (protocol.termination == commit::Declared::sites) {
        facts.coordinator_failed = facts.coordinator_failed || !linked(branch, facts.coordinator, MessageKind::ack);
        for (auto& peer : facts.branches) peer.failed = peer.failed || !linked(branch, peer.node, MessageKind::ack);
    }
    if (!protocol.replicates) return;
    for (auto& manager : facts.managers) {
        const auto follows = [&](const auto& other) { return linked(manager.node, other.node, MessageKind::raft_append); };
        const bool has_majority = static_cast<std::size_t>(std::ranges::count_if(facts.managers, follows)) > facts.managers.size() / 2;
        manager.leads = has_majority || (manager.leads && manager.decision != events::Outcome::none);
    }
}

bool is_blocked(World& world, NodeId node, const Xid& xid, bool after_timeouts) {
    const runtime::Core* core = world.core(node);
    const commit::Machine* machine = core ? core->instance(xid, false) : nullptr;
    if (!machine || !in_doubt(machine->phase())) return false;
    const events::Record* prepared = prepared_at(core, xid);
    if (!prepared) return true;
    const Reach reach(world);
    BlockingFacts facts = blocking_facts(world, reach, *prepared);
    if (after_timeouts) pass_timeouts(facts, node);
    return commit::BlockingRule(facts, node).blocked();
}

}  // namespace

bool blocked(World& world, NodeId node, const Xid& xid) { return is_blocked(world, node, xid, false); }
bool waits_for_repair(World& world, NodeId node, const Xid& xid) { return is_blocked(world, node, xid, true); }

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
                const BlockingFacts facts = blocking_facts(world, reach, *prepared);
                const commit::BlockingRule rule(facts, node);
                describe_links(world, facts, rule, label);
                label.shown = in_doubt(machine->phase()) && rule.blocked();
            }
            labels.push_back(std::move(label));
        }
    }
    return labels;
}

}  // namespace indoubt::simulation
