// SPDX-License-Identifier: GPL-3.0-or-later
// Moves a stopped cluster from one process to several hosts. The call blocks.
#pragma once
#include <filesystem>

#include "net/hosts/setup.h"

namespace indoubt::maintenance {

// Creates the cluster's directory like hosts::create_cluster(), with the banks and settings of `data` instead of those in `setup`, and
// with each host's part of the data in its folder. From then on, `data` no longer starts. Until then it is unchanged, and the call can be
// repeated. Repeating a finished move changes nothing.
base::Result<hosts::ClusterFile> move_to_hosts(const std::filesystem::path& data, hosts::Setup setup, std::int64_t now_ns);

}  // namespace indoubt::maintenance
