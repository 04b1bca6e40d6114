// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/log_shape.h"

#include <algorithm>

#include "engine/commit/machine.h"

namespace indoubt::cluster {

using events::RecordKind;

// The first record of a log is its shape; a log whose first records are gone has it in the snapshot. Each record names its writer.
LogShape LogShape::of(const events::Event* first, const ports::Recovered& recovered) {
    LogShape shape;
    const auto look = [&](const events::Record* record) {
        if (!record) return;
        if (!shape.cluster && record->kind == RecordKind::shape) shape.cluster = record->shape;
        shape.of_a_group = shape.of_a_group || record->kind == RecordKind::raft_term || record->kind == RecordKind::raft_entries ||
                           record->kind == RecordKind::raft_snapshot;
        shape.has_lived = shape.has_lived || (record->kind != RecordKind::shape && record->kind != RecordKind::incarnation);
    };
    const auto look_at = [&](const events::Event& event) {
        look(event.record());
        if (shape.writer.empty()) shape.writer = event.node;
    };
    if (first) look_at(*first);
    for (const auto& record : recovered.snapshot) look(record.get());
    for (const auto& event : recovered.tail) look_at(*event);
    return shape;
}

// The environment guards production against faults: a directory stays what it was when it was made.
base::Result<> LogShape::fits(const events::ClusterShape& wanted, const std::string& database) const {
    if (const auto protocol = commit::find_protocol(wanted.protocol.name); of_a_group && protocol.ok() && !(*protocol)->make_group)
        return base::failed_precondition("the database " + database +
                                         " holds the decisions of a replicated coordinator, and branches may still ask for them; start the "
                                         "cluster with --protocol raft-2pc. A single payment may choose another protocol");
    if (!cluster) return base::Ok{};
    for (const auto& member : cluster->members) {
        const bool kept =
            std::any_of(wanted.members.begin(), wanted.members.end(), [&](const auto& other) { return other.node == member.node; });
        if (kept) continue;
        return base::failed_precondition("node " + member.node.name() + " is missing: the database " + database +
                                         " was made in a cluster with it, and what it held would be gone without a word; start it with "
                                         "--participants " +
                                         std::to_string(std::count_if(cluster->members.begin(), cluster->members.end(),
                                                                      [&](const auto& one) { return cluster->participates(one.node); })));
    }
    // What a majority of the managers has accepted stands only while they are the same.
    if (cluster->managers() != wanted.managers()) {
        std::string names;
        for (const base::NodeId manager : cluster->managers()) names += (names.empty() ? "" : ", ") + manager.name();
        const bool colocated = std::any_of(cluster->members.begin(), cluster->members.end(),
                                           [](const auto& member) { return member.role == events::ClusterShape::both; });
        return base::failed_precondition("the database " + database + " was made in a cluster with the managers " + names +
                                         "; start it with --faults " + std::to_string(cluster->managers().size() / 2) +
                                         (colocated ? " --colocated" : " and without --colocated"));
    }
    if (cluster->environment == wanted.environment) return base::Ok{};
    return base::failed_precondition("the database " + database + " belongs to the environment '" + cluster->environment + "', not '" +
                                     wanted.environment + "'; start it with --environment " + cluster->environment +
                                     ", or choose another directory");
}

}  // namespace indoubt::cluster
