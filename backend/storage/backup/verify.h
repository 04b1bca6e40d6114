// SPDX-License-Identifier: GPL-3.0-or-later
// Verifies the logs of all nodes without changing them: the sequence, checksums and contents of the records, the chain of operator actions,
// each snapshot against a replay, and the logs against each other. Memory use does not grow with the logs. Blocking; any thread.
#pragma once
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/wide_sum.h"
#include "storage/backup/cross_check.h"

namespace indoubt::backup {

struct LogFile {
    NodeId node;
    std::string path;          // empty if the whole log is lost
    std::string problem = {};  // a loss of records that is known before reading
};
// The nodes' databases in a data directory, sorted by name.
std::vector<LogFile> logs_in(const std::filesystem::path& directory);

struct NodeVerdict {
    NodeId node;
    std::string database;
    std::uint64_t records = 0, last_lsn = 0, snapshot_lsn = 0;
    std::int64_t last_hlc = 0;
    bool readable = false;              // to its end
    std::vector<std::string> problems;  // empty if the log is intact
    std::string lost;                   // the reason in its LOST record; the lost records count in no sum
};

struct SumVerdict {
    events::Currency currency;
    base::WideSum posted = 0;  // on all accounts
    CrossCheck::Money money;
    std::uint64_t unopened = 0;  // accounts whose opening balance is unknown
    // Restored opening balances that contradict the surviving records: those that await a review, and those that were accepted in one.
    std::uint64_t contradicted = 0, contradicted_accepted = 0;
    // If false, the sums cannot be checked.
    bool known() const { return unopened == 0 && money.unbooked == 0; }
    bool agrees() const {
        return known() && contradicted == 0 && posted + money.external + money.on_its_way == money.opened + money.forced;
    }
};

struct Verdict {
    std::vector<NodeVerdict> nodes;
    std::vector<SumVerdict> sums;       // per currency; empty if any log is unreadable or incomplete
    std::vector<std::string> problems;  // of the cluster as a whole
    bool whole() const;
};

struct VerifyOptions {
    // For a running cluster: ignore records after this time.
    std::optional<std::int64_t> until_hlc;
    std::function<bool(std::uint64_t records)> progress;  // called periodically; false cancels, and the verdict then has a problem
};
Verdict verify(const std::vector<LogFile>& logs, const VerifyOptions& options);

}  // namespace indoubt::backup
