// SPDX-License-Identifier: GPL-3.0-or-later
// Prepares or changes the data directory of a cluster that runs in one process. The calls block.
#pragma once
#include <filesystem>
#include <stop_token>

#include "net/hosts/change.h"

namespace indoubt::maintenance {

using Passwords = std::map<base::NodeId, std::string>;  // of the databases with external accounts

// Connects to each participant's external accounts, and changes nothing there.
base::Result<> test_accounts(const hosts::Configuration& configuration, const std::stop_token& stop, const Passwords& passwords = {});

// Validates the configuration, tests the accounts, and writes it to a new or empty directory. The first start creates the logs.
// Each password goes to a private file beside the saved connections, so that no backup or copy of the directory contains it.
base::Result<> create_cluster(const hosts::Configuration& configuration, const std::filesystem::path& directory,
                              const std::stop_token& stop, const Passwords& passwords = {});

// The cluster may be running. It adopts the change at its next start.
base::Result<hosts::Plan<hosts::Configuration>> plan_change(const std::filesystem::path& directory, const hosts::Change& change);
base::Result<> store_change(const hosts::Configuration& after, const std::filesystem::path& directory);

}  // namespace indoubt::maintenance
