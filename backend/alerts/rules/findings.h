// SPDX-License-Identifier: GPL-3.0-or-later
// The health model: what is wrong with a cluster, derived from what its service observes. Alerts, notifications, metrics, the console and
// the command line all use these findings. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "alerts/rules/built_in.h"
#include "view/fold/facts.h"

namespace indoubt::rules {

struct Finding {
    std::string_view rule;  // of built_in_rules()
    std::string subject;
    Text text;
    std::int64_t since_ns = 0;  // 0: unknown
    std::string host = {};      // where it was observed, if that is one host
    bool blocks = false;        // It stops payments, whatever the severity of its rule.
    std::string filter = {};    // selects its payments

    std::string name() const { return std::string(rule) + "." + subject; }
};
using Findings = std::vector<Finding>;

// The causes of the view that have not been repaired, except for the outages that these findings of drains explain.
Findings findings_of_causes(const view::View& view, std::int64_t now_hlc, const Findings& drains = {});
// Empty unless the node is draining. `rejected_ns` is when a payment was last rejected because of a drain of that node.
Findings findings_of_drain(const view::NodeFacts& node, std::int64_t rejected_ns);
// The primary, then unreachable hosts, then the other problems of hosts. Empty for a cluster in one process.
Findings findings_of_hosts(const std::vector<view::HostFacts>& all, const std::vector<view::NodeFacts>& nodes, std::int64_t now_ns);
// One finding for each host. The nodes of a host share a data directory.
Findings findings_of_disks(const std::vector<view::NodeFacts>& nodes);
Text disk_text(const view::DiskFacts& disk);  // "12.5 GB free, enough for about 3 days"

// Without a primary or without etcd, an alert may not reach a log. Clients therefore add these two to the causes themselves.
void add_unlogged_causes(const view::View& view, std::vector<view::Cause>& causes, const Findings& of_hosts);

}  // namespace indoubt::rules
