// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/sources.h"
#include "net/security/registry.h"

namespace indoubt::client {

Result<std::unique_ptr<OperatorClient>> connect(const std::vector<Connection>& targets) {
    if (targets.empty() || (targets.size() == 1 && targets.front().target.empty() && targets.front().cluster_file.empty())) {
        auto running = security::find_running_cluster();
        if (!running) return running.error();
        return make_grpc_client({Connection{running->address, targets.empty() ? running->token_file : targets.front().token_file}});
    }
    return make_grpc_client(targets);
}

std::optional<Connection> running_on(const std::filesystem::path& data_directory) {
    for (const auto& cluster : security::running_clusters()) {
        std::error_code error;
        if (std::filesystem::equivalent(cluster.data_directory, data_directory, error) && !error) return Connection{cluster.address, cluster.token_file};
    }
    return std::nullopt;
}

}  // namespace indoubt::client
