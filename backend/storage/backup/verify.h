// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the logs of all nodes from their first record to their last, changes nothing, and says per node what is whole and what is not:
// sequence, checksums and content of the records, the chain of orders, the snapshot against its replay, and what the logs say of each
// other. Memory does not grow with the logs. Blocks for as long as it reads; any thread.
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
    std::string path;          // empty: nothing of it is left
    std::string problem = {};  // that is known before it is read: records of it are missing
};
// The databases of the nodes in a data directory, by name.
std::vector<LogFile> logs_in(const std::filesystem::path& directory);

struct NodeVerdict {
    NodeId node;
    std::string database;
    std::uint64_t records = 0, last_lsn = 0, snapshot_lsn = 0;
    std::int64_t last_hlc = 0;
    bool readable = false;              // to its end
    std::vector<std::string> problems;  // none: it is whole
    std::string lost;                   // by its LOST record: why it went on without records; what they held is in no sum
};

struct SumVerdict {
    events::Currency currency;
    base::WideSum posted = 0;  // on all accounts
    CrossCheck::Money money;
    std::uint64_t unopened = 0;  // accounts of which nobody knows what they were opened with
    // Otherwise nobody can tell.
    bool known() const { return unopened == 0 && money.unbooked == 0; }
    bool agrees() const { return known() && posted + money.on_its_way == money.opened + money.forced; }
};

struct Verdict {
    std::vector<NodeVerdict> nodes;
    std::vector<SumVerdict> sums;       // per currency; none where a log cannot be read to its end: then nobody knows them
    std::vector<std::string> problems;  // of the cluster as a whole
    bool whole() const;
};

struct VerifyOptions {
    // Of a cluster that runs: its logs up to one moment. Records made later are left out.
    std::optional<std::int64_t> until_hlc;
    std::function<void(std::uint64_t records)> progress;  // now and then
};
Verdict verify(const std::vector<LogFile>& logs, const VerifyOptions& options);

}  // namespace indoubt::backup
