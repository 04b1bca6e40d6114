// SPDX-License-Identifier: GPL-3.0-or-later
// The composition root of one host in a cluster on several hosts: its nodes, its gateway if it has one, and its use of etcd.
#pragma once
#include <memory>

#include "cluster/config/options.h"
#include "net/hosts/cluster_file.h"

namespace indoubt::cluster {

struct HostOptions {
    hosts::ClusterFile file;
    ClusterOptions local;                                      // the file overrides the shape, the address and the prepare timeout
    bool take_over = false;                                    // become the primary gateway, and trust the clock if no other host answers
    std::function<bool()> interrupted = [] { return false; };  // polled while the mirrors are being copied
    std::function<void(const base::Error&)> failed = {};       // the host cannot continue, and must be destroyed by another thread
    bool restarted = false;                                    // by local.restart, for a published cluster file
};

class HostProcess {
  public:
    // Returns once it listens. The nodes start later, when the clock and their logs have been checked.
    static base::Result<std::unique_ptr<HostProcess>> start(HostOptions options);
    virtual ~HostProcess() = default;  // stops it

    virtual const hosts::HostEntry& entry() const = 0;
    virtual std::string metrics_address() const = 0;  // as bound at the start; empty if there is none
};

}  // namespace indoubt::cluster
