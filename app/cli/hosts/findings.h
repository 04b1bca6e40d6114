// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the findings of the health model by host and check, and adds what only the probes of `cluster check` can see. No I/O.
#pragma once
#include <map>
#include <optional>

#include "net/etcd/health.h"
#include "net/hosts/cluster_file.h"
#include "view/fold/facts.h"

namespace indoubt::cli::health {

enum class Status : std::uint8_t { ok, unknown, warning, failed };

struct Finding {
    std::string check, subject;
    Status status = Status::ok;
    std::string detail;
};

struct Observations {
    std::int64_t now_ns = 0;
    std::map<std::string, security::TlsProbe> probes;              // by address: each host service and gateway
    std::map<std::string, base::Result<etcd::MemberStatus>> etcd;  // by endpoint; empty without a certificate for etcd
    std::optional<Text> status_problem;                            // why no gateway reported the facts below
    std::vector<view::HostFacts> hosts;
    std::vector<view::NodeFacts> nodes;
    std::map<std::string, Text> alerts;  // by name; all that `alerts` lists
};

std::vector<Finding> evaluate(const hosts::ClusterFile& cluster, const Observations& seen);

}  // namespace indoubt::cli::health
