// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that a cluster file must satisfy. Each function returns the first problem, or an empty text.
#include <algorithm>
#include <set>

#include "net/hosts/cluster_file.h"
#include "net/security/host_port.h"

namespace indoubt::hosts {
namespace {

constexpr int port_max = 65535;
constexpr std::size_t hosts_max = 32;

Text settings_problem(const ClusterFile& cluster) {
    if (cluster.cooperative || cluster.colocated) return msg("cooperative and colocated are not available on several hosts");
    if (cluster.owner_token_hash.size() != 64 || cluster.owner_token_hash.find_first_not_of("0123456789abcdef") != std::string::npos)
        return msg("owner_token_hash: must be 64 hexadecimal digits in lower case");
    return {};
}

Text protocol_problem(const ClusterFile& cluster) {
    if (cluster.protocol == "3pc")
        return msg("protocol: 3pc is not safe on several hosts, because it cannot tell a crash from a network partition");
    if (cluster.protocol == "etcd-2pc" && cluster.etcd_endpoints.empty()) return msg("protocol: etcd-2pc requires etcd");
    return {};
}

Text host_problem(const HostEntry& host) {
    if (!security::is_dns_name(host.name) || host.name.find_first_of(".ABCDEFGHIJKLMNOPQRSTUVWXYZ") != std::string::npos)
        return msg("the name must be up to 63 lower-case letters, digits and inner hyphens, and must not be a number");
    if (host.name == "gateway" || host.name == "etcd") return msg("this name is reserved; choose another one");
    if (!security::is_ip_address(host.address) && !security::is_dns_name(host.address))
        return msg("'%1' is not an IP address or a DNS name", host.address);
    if (host.address == "0.0.0.0" || host.address == "::")
        return msg("other hosts cannot connect to %1; give this host's own address", host.address);
    if (const int last = port_max - host.port_count() + 1; host.port < 1 || host.port > last)
        return msg("the port must be from 1 to %1", last);
    if (host.nodes.empty() && !host.gateway) return msg("it has no nodes and is not a gateway");
    return {};
}

Text conflict(const HostEntry& first, const HostEntry& second) {
    if (first.name == second.name) return msg("the host name %1 is used twice", first.name);
    if (security::is_loopback(first.address) != security::is_loopback(second.address))
        return msg("%1 and %2 cannot reach each other, because only one of them has a loopback address", first.name, second.name);
    if (first.address == second.address && first.port < second.port + second.port_count() && second.port < first.port + first.port_count())
        return msg("%1 and %2 have the same address and overlapping ports; %3 uses ports %4 to %5", first.name, second.name, first.name,
                   first.port, first.port + first.port_count() - 1);
    return {};
}

Text hosts_problem(const ClusterFile& cluster) {
    const auto& all = cluster.hosts;
    if (all.empty() || all.size() > hosts_max) return msg("hosts: there must be 1 to %1 hosts", hosts_max);
    for (auto host = all.begin(); host != all.end(); ++host) {
        if (const Text problem = host_problem(*host); !problem.empty()) return msg("host '%1': %2", host->name, problem);
        for (auto earlier = all.begin(); earlier != host; ++earlier)
            if (Text problem = conflict(*earlier, *host); !problem.empty()) return problem;
    }
    return cluster.gateway_addresses().empty() ? msg("hosts: at least one host must be a gateway") : Text{};
}

Text placement_problem(const ClusterFile& cluster) {
    auto expected = cluster.coordinator_ids();
    std::ranges::copy(cluster.participant_ids(), std::back_inserter(expected));
    std::set<base::NodeId> placed;
    for (const HostEntry& host : cluster.hosts)
        for (const base::NodeId node : host.nodes) {
            if (std::ranges::count(expected, node) == 0)
                return msg("host '%1': there is no node %2 when participants is %3 and faults is %4", host.name, node.name(),
                           cluster.participants, cluster.faults);
            if (!placed.insert(node).second)
                return msg("node %1 is listed twice, on %2 and on %3", node.name(), cluster.host_of(node)->name, host.name);
        }
    for (const base::NodeId node : expected)
        if (!placed.contains(node)) return msg("node %1 is not listed on any host", node.name());
    return {};
}

Text etcd_problem(const ClusterFile& cluster) {
    for (const std::string& endpoint : cluster.etcd_endpoints) {
        const auto parsed = security::HostPort::parse(endpoint);
        if (!parsed || parsed->port == 0) return msg("etcd: the endpoint '%1' must have the form HOST:PORT", endpoint);
        if (cluster.etcd_security == EtcdSecurity::none && !security::is_loopback(parsed->host))
            return msg("etcd: the endpoint %1 is not on loopback, so it requires TLS and the certificate of its CA", endpoint);
    }
    return {};
}

}  // namespace

base::Result<> ClusterFile::validate() const {
    if (auto valid = Configuration::validate(); !valid) return valid;
    for (const auto rule : {settings_problem, protocol_problem, hosts_problem, placement_problem, etcd_problem})
        if (Text problem = rule(*this); !problem.empty()) return base::invalid_argument(std::move(problem));
    return base::Ok{};
}

}  // namespace indoubt::hosts
