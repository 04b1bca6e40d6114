// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/node_states.h"

#include <algorithm>

#include "engine/commit/etcd/store.h"
#include "engine/commit/raft/group.h"
#include "verify/simulation/labels.h"

namespace indoubt::simulation {

namespace {

Progress progress_after(const events::Record& record) {
    using events::RecordKind;
    switch (record.kind) {
        case RecordKind::begin:
        case RecordKind::accepted:
        case RecordKind::promised:
            return Progress::active;
        case RecordKind::prepared:
            return Progress::prepared;
        case RecordKind::pre_committed:
            return Progress::pre_committed;
        case RecordKind::pre_aborted:
            return Progress::pre_aborted;
        case RecordKind::refused:
            return Progress::aborted;
        case RecordKind::heuristic:
            return record.heuristic == events::Heuristic::commit ? Progress::committed : Progress::aborted;
        case RecordKind::decision:
        case RecordKind::end:
            if (record.outcome == events::Outcome::none) return Progress::none;
            return record.outcome == events::Outcome::commit ? Progress::committed : Progress::aborted;
        default:
            return Progress::none;
    }
}

RaftRole raft_role_of(const runtime::Core* core) {
    using Role = commit::raft::Group::Role;
    const auto* group = core ? dynamic_cast<const commit::raft::Group*>(core->instance({}, true)) : nullptr;
    if (!group) return RaftRole::none;
    if (group->role() == Role::follower) return RaftRole::follower;
    if (group->role() == Role::hopeful) return RaftRole::pre_candidate;
    return group->role() == Role::candidate ? RaftRole::candidate : RaftRole::leader;
}

}  // namespace

Text progress_text(Progress progress) {
    switch (progress) {
        case Progress::none:
            break;
        case Progress::active:
            return msg("active");
        case Progress::waiting_for_lock:
            return msg("waiting for a lock");
        case Progress::prepared:
            return msg("prepared");
        case Progress::pre_committed:
            return msg("pre-committed");
        case Progress::pre_aborted:
            return msg("pre-aborted");
        case Progress::committed:
            return msg("committed");
        case Progress::aborted:
            return msg("aborted");
    }
    return msg("idle");
}

NodeStates::NodeStates(const ScenarioPlan& plan, World& world) : m_world(world) {
    using Role = NodeSituation::Role;
    for (const NodeId id : world.nodes()) {
        const runtime::CoreConfig& config = m_configs[id] = world.core(id)->config();
        NodeSituation& node = m_nodes.emplace_back();
        node.node = id;
        node.role = config.participates() ? Role::participant : id == world.coordinator() ? Role::coordinator : Role::manager;
        if (id == commit::etcd::store_node()) node.title = config.shape->members.back().title;
        for (const auto& member : plan.setup.members)
            if (member.node == id) node.title = member.title;
    }
    std::ranges::stable_sort(m_nodes, {}, &NodeSituation::role);
}

void NodeStates::update() {
    for (; m_read < m_world.trace().size(); ++m_read) read(m_world.trace()[m_read]);
}

void NodeStates::read(const Event& event) {
    using events::EventKind;
    if (event.kind == EventKind::crash) {
        const std::uint64_t kept = m_world.disk(event.node).durable_lsn();
        std::erase_if(m_ballots[event.node], [&](const auto& logged) { return logged.first > kept; });
        for (auto& [key, known] : m_known) {
            if (key.first != event.node) continue;
            std::erase_if(known.records, [&](const Logged& logged) { return logged.lsn > kept; });
            known.aborted = known.read_only = false;
        }
    }
    if (const events::Record* record = event.kind == EventKind::append ? event.record() : nullptr; record && record->agreement) {
        using enum events::RecordKind;
        if (record->kind == raft_term || record->kind == promised || record->kind == accepted || record->kind == elected)
            m_ballots[event.node][event.lsn] = record->agreement->ballot;
    }
    if (event.xid.empty()) return;
    const events::Note* note = event.note();
    if (event.kind == EventKind::submit && note && note->payment) m_payments.push_back({event.xid, note->payment});
    // A node that hosts both halves of a payment is shown as a participant.
    const bool participant = m_configs.at(event.node).participates();
    Known& known = m_known[{event.node, event.xid}];
    if (event.kind == EventKind::decide && !participant && note->outcome == events::Outcome::abort) known.aborted = true;
    if (event.kind == EventKind::vote && note->vote == events::Vote::read_only) known.read_only = true;
    if (event.kind != EventKind::append || event.record()->coordinator == participant) return;
    const events::Record& record = *event.record();
    const auto heuristic = record.kind == events::RecordKind::heuristic ? record.heuristic : events::Heuristic::none;
    if (const Progress progress = progress_after(record); progress != Progress::none)
        known.records.push_back({event.lsn, record.forced, progress, heuristic});
}

const events::Payment* NodeStates::payment(const Xid& xid) const {
    const auto found = std::ranges::find(m_payments, xid, &SubmittedPayment::xid);
    return found == m_payments.end() ? nullptr : found->payment.get();
}

PaymentAtNode NodeStates::payment_at(const NodeSituation& node, const SubmittedPayment& submitted) const {
    static const Known nothing;
    const auto found = m_known.find({node.node, submitted.xid});
    const Known& known = found == m_known.end() ? nothing : found->second;
    PaymentAtNode at;
    at.reference = events::best_reference(*submitted.payment);
    for (const Logged& logged : known.records) {
        if (logged.forced && logged.lsn > m_world.disk(node.node).durable_lsn()) break;  // the node waits for this record
        if (logged.progress != Progress::active || at.progress == Progress::none) at.progress = logged.progress;
        if (logged.heuristic != events::Heuristic::none) at.heuristic = logged.heuristic;
    }
    const runtime::Core* core = m_world.core(node.node);
    if (!core) return at;
    const bool participant = node.role == NodeSituation::Role::participant;
    const commit::Machine* machine = core->instance(submitted.xid, !participant);
    if (known.aborted && at.progress == Progress::active) at.progress = Progress::aborted;
    if (at.progress == Progress::none && machine) {
        const bool waits = participant && machine->phase() == commit::Phase::active && core->books().holds(submitted.xid);
        at.progress = waits ? Progress::waiting_for_lock : Progress::active;
    } else if (at.progress == Progress::none && found != m_known.end() && !known.read_only && core->finished(submitted.xid)) {
        at.progress = Progress::aborted;  // before it voted
    } else if (at.progress == Progress::active && !machine && core->started()) {
        at.progress = Progress::none;  // it has forgotten the payment without logging an outcome
    }
    at.blocked = participant && at.progress != Progress::active && waits_for_repair(m_world, node.node, submitted.xid);
    return at;
}

std::vector<NodeSituation> NodeStates::nodes() const {
    const commit::Declared& protocol = commit::declared_of(m_world.protocol().name);
    std::vector<NodeSituation> nodes = m_nodes;
    for (NodeSituation& node : nodes) {
        const runtime::Core* core = m_world.core(node.node);
        node.up = core != nullptr;
        node.raft_role = raft_role_of(core);
        node.leader = core && core->leadership().term != 0 &&
                      (protocol.replicates ? core->leadership().leader == node.node : core->leadership().established);
        if (const auto logged = m_ballots.find(node.node); logged != m_ballots.end() && !logged->second.empty())
            (protocol.replicates ? node.term : node.ballot) = logged->second.rbegin()->second;
        for (const NodeSituation& other : m_nodes)
            if (!m_world.network().open(node.node, other.node)) node.unreachable.push_back(other.node);
        for (const SubmittedPayment& submitted : m_payments) node.payments.push_back(payment_at(node, submitted));
    }
    return nodes;
}

std::vector<AccountSituation> NodeStates::accounts(NodeId node) const {
    std::vector<AccountSituation> accounts;
    const auto list = [&](const runtime::Books& books) {
        for (const events::AccountLine& line : books.lines()) {
            const std::int64_t held = books.ledger().find(line.name())->held_minor;
            accounts.push_back({line.account, line.holder, {line.posted_minor, line.currency}, {held, line.currency}});
        }
    };
    runtime::Outputs unused;
    if (const runtime::Core* core = m_world.core(node))
        list(core->books());
    else if (const auto recovered = runtime::Core::recover(m_configs.at(node), m_world.disk(node).recover(), 0, unused))
        list(recovered->books());
    return accounts;
}

}  // namespace indoubt::simulation
