// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/hosts/cluster_file.h"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>

#include "net/hosts/file_names.h"
#include "net/security/certificates.h"
#include "net/security/host_port.h"

namespace indoubt::hosts {

std::string HostEntry::address_at(int offset) const { return security::HostPort{address, port + offset}.text(); }

const HostEntry* ClusterFile::find(std::string_view host) const {
    const auto found = std::ranges::find(hosts, host, &HostEntry::name);
    return found == hosts.end() ? nullptr : &*found;
}

const HostEntry* ClusterFile::host_of(base::NodeId node) const {
    for (const HostEntry& host : hosts)
        if (std::ranges::count(host.nodes, node) > 0) return &host;
    return nullptr;
}

std::string ClusterFile::node_address(base::NodeId node) const {
    const HostEntry* host = host_of(node);
    if (!host) return {};
    return host->address_at(HostEntry::first_node_offset + static_cast<int>(std::ranges::find(host->nodes, node) - host->nodes.begin()));
}

std::vector<std::string> ClusterFile::gateway_addresses() const {
    std::vector<std::string> addresses;
    for (const HostEntry& host : hosts)
        if (host.gateway) addresses.push_back(host.gateway_address());
    return addresses;
}

std::vector<base::NodeId> ClusterFile::coordinator_ids() const {
    std::vector<base::NodeId> ids{base::NodeId::of("T")};
    for (int number = 2; number <= 2 * faults + 1; ++number) ids.push_back(base::NodeId::of("T" + std::to_string(number)));
    return ids;
}

std::string ClusterFile::identity_text() const { return fmt::format("{:016x}", identity); }

std::string ClusterFile::host_name(std::string_view host) const { return fmt::format("{}.{}.indoubt.internal", host, identity_text()); }

security::TlsFiles ClusterFile::host_tls() const { return {directory / file_names::ca, directory / file_names::identity}; }

security::TlsFiles ClusterFile::client_tls() const { return {directory / file_names::ca, {}}; }

std::optional<security::TlsTarget> ClusterFile::etcd_tls() const {
    if (etcd_endpoints.empty() || etcd_security == EtcdSecurity::none) return std::nullopt;
    if (etcd_security == EtcdSecurity::cluster) return security::TlsTarget{host_tls(), etcd_name()};
    std::error_code error;
    const std::string own = directory / file_names::etcd_identity;
    return security::TlsTarget{{directory / file_names::etcd_ca, std::filesystem::exists(own, error) ? own : ""}, {}};
}

base::Result<std::uint64_t> parse_identity(std::string_view text) {
    std::uint64_t identity = 0;
    const char* last = text.data() + text.size();
    if (text.size() != 16 || std::from_chars(text.data(), text.data() + text.size(), identity, 16).ptr != last || identity == 0)
        return base::invalid_argument(msg("identity: '%1' must be 16 hexadecimal digits that are not all zero", text));
    return identity;
}

base::Result<OwnHost> check_own_certificate(const ClusterFile& cluster, std::int64_t now_ns) {
    namespace fs = std::filesystem;
    const security::TlsFiles files = cluster.host_tls();
    const std::string& path = files.identity_file;
    std::error_code error;
    const fs::file_status status = fs::status(path, error);
    if (status.type() == fs::file_type::not_found)
        return base::not_found(msg("the host certificate %1 is missing; use the cluster file in this host's own folder", path));
    const auto certificate = security::verify_files(files, now_ns);
    if (!certificate) return certificate.error();
    const auto has_name = [&](const std::string& name) { return std::ranges::count(certificate->names, name) > 0; };
    const auto host = std::ranges::find_if(cluster.hosts, [&](const HostEntry& entry) { return has_name(cluster.host_name(entry.name)); });
    if (host == cluster.hosts.end())
        return base::failed_precondition(
            msg("the certificate at %1 names no host in the cluster file; it may belong to another cluster", path));
    if (host->gateway && !has_name(cluster.gateway_name()))
        return base::failed_precondition(
            msg("%1 is a gateway, but the certificate at %2 was not issued for one; replace it with `indoubtctl cluster renew`", host->name,
                path));
    if ((status.permissions() & fs::perms::others_all) != fs::perms::none)
        return base::Error{base::ErrorCode::permission_denied,
                           msg("other users can access the private key in %1; run chmod 600 on it", path)};
    return OwnHost{host->name, certificate->expires_ns};
}

}  // namespace indoubt::hosts
