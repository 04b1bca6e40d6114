// SPDX-License-Identifier: GPL-3.0-or-later
// Copies records from one log to a new one, for a backup or to salvage the readable part of a damaged log. Internal to storage/.
#pragma once
#include <cstdint>
#include <functional>
#include <limits>
#include <string>

#include "storage/tables/log_reader.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// Creates an empty log that only its owner can access. An incomplete copy is useless, so it need not survive a crash before it is synced.
base::Result<Connection> make_log(const std::string& path);
base::Result<> sync_log(const std::string& path);

struct CopiedRecords {
    std::uint64_t last_lsn = 0;
    std::string problem;  // why the next record could not be read; empty if there is none, or it was not wanted
};
// Copies and verifies the records after `after_lsn`, for as long as `wants` returns true. Fails if `to` cannot be written, or if `progress`
// returns false.
base::Result<CopiedRecords> copy_records(Connection& from, Connection& to, const std::function<bool(const StoredRecord&)>& wants,
                                         const std::function<bool(std::uint64_t records)>& progress, std::uint64_t after_lsn = 0);

struct ReadablePart {
    std::uint64_t last_lsn = 0;
    bool to_the_moment = false;  // The schema is readable, and nothing is missing before `until_hlc`.
    static constexpr std::int64_t all = std::numeric_limits<std::int64_t>::max();
};
// Copies the readable beginning of a damaged log to a new log. A foreign write-ahead log would hide the database's own contents, so it is
// read both with and without it. `how` is the mode for opening it with its write-ahead log. Fails if `to` cannot be written.
base::Result<ReadablePart> copy_readable(const std::string& from, Connection::Mode how, std::int64_t until_hlc, const std::string& to);

}  // namespace indoubt::storage
