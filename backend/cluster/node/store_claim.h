// SPDX-License-Identifier: GPL-3.0-or-later
// What a participant remembers about its store, in a file beside its log.
#pragma once
#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "base/result.h"

namespace indoubt::cluster {

// A PREPARED record or a compensation. The time also shows whether the log still has the same record there.
struct LogPoint {
    std::uint64_t lsn = 0;
    std::int64_t hlc = 0;
    bool operator==(const LogPoint&) const = default;
};

// Rows that the store wrote after all commits that the log has up to `until` (store_lineage.h).
struct StoreLineage {
    LogPoint until = {};
    std::map<std::string, std::string> versions = {};  // ports::CommittedBranch, by id
    bool operator==(const StoreLineage&) const = default;
};

struct StoreClaim {
    // `none` follows an upgrade or a restore. With `fresh`, the first store that is reached becomes the participant's.
    enum class Kind : std::uint8_t { none, fresh, claimed, unchecked };
    Kind kind = Kind::none;

    // These are from the last audit that found no loss.
    std::string server = {}, run = {}, journal = {};  // ports::AccountsServer
    std::int64_t server_mark = 0;                     // names the id that was written when `run` last changed; 0: none
    LogPoint pruned = {};                             // The store need not have the branches up to here.
    bool in_step = false;                             // No comparison has found a difference since.
    StoreLineage lineage = {};                        // as of the last Recover

    static StoreClaim read(const std::filesystem::path& log);
    base::Result<> write(const std::filesystem::path& log) const;
    bool operator==(const StoreClaim&) const = default;
};

}  // namespace indoubt::cluster
