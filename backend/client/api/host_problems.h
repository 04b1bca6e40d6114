// SPDX-License-Identifier: GPL-3.0-or-later
// Describes what is wrong with the hosts of a cluster, for the command line and the console.
#pragma once
#include <functional>
#include <vector>

#include "view/fold/facts.h"

namespace indoubt::client {

// Returns one text for each problem, with unreachable hosts first. `time_text` formats a UTC time for the reader.
std::vector<Text> host_problems(const std::vector<view::HostFacts>& all, const std::vector<view::NodeFacts>& nodes, std::int64_t now_ns,
                                const std::function<std::string(std::int64_t)>& time_text);

}  // namespace indoubt::client
