// SPDX-License-Identifier: GPL-3.0-or-later
// cluster.json describes a cluster on several hosts (resources/docs/reference/cluster-file.md).
#pragma once
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/ids.h"
#include "base/result.h"
#include "net/hosts/configuration.h"
#include "net/security/tls.h"
#include "net/security/tls_probe.h"

namespace indoubt::hosts {

inline constexpr int default_port = 7400;
inline constexpr std::int64_t day_ns = 86'400'000'000'000;
inline constexpr std::int64_t certificate_warning_ns = 30 * day_ns;
inline constexpr std::int64_t clock_offset_max_ns = 2'000'000'000;

struct HostEntry {
    std::string name = {};
    std::string address = {};  // a DNS name or an IP address, without brackets
    int port = default_port;   // the first of port_count() consecutive ports
    bool gateway = false;
    std::vector<base::NodeId> nodes = {};

    static constexpr int first_node_offset = 4;
    int port_count() const { return first_node_offset + static_cast<int>(nodes.size()); }
    std::string address_at(int offset) const;  // HOST:PORT
    std::string gateway_address() const { return address_at(0); }
    std::string service_address() const { return address_at(1); }
    std::string etcd_client_address() const { return address_at(2); }
    std::string etcd_peer_address() const { return address_at(3); }
    friend bool operator==(const HostEntry&, const HostEntry&) = default;
};

// Connections to etcd use the hosts' certificates, the certificates of an existing etcd, or no TLS (on loopback only).
enum class EtcdSecurity : std::uint8_t { cluster, external, none };

struct ClusterFile : Configuration {
    std::uint64_t identity = 0;
    std::string owner_token_hash = {};
    std::vector<std::string> etcd_endpoints = {};  // HOST:PORT; empty without etcd
    EtcdSecurity etcd_security = EtcdSecurity::cluster;
    std::vector<HostEntry> hosts = {};
    std::filesystem::path directory = {};  // the absolute path of the folder with the file and the certificates

    // Reads and validates the file. `path` may also name its folder.
    static base::Result<ClusterFile> read(const std::filesystem::path& path);
    static base::Result<ClusterFile> parse(const std::string& text);  // without a directory
    std::string json() const;
    // A live change only appends banks and hosts, so each one raises this.
    std::uint64_t generation() const { return static_cast<std::uint64_t>(participants) + hosts.size(); }
    base::Result<> validate() const;

    const HostEntry* find(std::string_view host) const;
    const HostEntry* host_of(base::NodeId node) const;
    std::string node_address(base::NodeId node) const;  // empty for an unknown node
    std::vector<std::string> gateway_addresses() const;
    std::vector<base::NodeId> coordinator_ids() const;

    std::string identity_text() const;  // 16 hexadecimal digits
    // The DNS names in certificates. They are never looked up.
    std::string host_name(std::string_view host) const;
    std::string gateway_name() const { return host_name("gateway"); }
    std::string etcd_name() const { return host_name("etcd"); }

    security::TlsFiles host_tls() const;
    security::TlsFiles client_tls() const;
    std::optional<security::TlsTarget> etcd_tls() const;
    friend bool operator==(const ClusterFile&, const ClusterFile&) = default;
};

base::Result<std::uint64_t> parse_identity(std::string_view text);

struct OwnHost {
    std::string name = {};
    std::int64_t expires_ns = 0;
};

// Identifies this host by its certificate. An error says whether that is missing, foreign, expired or not valid for the host's role.
base::Result<OwnHost> check_own_certificate(const ClusterFile& cluster, std::int64_t now_ns);

using security::diagnose;

}  // namespace indoubt::hosts
