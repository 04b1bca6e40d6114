// SPDX-License-Identifier: GPL-3.0-or-later
// Changes the configuration of an existing cluster (`indoubtctl cluster apply`). It writes only files, which take effect at the next start.
#pragma once
#include "net/hosts/cluster_file.h"

namespace indoubt::hosts {

struct Change {
    Banks banks = {};                                   // new ones, or new names
    std::map<base::NodeId, std::string> accounts = {};  // the addresses of external accounts
    std::vector<HostEntry> hosts = {};                  // new ones, or new addresses; without nodes or roles
};

template <class File>
struct Plan {
    File after;
    std::vector<Text> steps = {};  // what differs from the configuration in use; empty if nothing does
};

// For the data directory of a cluster in one process. It may be running.
base::Result<Plan<Configuration>> plan_change(const Configuration& before, const Change& change);

// `stored` is the cluster file in the directory that `cluster init` created, perhaps edited. The copies in the hosts' folders stand for
// the configuration in use.
base::Result<Plan<ClusterFile>> plan_change(const ClusterFile& stored, const Change& change);

// Fails unless hosts with the two files can work together, which they can if `after` only appends banks and hosts.
base::Result<> check_live_change(const ClusterFile& before, const ClusterFile& after);

// Replaces the cluster file, and then brings the hosts' folders in line with it. After an interruption, call it again.
base::Result<> apply_change(const ClusterFile& after, int certificate_days, std::int64_t now_ns);

}  // namespace indoubt::hosts
