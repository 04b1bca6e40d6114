// SPDX-License-Identifier: GPL-3.0-or-later
// The logs of a running cluster as what they are, files on this machine, and a moment up to which they can be read as one: for whoever
// copies or verifies them without holding the cluster up. Blocks up to its deadline; any thread.
#pragma once
#include <string>
#include <vector>

#include "client/api/operator_client.h"

namespace indoubt::client {

struct LogCut {
    std::int64_t hlc = 0;  // records that are later are not part of it
    events::ClusterShape shape;
    std::string data_directory;
    struct Log {
        NodeId node;
        std::string database;
    };
    std::vector<Log> logs;
};
// As connect() takes them, but of one cluster service only.
Result<LogCut> cut_logs(const std::vector<Connection>& targets);

// Has a gateway make a backup, and passes its files to `take` in parts.
Result<> download_backup(const Connection& gateway, const std::function<Result<>(const std::string& file, std::string_view content)>& take);

}  // namespace indoubt::client
