// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster that stands for database servers of the user's own (database_nodes.h), as the programs start one.
#pragma once
#include "cluster/config/options.h"
#include "xa/databases/attached.h"
#include "xa/databases/server.h"

namespace indoubt::cluster {

using OpenDatabase = std::function<base::Result<std::unique_ptr<databases::Server>>(const databases::Opening&)>;

struct ChosenServers {
    std::vector<databases::AttachedServer> servers;
    OpenDatabase open = databases::open;
};

// Of all attached servers (xa/databases/attached.h) those of one environment: options.environment. NOT_FOUND: there are none, and what to
// do.
base::Result<> choose_databases(ClusterOptions& options);

// Asks at the terminal for passwords that stand in no file. In words, which servers are left without one, and what to do.
std::vector<std::string> ask_for_passwords(const std::vector<databases::AttachedServer>& servers);

}  // namespace indoubt::cluster
