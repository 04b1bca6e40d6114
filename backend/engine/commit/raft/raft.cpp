// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/raft/raft.h"

#include "base/text.h"
#include "engine/commit/raft/coordinator.h"
#include "engine/commit/raft/group.h"
#include "engine/commit/two_phase/row.h"

namespace indoubt::commit::raft {

namespace {

MachineValue make_coordinator(const Context& context, const Xid& xid, const ProtocolChoice& protocol) {
    return MachineValue(std::make_unique<Coordinator>(context, xid, protocol));
}

MachineValue make_participant(const Context& context, const Xid& xid, const ProtocolChoice& protocol) {
    return two_phase::make_participant(replicated, context, xid, protocol);
}

MachineValue make_group(const Context& context, const ProtocolChoice& protocol) { return MachineValue(std::make_unique<Group>(context, protocol)); }

Leadership leads(const Machine& group) {
    const auto* machine = dynamic_cast<const Group*>(&group);
    return machine ? machine->leadership() : Leadership{};
}

// At a branch only: it keeps a prepared record until it knows the outcome, so COMMIT for one that is gone was done before. What a
// manager may presume depends on who leads, so the group answers that (Group::on_branch).
void presume(const Context& context, const Message& message, Effects& effects) {
    Message reply = Identity{context, message.xid, message.protocol}.to(message.from, message.kind);
    reply.presumed = true;
    if (message.kind == events::MessageKind::commit) {
        reply.kind = events::MessageKind::ack;
    } else if (message.kind == events::MessageKind::peer_inquiry) {
        reply.kind = events::MessageKind::peer_answer;
        reply.knowledge = events::Knowledge::unknown;
    } else {
        return;
    }
    effects.push_back(Send{std::move(reply)});
}

// One entry for the decision, on a majority's disks before anybody hears of it (Ongaro, Ousterhout 2014, section 5.3).
std::optional<CostFigures> cost(const CostQuestion& q) {
    const std::uint32_t n = q.participants, f = q.faults, wait = f > 0 ? 2 : 0;
    if (q.noes + q.readers > 0 || q.colocated || q.convention == Convention::unacknowledged) return std::nullopt;
    if (q.convention == Convention::as_built) return CostFigures{4 * n + 4 * f, 3 + wait, 2 * n + 2 * f + 1};
    return CostFigures{3 * n - 1 + 4 * f, 4 + wait, n + 2 * f + 1};
}

}  // namespace

bool contradicts(const Machine& group, const Message& message) {
    const auto* machine = dynamic_cast<const Group*>(&group);
    return machine && message.xid.empty() && message.agreement && machine->contradicts(message);
}

Protocol raft_two_phase() {
    Protocol protocol{"raft-2pc", translatable("two-phase commit over a Raft-replicated coordinator"), true, make_coordinator, make_participant, presume};
    protocol.make_group = make_group;
    protocol.leads = leads;
    protocol.alone_presumes_abort = false;
    protocol.declared = {.decides_elsewhere = true, .replicates = true, .delays = 5, .keepers = Keepers::managers, .formula = "4N+4F / 5 / 2N+2F+1", .cost = cost};
    protocol.explained = two_phase::explained({msg("The decision log is a Raft group of 2F+1 replicas. A decision is sent only after a "
                                                   "majority has it on disk. A new leader therefore has every decision that may have "
                                                   "been sent, and a deposed leader stops sending.")});
    protocol.explained.blocks = {msg("When more than F of the 2F+1 replicas are unreachable, because no leader can be elected. With F = "
                                     "0, when the coordinator is unreachable.")};
    return protocol;
}

}  // namespace indoubt::commit::raft
