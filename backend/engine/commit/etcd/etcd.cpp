// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/etcd.h"

#include "engine/commit/etcd/coordinator.h"
#include "engine/commit/etcd/decision_log.h"
#include "engine/commit/etcd/participant.h"
#include "engine/commit/etcd/schedule_replica.h"
#include "engine/commit/etcd/store_machine.h"
#include "engine/commit/raft/raft.h"
#include "engine/commit/two_phase/row.h"

namespace indoubt::commit::etcd {

namespace {

MachineValue make_coordinator(const Context& context, const Xid& xid, const ProtocolChoice& protocol) {
    return MachineValue(std::make_unique<Coordinator>(context, xid, protocol));
}

MachineValue make_participant(const Context& context, const Xid& xid, const ProtocolChoice& protocol) {
    return MachineValue(std::make_unique<Participant>(raft::replicated, context, xid, protocol));
}

MachineValue make_group(const Context& context, const ProtocolChoice& protocol) {
    if (context.self == store_node()) return MachineValue(std::make_unique<StoreMachine>());
    if (context.shape && context.shape->managers().size() > 1) return MachineValue(std::make_unique<ScheduleReplica>(context, protocol));
    return MachineValue(std::make_unique<DecisionLog>(context, protocol));
}

Leadership leads(const Machine& group) {
    const auto* replica = dynamic_cast<const ScheduleReplica*>(&group);
    const auto* log = replica ? &replica->decisions() : dynamic_cast<const DecisionLog*>(&group);
    return log ? log->leadership() : Leadership{};
}

// etcd counts as one node with one forced write. Its own replication and the periodic cleanup are not counted.
std::optional<CostFigures> cost(const CostQuestion& question) {
    const std::uint32_t n = question.participants;
    if (question.noes + question.readers > 0 || question.colocated || question.convention == Convention::unacknowledged)
        return std::nullopt;
    if (question.convention == Convention::as_built) return CostFigures{4 * n + 2, 5, 2 * n + 1};
    return CostFigures{3 * n + 1, 6, n + 1};
}

}  // namespace

Protocol etcd_two_phase() {
    Protocol protocol{"etcd-2pc", translatable("two-phase commit with decisions in etcd"), true, make_coordinator, make_participant};
    protocol.presume = raft::raft_two_phase().presume;  // It answers for branches. DecisionLog answers for coordinators.
    protocol.make_group = make_group;
    protocol.leads = leads;
    protocol.alone_presumes_abort = false;
    protocol.declared = {.decides_elsewhere = true,
                         .uses_store = true,
                         .delays = 5,
                         .keepers = Keepers::managers,
                         .formula = "4N+2 / 5 / 2N+1",
                         .cost = cost};
    protocol.explained.rules = {
        two_phase::explained({}).rules.front(),
        msg("Any coordinator can accept payments. If all branches vote YES, the coordinator stores COMMIT in etcd before it sends it."),
        msg("To take over, another coordinator closes the failed one's incarnation in etcd, which then rejects its writes. Payments with a "
            "stored COMMIT commit, and the others abort.")};
    protocol.explained.blocks = {msg("When etcd has no majority or is full, or when a branch cannot reach any coordinator.")};
    protocol.explained.breaks = {two_phase::explained({}).breaks.front(),
                                 msg("Never restore etcd from a snapshot, because that loses decisions.")};
    return protocol;
}

}  // namespace indoubt::commit::etcd
