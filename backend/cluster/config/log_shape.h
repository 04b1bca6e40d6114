// SPDX-License-Identifier: GPL-3.0-or-later
// Identifies the node and the cluster that wrote a log, and checks that it fits the cluster being started. Internal to cluster.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "engine/ports/ports.h"

namespace indoubt::cluster {

struct LogShape {
    base::NodeId writer;                                           // empty: the log has no records yet
    std::shared_ptr<const events::ClusterShape> cluster;           // as recorded in the log; null for a new log
    bool of_a_group = false;                                       // it holds decisions of a replicated coordinator
    bool has_lived = false;                                        // it has accounts, payments or operator actions, and not only starts
    std::shared_ptr<const events::ClusterShape> latest = nullptr;  // of its last start

    // `first`: the first record of the whole log, which a snapshot may have replaced in `recovered`.
    static LogShape of(const events::Event* first, const ports::Recovered& recovered);
    base::Result<> is_of(base::NodeId node, const std::string& database) const;  // FAILED_PRECONDITION if another node has written it
    // Checks that a cluster of shape `wanted` may use this log. Errors: FAILED_PRECONDITION, naming the correct option.
    // `moved`: it was restored for a move to several hosts, which may add coordinators and etcd. The restore has rebuilt its index of keys.
    base::Result<> fits(const events::ClusterShape& wanted, const std::string& database, bool moved = false) const;
};

base::Error of_another_cluster(const std::string& database);

}  // namespace indoubt::cluster
