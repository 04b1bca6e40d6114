// SPDX-License-Identifier: GPL-3.0-or-later
// The log files of a cluster that runs on this machine, and a point in time up to which they are consistent. This allows copying or
// verifying them without pausing the cluster. Blocks up to its deadline; any thread.
#pragma once
#include <string>
#include <vector>

#include "client/api/operator_client.h"

namespace indoubt::client {

struct LogCut {
    std::int64_t hlc = 0;  // later records are not part of the cut
    events::ClusterShape shape;
    std::string data_directory;
    struct Log {
        NodeId node;
        std::string database;
    };
    std::vector<Log> logs;
};
// `targets` is as for connect(), but must name a single cluster service.
Result<LogCut> cut_logs(const std::vector<Connection>& targets);

// Has a gateway make a backup, and passes its files to `take` in parts.
Result<> download_backup(const Connection& gateway, const std::function<Result<>(const std::string& file, std::string_view content)>& take);

}  // namespace indoubt::client
