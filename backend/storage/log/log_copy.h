// SPDX-License-Identifier: GPL-3.0-or-later
// Copies a node's log up to a point in time into a new file, and restores a log from such a copy. Records are streamed while the node keeps
// writing, so the length of the log affects neither the node nor memory use. Blocking; any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <string>

#include "base/ids.h"
#include "base/result.h"

namespace indoubt::storage {

struct LogCopy {
    std::uint64_t last_lsn = 0;  // 0: the log had no record then, or none that can be read
    std::uint64_t snapshot_lsn = 0;
    base::Incarnation last_life = 0;  // the last incarnation that had begun by then
    std::string damage;               // why records are missing; empty if none are
    std::uint64_t written_lsn = 0;    // if records are missing: an LSN that the node had written. It is `last_lsn` if
                                      // only old ones are, which the snapshot replaces.
};

// A node keeps only its latest snapshot, so a backup sets aside those of all logs before it copies any record. This writes the one that a
// copy up to `until_hlc` can use, if any, to the new file `to`. It is `replaced` if the node has only a later one by now. Fails if `to`
// cannot be written.
enum class SnapshotState : std::uint8_t { current, replaced };
base::Result<SnapshotState> set_snapshot_aside(const std::string& from, std::int64_t until_hlc, const std::string& to);

// Omits the records after `until_hlc`, and verifies all others. If a snapshot covers the damage of a log, the copy lacks only
// the damaged records. Otherwise it holds the readable prefix. `to` is a new file
// that only its owner can access, and is on disk on return. Fails if it cannot be written. The snapshot comes from the file that
// set_snapshot_aside() wrote, or else from the log. It follows the records, so that they have the same offsets in every copy.
base::Result<LogCopy> copy_log(const std::string& from, std::int64_t until_hlc, const std::string& to,
                               const std::function<bool(std::uint64_t records)>& progress, const std::string& snapshot_file = {});

// An incarnation number for a copy that runs beside its original. The original will not reach it, so the two never issue the same XID. An
// XID has room for 2^24 incarnations; each copy of a copy uses at most a sixteenth of the remaining range.
base::Incarnation copied_life(base::Incarnation last_life, std::uint64_t random);

// Makes a file that copy_log wrote the log of a node. The node's next start knows the log's length, and uses incarnations after
// `last_life`. If records are missing, that start detects it: `last_lsn` is then an LSN that the node had written, and the file may not
// exist.
base::Result<> adopt_log(const std::string& database, std::uint64_t last_lsn, base::Incarnation last_life);

}  // namespace indoubt::storage
