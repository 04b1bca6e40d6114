// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/impossible_faults.h"

#include <algorithm>

#include "engine/commit/etcd/store.h"
#include "engine/commit/machine.h"
#include "engine/runtime/faults.h"

namespace indoubt::runtime {

namespace {

bool may_send(const events::ClusterShape& shape, const commit::Declared& protocol, events::MessageKind kind, base::NodeId from,
              base::NodeId to) {
    using Kind = events::MessageKind;
    const bool to_branch = shape.manages(from) && shape.participates(to), to_manager = shape.participates(from) && shape.manages(to);
    const bool among_branches = shape.participates(from) && shape.participates(to);
    const bool among_managers = shape.manages(from) && shape.manages(to);
    const bool three_phase = protocol.termination != commit::Declared::none;
    switch (kind) {
        case Kind::prepare:
        case Kind::undecided:
            return to_branch;
        case Kind::vote_yes:
        case Kind::vote_no:
        case Kind::vote_read_only:
        case Kind::ack:
        case Kind::inquiry:
            return to_manager;
        case Kind::commit:
        case Kind::abort:
            return to_branch || (three_phase && (to_manager || among_branches));
        case Kind::peer_inquiry:  // In any protocol, a branch asks its peers if the coordinator has lost its records.
        case Kind::peer_answer:
            return among_branches;
        case Kind::pre_commit:
            return three_phase && to_branch;
        case Kind::pre_commit_ack:
            return three_phase && to_manager;
        case Kind::state_request:
            return three_phase && (among_branches || (to_branch && protocol.termination == commit::Declared::sites));
        case Kind::state_report:
            return three_phase && (among_branches || to_manager);
        case Kind::move:
        case Kind::moved:
            return three_phase && among_branches;
        case Kind::phase_1a:
        case Kind::phase_1b:
        case Kind::phase_2a:
        case Kind::phase_2b:
        case Kind::learned:
            return protocol.acceptors && among_managers;
        case Kind::phase_2b_all:
            return protocol.acceptors && to_branch;
        case Kind::raft_request_vote:
        case Kind::raft_vote:
        case Kind::raft_append:
        case Kind::raft_append_reply:
        case Kind::raft_snapshot:
        case Kind::raft_snapshot_reply:
            return (protocol.replicates || protocol.uses_store) && among_managers;
        case Kind::etcd_open:
        case Kind::etcd_append:
        case Kind::etcd_read:
        case Kind::etcd_close:
        case Kind::etcd_delete:
            return protocol.uses_store && shape.manages(from) && to == commit::etcd::store_node();
        case Kind::etcd_reply:
            return protocol.uses_store && from == commit::etcd::store_node() && shape.manages(to);
    }
    return true;
}

// Operator actions and log repair force a branch's records in every protocol.
bool may_force(const events::ClusterShape& shape, const commit::Protocol& entry, std::string_view record, base::NodeId node) {
    const commit::Declared& protocol = entry.declared;
    const bool manager = shape.manages(node), branch = shape.participates(node);
    const bool three_phase = protocol.termination != commit::Declared::none;
    if (record == "END") return false;
    if (record == "BEGIN") return manager && (protocol.collects || protocol.uses_store || protocol.acceptors);
    if (record == "COMMIT") return branch || !protocol.decides_elsewhere;
    if (record == "ABORT") return branch || (protocol.acks_abort && !protocol.presumes_commit) || !entry.payments;
    if (record == "PREPARED" || record == "REFUSED" || record == "DAMAGE" || record == "FORGET" || record.starts_with("HEURISTIC"))
        return branch;
    if (record == "PRE-COMMITTED") return three_phase;
    if (record == "PRE-ABORTED") return branch && three_phase && protocol.termination != commit::Declared::sites;
    if (record == "ELECTED") return branch && protocol.termination == commit::Declared::elected;
    if (record == "ACCEPTED" || record == "PROMISED") return manager && protocol.acceptors;
    if (record.starts_with("RAFT-")) return manager && (protocol.replicates || (protocol.uses_store && shape.managers().size() > 1));
    if (record == "ETCD-CHECKPOINT") return manager && protocol.uses_store;
    if (record == "ETCD-WRITE") return node == commit::etcd::store_node() && protocol.uses_store;
    return true;
}

// Whether the rule's message can travel from `from` to `to`. An empty node is any node.
bool may_travel(const events::ClusterShape& shape, const commit::Declared& protocol, std::string_view message, base::NodeId from,
                base::NodeId to) {
    std::vector<base::NodeId> nodes{commit::etcd::store_node()};
    for (const auto& member : shape.members) nodes.push_back(member.node);
    for (int number = 1; number <= events::message_kinds; ++number) {
        const auto kind = static_cast<events::MessageKind>(number);
        if (message != events::word(kind)) continue;
        for (const base::NodeId sender : nodes)
            for (const base::NodeId recipient : nodes)
                if ((from.empty() || from == sender) && (to.empty() || to == recipient) &&
                    may_send(shape, protocol, kind, sender, recipient))
                    return true;
    }
    return false;
}

}  // namespace

Text why_never_fires(std::string_view text, const events::ClusterShape& shape) {
    const auto rule = parse_fault(text);
    const auto protocol = commit::find_protocol(shape.protocol.name);
    if (!rule || !protocol || rule->what == "any") return {};
    const auto is_member = [&](base::NodeId node) { return shape.manages(node) || shape.participates(node); };
    if (!std::ranges::all_of(rule->nodes(), is_member)) return {};
    const std::string& name = shape.protocol.name;
    base::NodeId from = rule->from, to = rule->to;
    if (rule->act == FaultAct::crash) {
        if (rule->point == FaultPoint::force)
            return may_force(shape, **protocol, rule->what, rule->at) ? Text()
                                                                      : msg("%1 never forces %2 at %3", name, rule->what, rule->at.name());
        (rule->point == FaultPoint::send ? from : to) = rule->at;
    }
    const auto travels = [&](base::NodeId sender, base::NodeId recipient) {
        return may_travel(shape, (*protocol)->declared, rule->what, sender, recipient);
    };
    if (travels(from, to)) return {};
    if (!travels({}, {})) return msg("%1 has no %2 message", name, rule->what);
    if (!travels(from, {})) return msg("%1 never sends %2 from %3", name, rule->what, from.name());
    if (!travels({}, to)) return msg("%1 never sends %2 to %3", name, rule->what, to.name());
    return msg("%1 never sends %2 from %3 to %4", name, rule->what, from.name(), to.name());
}

}  // namespace indoubt::runtime
