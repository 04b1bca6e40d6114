// SPDX-License-Identifier: GPL-3.0-or-later
// An empty data directory looks like a first start, also if its volume is only not mounted. So the directories of production clusters
// are noted elsewhere: in `indoubt/clusters` below XDG_STATE_HOME, which defaults to ~/.local/state.
#pragma once
#include <filesystem>
#include <string>
#include <vector>

#include "base/ids.h"
#include "base/result.h"
#include "base/text.h"
#include "events/record.h"

namespace indoubt::cluster {

base::Result<> remember_cluster(const std::filesystem::path& data, const events::ClusterShape& shape);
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
// Compares the logs of a stopped directory with the note. It changes nothing, and reads three records of each log.
NoteComparison compare_with_note(const std::filesystem::path& data);
// The error with which a cluster in one process refuses to start.
base::Result<> check_not_outdated(const std::filesystem::path& data, const NoteComparison& comparison,
                                  const std::vector<base::NodeId>& accept_loss);

}  // namespace indoubt::cluster
