// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/hosts/etcd_config.h"

#include <fmt/core.h>

#include <algorithm>

#include "net/security/host_port.h"

namespace indoubt::hosts {

bool runs_etcd(const ClusterFile& cluster, const HostEntry& host) {
    return cluster.etcd_security == EtcdSecurity::cluster && std::ranges::count(cluster.etcd_endpoints, host.etcd_client_address()) > 0;
}

std::string etcd_config(const ClusterFile& cluster, const HostEntry& host) {
    std::string members;
    for (const HostEntry& member : cluster.hosts)
        if (runs_etcd(cluster, member))
            members += fmt::format("{}{}=https://{}", members.empty() ? "" : ",", member.name, member.etcd_peer_address());
    HostEntry local = host;
    local.address = security::listening_interface(host.address);
    constexpr const char* pattern = R"(# Start this member in the parent of this folder: etcd --config-file {name}/etcd.yaml
# Never restore a snapshot of it, because a snapshot lacks later commit decisions.
name: "{name}"
data-dir: {name}/etcd
listen-client-urls: https://{listen_client}
advertise-client-urls: https://{client}
listen-peer-urls: https://{listen_peer}
initial-advertise-peer-urls: https://{peer}
initial-cluster: {members}
initial-cluster-token: indoubt-{identity}
initial-cluster-state: new
# Without compaction, etcd keeps every deleted decision until it is full.
auto-compaction-mode: periodic
auto-compaction-retention: 5m
logger: zap
log-level: warn
client-transport-security:
  cert-file: {name}/host.pem
  key-file: {name}/host.pem
  trusted-ca-file: {name}/ca.pem
  client-cert-auth: true
peer-transport-security:
  cert-file: {name}/host.pem
  key-file: {name}/host.pem
  trusted-ca-file: {name}/ca.pem
  client-cert-auth: true
)";
    return fmt::format(pattern, fmt::arg("name", host.name), fmt::arg("listen_client", local.etcd_client_address()),
                       fmt::arg("client", host.etcd_client_address()), fmt::arg("listen_peer", local.etcd_peer_address()),
                       fmt::arg("peer", host.etcd_peer_address()), fmt::arg("members", members),
                       fmt::arg("identity", cluster.identity_text()));
}

std::string with_current_addresses(const std::string& config, const ClusterFile& cluster, const HostEntry& host) {
    const std::string current = etcd_config(cluster, host);
    const auto line_at = [](const std::string& text, std::size_t start) { return text.substr(start, text.find('\n', start + 1) - start); };
    std::string result = "\n" + config;
    for (const char* key : {"\nlisten-client-urls:", "\nadvertise-client-urls:", "\nlisten-peer-urls:", "\ninitial-advertise-peer-urls:",
                            "\ninitial-cluster:"})
        if (const std::size_t start = result.find(key); start != std::string::npos)
            result.replace(start, line_at(result, start).size(), line_at(current, current.find(key)));
    return result.substr(1);
}

}  // namespace indoubt::hosts
