// SPDX-License-Identifier: GPL-3.0-or-later
// Logs that pack their old records early, for tests that need blocks without writing thousands of records.
#pragma once
#include <chrono>
#include <string>
#include <thread>

#include "storage/log/sqlite_log.h"

namespace indoubt::tests {

inline storage::LogOptions packing_soon(std::size_t block_records = 16) {
    storage::LogOptions options;
    options.settle_ms = 0;
    options.index_quiet_ms = 0;
    options.unpacked_records = 5;
    options.block_records = block_records;
    options.packing_lag_records = 0;
    return options;
}

// Waits until no further block can be made. Returns false on timeout.
inline bool wait_packed(const storage::SqliteLog& log, const storage::LogOptions& options, int most_ms = 20000) {
    for (int waited = 0; waited < most_ms; waited += 5) {
        const auto stats = log.stats();
        if (stats.packed_lsn + options.unpacked_records + options.block_records > stats.synced_lsn) return true;
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    return false;
}

// Packs a closed log except for its last records. Returns the number of records in blocks, or 0 on failure.
inline std::uint64_t pack_log(const std::string& path, std::size_t block_records = 16) {
    const auto options = packing_soon(block_records);
    auto opened = storage::SqliteLog::open(path, options, {});
    if (!opened.ok() || !wait_packed(*opened->log, options)) return 0;
    opened->log->close();
    return opened->log->stats().packed_lsn;
}

}  // namespace indoubt::tests
