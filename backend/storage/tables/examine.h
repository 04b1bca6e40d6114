// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a log at startup, before anything is changed. SQLite checkpoints a write-ahead log into whatever database is beside it. That
// corrupts both if they do not belong together, as when an old copy was restored and the newer write-ahead log was left in place. So the
// log is first read as it would be after the checkpoint, without side effects, and a rejection leaves every file unchanged. Internal to
// storage/.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/ports/ports.h"

namespace indoubt::storage {

struct Examined {
    bool read = false;    // false: it is new, or has to be migrated before its records can be read
    bool logged = false;  // it has a write-ahead log, so it was not closed cleanly
    ports::Recovered recovered;
    std::vector<std::string> remarks;
};
// `remembered`: the file beside the log records that the database was created, and its length. Otherwise, and if both files are small, the
// checkpoint is tried on a copy, whose path is `trial`, unless that is empty.
base::Result<Examined> examine(const std::string& path, bool remembered, const std::string& trial);

// Describes what the file beside a log records but the log lacks; empty if nothing is wrong. A log that was created here and is now missing
// or empty must not be treated as a new node, which would forget its promises.
Text what_is_lost(const std::string& path, bool was_made);
Text what_is_older(const std::string& path, std::uint64_t last, std::uint64_t durable);
// For a copy of a running node's files, in which the file beside the log was copied later and is ahead of the log.
Text what_is_copied(const std::string& path, std::uint64_t last, std::uint64_t durable);

// The advice with which every message about damaged or incomplete files ends.
Text put_back(const std::string& path);

}  // namespace indoubt::storage
