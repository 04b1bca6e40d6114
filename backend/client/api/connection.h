// SPDX-License-Identifier: GPL-3.0-or-later
// Where a cluster is, and how to get a client for it.
#pragma once
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace indoubt::client {

using base::Result;

class OperatorClient;

struct Connection {
    std::string target;      // "unix:PATH" or "HOST:PORT"
    std::string token_file;  // readable by its owner only; empty: as the registry says, for a cluster of this user
    // For a cluster on several hosts. The client uses TLS with this file's CA. Without a target it uses the file's gateways, and without a
    // token file it uses owner.token beside this file.
    std::string cluster_file = {};
    std::string ca_file = {};  // For a shared cluster. The client uses TLS, and trusts only this certificate.
};
// Connects lazily; errors come with the calls. Empty list: the one running local cluster (found through its
// registry file); an error if there are several. One connection without a target: the same, with a token of one's own.
// Several connections are a failover list for one cluster (client/api/endpoints.h).
Result<std::unique_ptr<OperatorClient>> connect(const std::vector<Connection>& targets);
// The cluster of this user that runs on that directory now; none: nobody does.
std::optional<Connection> running_on(const std::filesystem::path& data_directory);

}  // namespace indoubt::client
