// SPDX-License-Identifier: GPL-3.0-or-later
// Determines the cluster to start. Options take precedence over the stored configuration, and without one the logs describe the cluster.
#pragma once
#include "cluster/config/data_directory.h"
#include "cluster/config/options.h"

namespace indoubt::cluster {

// Completes the options. Errors: FAILED_PRECONDITION if the directory holds a cluster of another shape, naming the correct option;
// INVALID_ARGUMENT.
base::Result<> complete(ClusterOptions& options, const DataDirectory& directory);

}  // namespace indoubt::cluster
