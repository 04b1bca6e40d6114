// SPDX-License-Identifier: GPL-3.0-or-later
// The logs of a running cluster, for the commands that read them as files.
#pragma once
#include <functional>
#include <optional>

#include "cli/common/context.h"
#include "client/api/cut.h"
#include "storage/backup/verify.h"

namespace indoubt::cli {

struct RunningLogs {
    client::LogCut cut;
    std::vector<backup::LogFile> files;
};
// Uses `cluster`, or else the one that --connect names, or else the only running one.
base::Result<RunningLogs> cut_running(const Context& context, const std::optional<client::Connection>& cluster);

// Every few seconds on stderr: "2,400,000 records verified".
std::function<void(std::uint64_t records)> tell_progress(const Context& context, const std::string& what);

}  // namespace indoubt::cli
