// SPDX-License-Identifier: GPL-3.0-or-later
// Where the coordinator's half is more than one node: acceptors of Paxos Commit, replicas of a Raft group, and what failure
// detectors report. Nothing here concerns a cluster with a single coordinator and presumed abort.
#include <algorithm>

#include "engine/commit/etcd/store.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"

namespace indoubt::runtime {

// A message may make a coordinator's half here: an acceptor's first vote, a takeover. Never for a transaction that has ended, and
// never for one that this node began itself in this life: those exist, or are over.
bool Core::open_manager(const Key& key, const events::Message& message) {
    if (!key.coordinator || key.xid.coordinator.empty() || !m_config.manages()) return false;
    if (key.xid.coordinator == m_config.self && key.xid.incarnation == m_incarnation) return false;
    if (m_ended.contains(key.xid)) return false;
    auto protocol = commit::find_protocol(message.protocol.name);
    if (!protocol || !(*protocol)->opens) return false;
    const commit::Context ctx = context(key.xid.coordinator);
    if (!(*protocol)->opens(ctx, message)) return false;
    m_instances[key].machine = (*protocol)->make_coordinator(ctx, key.xid, message.protocol);
    if (key.xid.coordinator != m_config.self) m_foreign.insert(key.xid);
    return true;
}

// Where several managers can decide, each remembers what is over: another one may ask for it again.
void Core::over(const Xid& xid, events::Outcome outcome) {
    if (xid.coordinator == m_config.self && !m_several_managers && !m_uses_store) return;
    m_ended.finish(xid, outcome == events::Outcome::commit ? events::Knowledge::committed : outcome == events::Outcome::abort ? events::Knowledge::aborted : events::Knowledge::unknown);
}

// Whoever began them says that all its transactions below this mark are over, acknowledged everywhere: what is kept of them may go.
void Core::ended_elsewhere(const Xid& xid, std::uint64_t low_water, Outputs* outputs) {
    m_ended.low_water(xid.coordinator, xid.incarnation, low_water);
    const Xid first{xid.coordinator, xid.incarnation, 0, xid.cluster}, last{xid.coordinator, xid.incarnation, low_water, xid.cluster};
    if (!outputs) {  // replaying
        std::erase_if(m_instances, [&](const auto& entry) { return entry.first.coordinator && first <= entry.first.xid && entry.first.xid < last; });
        return;
    }
    for (auto at = m_foreign.lower_bound(first); at != m_foreign.end() && *at < last;) {
        const Key key{*at, true};
        ++at;
        const auto found = m_instances.find(key);
        if (found == m_instances.end() || found->second.head < found->second.held.size()) continue;  // something of it still waits for the disk
        finish(key, found->second, 0, *outputs);
    }
}

void Core::tell(const commit::Tell& tell, std::uint64_t token, Outputs& outputs) {
    using commit::ToldKind;
    const Key key{tell.xid, true};
    const events::LogEntry& entry = tell.told.entry;
    if (tell.told.kind == ToldKind::leads) {
        m_owned_term = std::max(m_owned_term, tell.told.term);
        return begin_scheduled(token, outputs);
    }
    if (tell.told.kind == ToldKind::attempted) return on_attempted(entry, token, outputs);
    if (tell.told.kind == ToldKind::known && tell.told.index == 0 && m_scheduled.take(entry)) return;  // of a page
    if (entry.record && tell.told.kind != ToldKind::propose) return tell.told.kind == ToldKind::known ? agreed(tell.told, token, outputs) : not_agreed(entry.record, token, outputs);
    if (tell.told.kind == ToldKind::known) return learn_key(entry, m_now_ns);
    if (tell.told.kind == ToldKind::deposed && tell.xid.empty()) {
        for (const Key& half : sorted_keys()) {
            if (!half.coordinator || half.xid.empty() || m_uses_store) continue;
            silence(m_instances.at(half));
            run(half, tell.told, token, outputs);
        }
        not_agreed(nullptr, token, outputs);
        return;
    }
    if (tell.told.kind == ToldKind::adopt && m_uses_store) {  // etcd keeps a COMMIT for some time after its END.
        if (const auto open = m_instances.find(key); open != m_instances.end()) open->second.outcome = entry.outcome;
        else if (m_ended.contains(tell.xid)) return run({Xid{}, true}, commit::Told{ToldKind::ended, entry}, token, outputs);
    }
    if (tell.told.kind == ToldKind::adopt && !m_instances.contains(key)) {
        const auto protocol = commit::find_protocol(m_config.shape->protocol.name);
        Instance& instance = m_instances[key];
        instance.machine = (*protocol)->make_coordinator(context(tell.xid.coordinator), tell.xid, m_config.shape->protocol);
        instance.outcome = entry.outcome;
        if (!entry.idempotency_key.empty()) instance.key = key_digest(entry.idempotency_key);
        if (instance.key) m_open_keys.emplace(*instance.key, key);
        if (tell.xid.coordinator != m_config.self) m_foreign.insert(tell.xid);
    }
    if (tell.told.kind != ToldKind::propose || tell.told.term == 0) return run(key, tell.told, token, outputs);
    // A machine knows no digests, so they go into the entry here. A decision has that of its payment. An attempt of etcd-2pc has that of
    // its key instead of the key itself, because replicas take the keys in their logs as paid.
    commit::Told told = tell.told;
    const auto began = m_instances.find({entry.xid, true});
    if (began != m_instances.end() && began->second.payment && !entry.end) {
        const base::Digest128 paid =
            m_uses_store ? key_digest(std::exchange(told.entry.idempotency_key, {})) : payment_digest(*began->second.payment);
        told.entry.payment_high = paid.high;
        told.entry.payment_low = paid.low;
    }
    run(key, told, token, outputs);
}

// Messages that only the disk has kept back so far stay unsaid: when it is done their sender leads no more.
void Core::silence(Instance& instance) {
    const auto said = [](const Held& held) { return !held.reply && std::holds_alternative<commit::Send>(held.effect); };
    instance.held.erase(std::remove_if(instance.held.begin() + static_cast<std::ptrdiff_t>(instance.head), instance.held.end(), said), instance.held.end());
}

void Core::learn_key(const events::LogEntry& entry, std::int64_t ended_ns) {
    if (entry.idempotency_key.empty()) return;
    if (entry.end && entry.outcome == events::Outcome::none) {  // of a page: its digest and when it ended
        const auto key = digest_from(entry.idempotency_key);
        if (key && !m_keys.find(*key)) m_keys.put(*key, {entry.xid, static_cast<std::int64_t>(entry.term), {entry.payment_high, entry.payment_low}});
        return;
    }
    m_keys.put(key_digest(entry.idempotency_key), {entry.xid, ended_ns / 1'000'000'000, {entry.payment_high, entry.payment_low}});
}

commit::Leadership Core::leadership() const {
    const auto protocol = commit::find_protocol(m_config.shape->protocol.name);
    const commit::Machine* group = instance(Xid{}, true);
    return group && protocol && (*protocol)->leads ? (*protocol)->leads(*group) : commit::Leadership{};
}

// The Raft group of a cluster that has one is there from the start of every life, with or without records.
void Core::make_group() {
    const auto protocol = commit::find_protocol(m_config.shape->protocol.name);
    const bool is_store = m_uses_store && m_config.self == commit::etcd::store_node();
    if (!protocol || !(*protocol)->make_group || !(m_config.manages() || is_store)) return;
    m_instances[{Xid{}, true}].machine = (*protocol)->make_group(context(m_config.shape->coordinator), m_config.shape->protocol);
}

// A snapshot of the Raft log replaces the earlier Raft records, and a checkpoint of etcd the earlier checkpoint.
void Core::keep_record(Instance& instance, const events::RecordPtr& record) {
    const auto is_checkpoint = [](const events::RecordPtr& one) { return one->kind == events::RecordKind::etcd_checkpoint; };
    if (record->kind == events::RecordKind::raft_snapshot || is_checkpoint(record))
        std::erase_if(instance.records, [&](const events::RecordPtr& earlier) { return is_checkpoint(earlier) == is_checkpoint(record); });
    instance.records.push_back(record);
}

void Core::on_peer_down(const PeerDown& peer, std::uint64_t token, Outputs& outputs) {
    if (!peer.xid.empty()) {
        for (const Key& key : {Key{peer.xid, true}, Key{peer.xid, false}})
            if (m_instances.contains(key)) run(key, commit::Suspect{peer.node}, token, outputs);
        return;
    }
    m_away.insert(peer.node);
    for (const Key& key : sorted_keys()) run(key, commit::Suspect{peer.node}, token, outputs);
}

// A peer that has lived before is back. What was sent to it meanwhile is lost, and a coordinator here that waits for its vote or its ACK
// would find out only when a timer runs out: it sends that peer again what it owes an answer to, as if an operator had asked for it.
// Branches in doubt need no such help: a coordinator that is back tells what it had decided, and they ask by themselves. A message may
// have told of that life before there was a link to it, so the links are counted by themselves.
void Core::on_peer_up(const PeerUp& peer, std::uint64_t token, Outputs& outputs) {
    Incarnation& known = m_peers[peer.node];
    known = std::max(known, peer.incarnation);
    Incarnation& linked = m_linked[peer.node];
    const bool back = linked != 0 && peer.incarnation > linked;
    linked = std::max(linked, peer.incarnation);
    m_away.erase(peer.node);
    if (m_scheduled.waiting() > 0) {
        m_scheduled_tries = 0;  // what hindered them may be over
        try_scheduled_again(token, outputs);
    }
    if (!back) return;
    commit::Order again{};
    again.kind = commit::OrderKind::retry;
    again.only = peer.node;
    for (const Key& key : sorted_keys())
        if (key.coordinator && key.xid.coordinator == m_config.self) run(key, again, token, outputs);
}

// A node may host both halves of one transaction; what is ordered says which is meant.
bool Core::order_for_manager(const OperatorOrder& order) const {
    using commit::OrderKind;
    if (!m_config.manages()) return false;
    if (!m_config.participates()) return true;
    switch (order.kind) {
        case OrderKind::abort: return true;
        case OrderKind::retry: return m_instances.contains({order.xid, true});
        case OrderKind::force_commit:
        case OrderKind::force_rollback:
        case OrderKind::forget:
        case OrderKind::refuse:
        case OrderKind::deliver:
        case OrderKind::deliver_commit:
        case OrderKind::deliver_abort:
        case OrderKind::compensate: return false;
        case OrderKind::note:
        case OrderKind::claim:
        case OrderKind::unmask:
        case OrderKind::release_claim:
        case OrderKind::approve_request:
        case OrderKind::decline_request: break;  // no machine hears of them
    }
    return false;
}

}  // namespace indoubt::runtime
