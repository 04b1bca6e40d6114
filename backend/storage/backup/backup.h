// SPDX-License-Identifier: GPL-3.0-or-later
// Backs up a running cluster, and restores a data directory from a backup.
//
// All logs are cut at one hybrid clock time (OperatorService.CutLogs). A record is later than every record that it depends on, so the copy
// is consistent, and each saved log is a prefix of the original. This is the state after a power failure of all nodes at that time, from
// which a cluster recovers normally.
//
// A damaged log does not prevent the others from being saved. After a restore, its node stays down until an operator accepts the loss, and
// then recovers what the other logs prove.
#pragma once
#include <filesystem>
#include <functional>

#include "storage/backup/manifest.h"
#include "storage/backup/verify.h"

namespace indoubt::backup {

struct Source {
    std::filesystem::path data_directory;
    std::vector<LogFile> logs;
    std::int64_t hlc = 0;  // the time of the cut
    std::uint64_t identity = 0;
    std::string name;  // of the cluster
};
using Progress = std::function<bool(std::uint64_t records)>;  // false cancels the work

// `directory` must be new or empty, and a failed backup leaves nothing in it. Errors: FAILED_PRECONDITION if it is not empty, DATA_LOSS if
// no log can be read. `cut` is called again if a node replaces its snapshot before the backup has read it.
using Cut = std::function<base::Result<Source>()>;
base::Result<Manifest> back_up(const Cut& cut, const std::filesystem::path& directory, const Progress& progress);
// For logs that are not being written.
base::Result<Manifest> back_up(const Source& source, const std::filesystem::path& directory, const Progress& progress);

// Checks that every file matches the manifest. An error names the file that does not.
base::Result<Manifest> check_backup(const std::filesystem::path& directory);
bool is_backup(const std::filesystem::path& directory);
// The backup's logs, as input for verify().
std::vector<LogFile> logs_of(const Manifest& manifest, const std::filesystem::path& directory);

// What one host of a cluster takes from a backup.
struct HostPart {
    std::vector<NodeId> nodes;
    bool gateway = false;                    // it gets the settings and the journal, and its mirrors start empty
    std::function<base::Result<>()> finish;  // the last step, without which the directory is not usable
    bool replaces = false;                   // the original never runs again, so notifications and subscriptions stay on
};

// `data` must be new or empty. The restored nodes use incarnations that the original will not reach, so that no XID is issued by both.
base::Result<Manifest> restore(const std::filesystem::path& directory, const std::filesystem::path& data,
                               const std::optional<HostPart>& host = std::nullopt, const Progress& progress = {});

// Creates a directory that only its owner can access, and fails if it exists and is not empty.
base::Result<> make_empty(const std::filesystem::path& directory);
void clear(const std::filesystem::path& directory);  // removes its contents

}  // namespace indoubt::backup
