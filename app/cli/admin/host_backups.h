// SPDX-License-Identifier: GPL-3.0-or-later
// Restores one host of a cluster on several hosts, which --cluster names.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "storage/backup/manifest.h"

namespace indoubt::cli {

// Restores the part of the host that the cluster file belongs to, and prepares etcd. The result lists only that host's logs.
base::Result<backup::Manifest> restore_host(const std::string& cluster_file, const std::string& directory, const std::string& data);

}  // namespace indoubt::cli
