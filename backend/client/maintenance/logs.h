// SPDX-License-Identifier: GPL-3.0-or-later
// Backs up and verifies the logs of a running cluster. On several hosts, the logs are those of the primary gateway. The calls block.
#pragma once
#include <filesystem>
#include <vector>

#include "client/api/operator_client.h"
#include "storage/backup/backup.h"

namespace indoubt::maintenance {

using Targets = std::vector<client::Connection>;  // as for client::connect()

struct Backup {
    backup::Manifest manifest;
    backup::Verdict verdict;  // of the files that were written
    // The long logs that have no snapshot. After a restore, their nodes load every record into memory.
    std::vector<base::NodeId> without_snapshot() const;
};
// `directory` must be new or empty, and is left empty by a failure or a cancellation.
base::Result<Backup> back_up(const Targets& cluster, const std::filesystem::path& directory, const backup::Progress& copied,
                             const backup::Progress& verified);

struct Verification {
    backup::Verdict verdict;
    std::string data_directory;  // empty on several hosts
};
base::Result<Verification> verify(const Targets& cluster, const backup::Progress& verified);

// Every problem of the verdict, with the name of its node.
std::vector<std::string> problems_of(const backup::Verdict& verdict);

}  // namespace indoubt::maintenance
