// SPDX-License-Identifier: GPL-3.0-or-later
// A node's log as it was found, before anything was written. A start and `indoubtctl doctor` compare the logs in this form.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cluster/config/log_shape.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::cluster {

struct LogRecords {
    std::uint64_t last_lsn = 0;
    std::function<base::Result<std::vector<events::Event>>(std::uint64_t from_lsn, std::size_t most)> read;
};

// It refers to the Life or the InspectedLog that has made it.
struct FoundLog {
    base::NodeId node;
    const std::string& database;
    const storage::OpenedLog& files;
    const LogShape& shape;
    LogRecords records;

    const ports::Recovered& recovered() const { return files.recovered; }
    base::Incarnation last_begun() const { return static_cast<base::Incarnation>(files.last_incarnation); }
    bool is_unstarted_restore() const;  // It comes from a backup, and no node has started on it.
    std::optional<std::uint64_t> identity() const { return shape.cluster ? std::optional(shape.cluster->identity) : std::nullopt; }
};
using FoundLogs = std::vector<FoundLog>;

// The identity of the cluster according to most logs. Nothing if all are new. It fails if two identities are equally common.
base::Result<std::optional<std::uint64_t>> common_identity(const FoundLogs& logs);

}  // namespace indoubt::cluster
