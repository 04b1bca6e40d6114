// SPDX-License-Identifier: GPL-3.0-or-later
// A copy of a running cluster, and a data directory made from it.
//
// All logs are cut at one moment of the hybrid clock (OperatorService.CutLogs): what is later is left out. A record bears a later time than
// all that it rests on, wherever that was written, so nothing in the copy rests on something that is not; and every log is a beginning of
// what its node wrote. That is what the disks hold after a power cut of all nodes at that moment, from which a cluster starts as ever.
//
// A damaged log does not keep the others from being saved. The directory made from such a backup is that of a cluster one of whose nodes
// has lost records: it stays down until somebody accepts the loss, and then books again what the others' logs prove.
#pragma once
#include <filesystem>
#include <functional>

#include "storage/backup/manifest.h"
#include "storage/backup/verify.h"

namespace indoubt::backup {

struct Source {
    std::filesystem::path data_directory;
    std::vector<LogFile> logs;
    std::int64_t hlc = 0;  // the moment
    std::uint64_t identity = 0;
    std::string name;  // of the cluster
};
using Progress = std::function<void(std::uint64_t records)>;

// `directory` is new or empty. On an error nothing is left in it. Errors: FAILED_PRECONDITION: it holds something; DATA_LOSS: no log can be
// read.
base::Result<Manifest> back_up(const Source& source, const std::filesystem::path& directory, const Progress& progress);

// Whether every file is there as it was written. Errors name the one that is not.
base::Result<Manifest> check_backup(const std::filesystem::path& directory);
bool is_backup(const std::filesystem::path& directory);
// To be verified.
std::vector<LogFile> logs_of(const Manifest& manifest, const std::filesystem::path& directory);

// `data` is new or empty. Its nodes begin lives that the original will not come to, so that no payment of both bears one XID.
base::Result<Manifest> restore(const std::filesystem::path& directory, const std::filesystem::path& data);

}  // namespace indoubt::backup
