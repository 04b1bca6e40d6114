// SPDX-License-Identifier: GPL-3.0-or-later
// Determines the cluster to start. Options take precedence, and unset ones default to how the directory was created and last started.
#pragma once
#include "cluster/config/data_directory.h"
#include "cluster/config/options.h"

namespace indoubt::cluster {

struct Plan {
    events::ClusterShape shape;  // without an identity yet
    Started started;             // saved once the cluster runs
};
// Errors: FAILED_PRECONDITION if the directory holds a cluster of another shape, naming the correct option; INVALID_ARGUMENT.
base::Result<Plan> plan_of(const ClusterOptions& options, const DataDirectory& directory);

}  // namespace indoubt::cluster
