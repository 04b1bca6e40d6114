// SPDX-License-Identifier: GPL-3.0-or-later
// Clusters of this user that run on this machine, and the one that a shell names. Any thread; reads small files.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "client/api/operator_client.h"

namespace indoubt::client {

// INDOUBT_CONNECT is for a shell what --connect is for a command. INDOUBT_TOKEN_FILE names the token of a cluster that is not this user's.
inline constexpr const char* connect_variable = "INDOUBT_CONNECT";
inline constexpr const char* token_variable = "INDOUBT_TOKEN_FILE";
inline constexpr const char* cluster_variable = "INDOUBT_CLUSTER";  // the default for --cluster
std::optional<Connection> named_by_shell();

struct Running {
    Connection connection;
    std::string name, environment, data_directory;
    bool here = true;            // started with the same runtime directory; else by cron, a service or another session
    std::string to_choose;       // one line: the address as a shell takes it, name and data directory
    bool restored_copy = false;  // never choose it automatically
};
std::vector<Running> running();  // latest start first

}  // namespace indoubt::client
