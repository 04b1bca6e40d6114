// SPDX-License-Identifier: GPL-3.0-or-later
// Backup and restore for a cluster on several hosts, which --cluster names.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "storage/backup/manifest.h"

namespace indoubt::cli {

base::Result<backup::Manifest> download_backup(const Context& context, const std::string& directory);
// Restores the part of the host that the cluster file belongs to, and prepares etcd. The result lists only that host's logs.
base::Result<backup::Manifest> restore_host(const std::string& cluster_file, const std::string& directory, const std::string& data);

}  // namespace indoubt::cli
