// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/running.h"

#include <cstdlib>

#include "net/security/registry.h"

namespace indoubt::client {

std::optional<Connection> named_by_shell() {
    const char *target = std::getenv(connect_variable), *token = std::getenv(token_variable);
    if (!target || !*target) return std::nullopt;
    return Connection{target, token ? token : ""};
}

std::vector<Running> running() {
    std::vector<Running> found;
    for (const auto& cluster : security::running_clusters())
        found.push_back({{cluster.address, cluster.token_file},
                         cluster.name,
                         cluster.environment,
                         cluster.data_directory,
                         cluster.here,
                         security::to_choose(cluster).english(),
                         cluster.restored_copy});
    return found;
}

}  // namespace indoubt::client
