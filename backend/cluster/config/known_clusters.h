// SPDX-License-Identifier: GPL-3.0-or-later
// If a volume is not mounted, its data directory is empty or shows the older files below the mount point. Neither can reveal that itself.
// So each directory of a production cluster has a note elsewhere: in `indoubt/clusters` below XDG_STATE_HOME, which defaults to
// ~/.local/state. The note says how far each log went.
#pragma once
#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/result.h"
#include "base/text.h"
#include "cluster/config/found_log.h"

namespace indoubt::cluster {

struct NotedPosition {
    base::Incarnation incarnation = 0;  // of the record
    std::uint64_t lsn = 0;
    friend bool operator==(const NotedPosition&, const NotedPosition&) = default;
};

struct MachineNote {
    std::string cluster;               // its name; empty if there is no note
    std::uint64_t identity = 0;        // of the cluster
    std::uint64_t directory = 0;       // its file identity
    std::set<std::uint64_t> restores;  // the digests of the files `restored` that have been seen there
    std::map<base::NodeId, NotedPosition> logs;
    friend bool operator==(const MachineNote&, const MachineNote&) = default;

    static std::filesystem::path path_for(const std::filesystem::path& data);
    // A backup that was newly restored into the directory is older on purpose, so the result then has no positions.
    static MachineNote read(const std::filesystem::path& data);
    base::Result<> write(const std::filesystem::path& data) const;
    // Describes what the log lacks. Empty if it contains the noted record.
    Text missing_from(base::NodeId node, const LogRecords& log) const;
};

// Fails if the directory has no log, but was that of a production cluster. Call it before writing anything there.
base::Result<> check_no_known_cluster_is_missing(const std::filesystem::path& data);

struct OutdatedLog {
    base::NodeId node;
    Text what;
};

struct NoteComparison {
    enum class Verdict : std::uint8_t {
        current,             // or the machine has no note about this directory
        outdated_logs,       // In one process, these nodes record a loss and are repaired. On a host, they stay down.
        outdated_directory,  // The start is refused unless the loss of every outdated log is accepted.
        another_cluster,     // The start is refused.
    };
    Verdict verdict = Verdict::current;
    std::vector<OutdatedLog> outdated;
    std::filesystem::path note;
    std::string cluster;  // its name
};
// Compares the logs of a stopped directory with the note. It changes nothing, and reads two records of each log.
NoteComparison compare_with_note(const std::filesystem::path& data);
// The error with which a cluster in one process refuses to start.
base::Result<> check_not_outdated(const std::filesystem::path& data, const NoteComparison& comparison,
                                  const std::vector<base::NodeId>& accept_loss);

}  // namespace indoubt::cluster
