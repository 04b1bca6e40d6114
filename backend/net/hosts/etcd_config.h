// SPDX-License-Identifier: GPL-3.0-or-later
// The configuration of the etcd members that run on a cluster's own hosts.
#pragma once
#include "net/hosts/cluster_file.h"

namespace indoubt::hosts {

bool runs_etcd(const ClusterFile& cluster, const HostEntry& host);

// The content of etcd.yaml. Its paths are relative to the parent of the host's folder.
std::string etcd_config(const ClusterFile& cluster, const HostEntry& host);
// An existing etcd.yaml with the addresses of the cluster file. Its other settings stay.
std::string with_current_addresses(const std::string& config, const ClusterFile& cluster, const HostEntry& host);

}  // namespace indoubt::hosts
