// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/host_problems.h"

#include <algorithm>
#include <cstdlib>

#include "net/hosts/cluster_file.h"

namespace indoubt::client {
namespace {

Text unreachable_host_text(const view::HostFacts& host, const std::vector<view::NodeFacts>& nodes, const std::string& since) {
    if (host.unreachable_since_ns == 0) return msg("%1 has not been reached yet", host.name);
    std::vector<Text> names;
    for (const auto& node : nodes)
        if (node.host == host.name) names.push_back(base::verbatim(node.node.name()));
    if (names.empty()) return msg("%1 unreachable since %2", host.name, since);
    if (names.size() == 1) return msg("%1 unreachable since %2; %3 is shown as of then", host.name, since, names.front());
    return msg("%1 unreachable since %2; %3 are shown as of then", host.name, since, base::join_and(names));
}

Text certificate_warning(const view::HostFacts& host, std::int64_t now_ns) {
    const std::int64_t left_ns = host.certificate_expires_ns - now_ns;
    if (host.certificate_expires_ns == 0 || left_ns > hosts::certificate_warning_ns) return {};
    if (left_ns <= 0) return msg("%1 has an expired certificate; run `indoubtctl cluster renew`", host.name);
    if (left_ns < hosts::day_ns) return msg("%1 has a certificate that expires within a day; run `indoubtctl cluster renew`", host.name);
    return msg("%1 has a certificate that expires within %2 days; run `indoubtctl cluster renew`", host.name, left_ns / hosts::day_ns + 1);
}

}  // namespace

std::vector<Text> host_problems(const std::vector<view::HostFacts>& all, const std::vector<view::NodeFacts>& nodes, std::int64_t now_ns,
                                const std::function<std::string(std::int64_t)>& time_text) {
    std::vector<Text> problems;
    for (const auto& host : all)
        if (!host.reachable) problems.push_back(unreachable_host_text(host, nodes, time_text(host.unreachable_since_ns)));
    for (const auto& host : all) {
        if (!host.problem.empty())
            problems.push_back(msg("%1: %2", host.name, host.problem));
        else if (const std::int64_t offset = std::abs(host.clock_offset_ns); host.reachable && offset > hosts::clock_offset_max_ns / 2)
            problems.push_back(msg("%1 has a clock that differs from the gateway's by %2 ms", host.name, offset / 1'000'000));
        if (Text warning = certificate_warning(host, now_ns); !warning.empty()) problems.push_back(std::move(warning));
        if (!host.reachable) continue;  // Its last report is out of date.
        if (!host.etcd_problem.empty()) problems.push_back(msg("%1 cannot use etcd: %2", host.name, host.etcd_problem));
        for (const auto& link : host.broken_links) {
            const auto peer = std::ranges::find(nodes, link.to, &view::NodeFacts::node);
            if (peer != nodes.end() && peer->state != "up") continue;  // The state of that node explains it.
            problems.push_back(
                msg("%1 has had no link to %2 since %3: %4", link.from.name(), link.to.name(), time_text(link.since_ns), link.why));
        }
    }
    return problems;
}

}  // namespace indoubt::client
