// SPDX-License-Identifier: GPL-3.0-or-later
// What is to be started: as the options say; where they say nothing, as the directory was made and as it was last started.
#pragma once
#include "cluster/config/data_directory.h"
#include "cluster/config/options.h"

namespace indoubt::cluster {

struct Plan {
    events::ClusterShape shape;  // without an identity yet
    Started started;             // to be remembered once it runs
};
// Errors: FAILED_PRECONDITION, the directory holds a cluster of another shape, with the option that is right; INVALID_ARGUMENT.
base::Result<Plan> plan_of(const ClusterOptions& options, const DataDirectory& directory);

}  // namespace indoubt::cluster
