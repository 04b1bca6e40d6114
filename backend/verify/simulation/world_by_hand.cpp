// SPDX-License-Identifier: GPL-3.0-or-later
// A simulated cluster in which nothing happens by itself: the operations that the stepper is made of.
#include <algorithm>

#include "base/text.h"
#include "engine/commit/raft/raft.h"
#include "verify/simulation/world.h"

namespace indoubt::simulation {

void World::take_over() {
    m_by_hand = true;
    m_network.by_hand = true;
    for (auto& [id, node] : m_nodes) node->disk.by_hand = true;
}

// A replica whose disk has lied may be told what its own log rules out. Live, it stops the process rather than go on; here it stops alone.
bool World::hand_over(const events::Envelope& envelope) {
    Node& node = at(envelope.message->to);
    const commit::Machine* group = node.driver && envelope.message->xid.empty() ? node.driver->core().instance(Xid{}, true) : nullptr;
    if (!group || !commit::raft::contradicts(*group, *envelope.message)) return deliver(node, events::Envelope(envelope));
    crash(node.id, msg("stopped: a message from %1 contradicts its own log", envelope.message->from.name()));
    return true;
}

bool World::sync_now(NodeId id) {
    Node& node = at(id);
    if (!node.driver) return false;
    node.disk.sync_now();
    return true;
}

bool World::time_out(NodeId id, const Xid& xid, bool coordinator, commit::TimerKind kind) {
    Node& node = at(id);
    const auto meant = [&](const runtime::PendingTimer& timer) { return timer.xid == xid && timer.coordinator == coordinator && timer.kind == kind; };
    if (std::ranges::none_of(armed_timers(id), meant)) return false;
    after_step(node, node.driver->fire_now(xid, coordinator, kind));
    return true;
}

std::vector<runtime::PendingTimer> World::armed_timers(NodeId id) const {
    return running(id) ? at(id).driver->armed_timers() : std::vector<runtime::PendingTimer>{};
}

bool World::vote(NodeId id, const Xid& xid, const events::Payment& payment, events::Vote vote) {
    commit::LocalVote local{vote};
    if (vote == events::Vote::no)  // A queued request would be retried after an injected fault.
        local.refusal = payment.queued ? events::Refusal::declined : events::Refusal::injected;
    return deliver(at(id), runtime::ExternalVote{xid, local, std::make_shared<const events::Payment>(events::branch_of(payment, id))});
}

void World::lose(const events::Envelope& envelope) {
    const NodeId witness = running(envelope.message->from) ? envelope.message->from : envelope.message->to;
    if (running(witness)) deliver(at(witness), runtime::Lost{envelope});
}

void World::greet(NodeId id, NodeId to) {
    if (up(id)) deliver(at(to), runtime::PeerUp{id, at(id).incarnation});
}

bool World::cut_power(NodeId id, std::size_t kept, std::size_t lost) {
    Node& node = at(id);
    if (!node.driver) return false;
    node.disk.crash_keeps = kept;
    node.disk.crash_loses = lost;
    crash(id, lost > 0 ? msg("the disk lost synced records") : msg("power failure"));
    return true;
}

bool World::report_down(NodeId id, NodeId down) { return deliver(at(id), runtime::PeerDown{down}); }

}  // namespace indoubt::simulation
