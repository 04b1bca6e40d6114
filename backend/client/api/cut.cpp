// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/cut.h"

#include "client/api/channel.h"
#include "client/api/convert.h"
#include "net/security/registry.h"

namespace indoubt::client {  // untranslated: the command line says this
namespace {
constexpr std::chrono::milliseconds cut_most{15000};
}

Result<LogCut> cut_logs(const std::vector<Connection>& targets) {
    if (targets.size() > 1) return base::invalid_argument("connect: the logs of one cluster are cut at a time; name one address");
    Connection connection;
    if (targets.empty()) {
        auto running = security::find_running_cluster();
        if (!running) return running.error();
        connection = {running->address, running->token_file};
    } else {
        connection = targets.front();
    }
    Target target(std::move(connection));
    using Stub = v1::OperatorService::Stub;
    v1::ClusterInfo info;
    if (auto done = target.call(&Stub::GetInfo, v1::GetInfoRequest(), info, cut_most); !done) return done.error();
    auto facts = from_message(info);
    if (!facts) return facts.error();
    v1::CutLogsReply reply;
    if (auto done = target.call(&Stub::CutLogs, v1::CutLogsRequest(), reply, cut_most); !done) return done.error();
    LogCut cut{reply.hlc(), std::move(facts->shape), std::move(facts->data_directory), {}};
    for (auto& node : facts->nodes) cut.logs.push_back({node.node, std::move(node.database)});
    return cut;
}

}  // namespace indoubt::client
