// SPDX-License-Identifier: GPL-3.0-or-later
// Whose log a file holds, in which cluster it was made, and whether it fits the one that is to be started. Internal to cluster.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "engine/ports/ports.h"

namespace indoubt::cluster {

struct LogShape {
    base::NodeId writer;                                           // empty: nobody has written anything yet
    std::shared_ptr<const events::ClusterShape> cluster;           // as the log tells it; null: it is new
    bool of_a_group = false;                                       // it holds decisions of a replicated coordinator
    bool has_lived = false;                                        // it tells of more than starts: accounts, payments, orders
    std::shared_ptr<const events::ClusterShape> latest = nullptr;  // of its last start

    // `first`: the first record of the whole log, which a snapshot may have replaced in `recovered`.
    static LogShape of(const events::Event* first, const ports::Recovered& recovered);
    // That a cluster of the shape `wanted` may go on with this log. Errors: FAILED_PRECONDITION, with the option that is right.
    base::Result<> fits(const events::ClusterShape& wanted, const std::string& database) const;
};

base::Error of_another_cluster(const std::string& database);

}  // namespace indoubt::cluster
