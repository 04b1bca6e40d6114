// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/config/log_shape.h"

#include <algorithm>

#include "base/strings.h"
#include "base/text.h"
#include "engine/commit/machine.h"

namespace indoubt::cluster {

using events::RecordKind;

// The first record of a log is its shape; a log whose first records are gone has it in the snapshot. Each record names its writer.
LogShape LogShape::of(const events::Event* first, const ports::Recovered& recovered) {
    LogShape shape;
    const auto look = [&](const events::Record* record) {
        if (!record) return;
        if (!shape.cluster && record->kind == RecordKind::shape) shape.cluster = record->shape;
        if (record->kind == RecordKind::shape) shape.latest = record->shape;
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

base::Result<> LogShape::is_of(base::NodeId node, const std::string& database) const {
    if (writer.empty() || writer == node) return base::Ok{};
    return base::failed_precondition(
        msg("the database %1 contains the log of node %2, not of %3, so its balances and votes would be counted twice; restore the "
            "original file",
            database, writer.name(), node.name()));
}

base::Error of_another_cluster(const std::string& database) {
    return base::failed_precondition(msg(
        "the database %1 belongs to a different cluster than the other databases in its directory; restore the original file", database));
}

// The environment protects production from fault injection, so it cannot change after the directory is created.
base::Result<> LogShape::fits(const events::ClusterShape& wanted, const std::string& database, bool moved) const {
    if (const auto protocol = commit::find_protocol(wanted.protocol.name); of_a_group && protocol.ok() && !(*protocol)->make_group)
        return base::failed_precondition(
            msg("the database %1 contains decisions of a replicated coordinator that branches may still need; start the cluster with "
                "--protocol raft-2pc. Individual payments can still use another protocol",
                database));
    if (!cluster) return base::Ok{};
    const events::ClusterShape& last = latest ? *latest : *cluster;
    const bool used_store = commit::declared_of(last.protocol.name).uses_store;
    const bool may_grow = moved && !used_store && !of_a_group;
    // Branches may still need decisions from the place where the earlier protocol kept them.
    if (used_store != commit::declared_of(wanted.protocol.name).uses_store && !may_grow)
        return base::failed_precondition(msg("the database %1 was created with the protocol %2, which cannot be changed to %3", database,
                                             last.protocol.name, wanted.protocol.name));
    // The latest start also has the banks that were added.
    const events::ClusterShape& grown = latest && latest->members.size() > cluster->members.size() ? *latest : *cluster;
    for (const auto& member : grown.members) {
        const bool kept =
            std::any_of(wanted.members.begin(), wanted.members.end(), [&](const auto& other) { return other.node == member.node; });
        if (kept) continue;
        return base::failed_precondition(
            msg("node %1 is missing: the database %2 belongs to a cluster that includes it, and its accounts would be lost; start the "
                "cluster with --participants %3",
                member.node.name(), database,
                std::ranges::count_if(grown.members, [&](const auto& one) { return grown.participates(one.node); })));
    }
    for (const auto& member : grown.members) {
        if (member.accounts.empty() != wanted.has_external_accounts(member.node)) continue;
        return base::failed_precondition(
            member.accounts.empty()
                ? msg("the database %1 was created with the built-in ledger at %2, whose balances and open payments cannot move to "
                      "external accounts; choose a new directory with --data",
                      database, member.node.name())
                : msg("the database %1 was created with external accounts at %2, whose balances and open payments cannot move to the "
                      "built-in ledger; specify their address again",
                      database, member.node.name()));
    }
    // A value accepted by a majority is safe only while the set of acceptors or replicas stays the same.
    if (last.managers() != wanted.managers() && !(may_grow && last.managers().size() == 1)) {
        const std::string names = base::join(last.managers(), ", ", &base::NodeId::name);
        const bool colocated = std::any_of(last.members.begin(), last.members.end(),
                                           [](const auto& member) { return member.role == events::ClusterShape::both; });
        const std::size_t faults = last.managers().size() / 2;
        return base::failed_precondition(
            colocated ? msg("the database %1 was created with the coordinator nodes %2; start the cluster with --faults %3 --colocated",
                            database, names, faults)
                      : msg("the database %1 was created with the coordinator nodes %2; start the cluster with --faults %3 and without "
                            "--colocated",
                            database, names, faults));
    }
    if (cluster->environment == wanted.environment) return base::Ok{};
    return base::failed_precondition(
        msg("the database %1 belongs to the environment '%2', not '%3'; start it with --environment %4, or choose another directory",
            database, cluster->environment, wanted.environment, cluster->environment));
}

}  // namespace indoubt::cluster
