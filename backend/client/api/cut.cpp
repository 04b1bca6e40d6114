// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/cut.h"

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "net/security/registry.h"

namespace indoubt::client {
namespace {
constexpr std::chrono::milliseconds cut_most{15000};
constexpr std::chrono::hours download_most{24};
}  // namespace

Result<LogCut> cut_logs(const std::vector<Connection>& targets) {
    std::vector<Connection> connections = targets;
    if (targets.empty()) {
        auto running = security::find_running_cluster();
        if (!running) return running.error();
        connections.push_back({running->address, running->token_file});
    }
    Target target(connections);
    const auto info = target.ask(&Stub::GetInfo, v1::GetInfoRequest(), cut_most);
    if (!info) return info.error();
    auto facts = from_message(*info);
    if (!facts) return facts.error();
    const auto reply = target.ask(&Stub::CutLogs, v1::CutLogsRequest(), cut_most);
    if (!reply) return reply.error();
    LogCut cut{reply->hlc(), std::move(facts->shape), std::move(facts->data_directory), {}};
    for (auto& node : facts->nodes) cut.logs.push_back({node.node, std::move(node.database)});
    return cut;
}

Result<> download_backup(const Connection& gateway,
                         const std::function<Result<>(const std::string& file, std::string_view content)>& take) {
    return Target(std::vector{gateway})
        .read(&Stub::DownloadBackup, v1::DownloadBackupRequest(), download_most,
              [&](const v1::DownloadBackupReply& part) { return take(part.file(), part.content()); });
}

}  // namespace indoubt::client
