// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtd --cluster`: one host of a cluster on several hosts.
#pragma once
#include <csignal>

#include "cluster/config/options.h"

namespace indoubt {

inline constexpr int restart_signal = SIGUSR1;  // The daemon sends it to itself, to restart within its process.

struct HostArguments {
    std::string cluster_file;
    bool take_over = false;
    std::string http, http_tls;  // a single daemon takes these too
};

// Prints the ready line, and runs until one of the blocked `signals` arrives. Without a data directory, it uses `data` beside the file.
base::Result<> run_host(const HostArguments& arguments, cluster::ClusterOptions local, bool json, const sigset_t& signals);

}  // namespace indoubt
