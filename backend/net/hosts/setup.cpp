// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/hosts/setup.h"

#include <algorithm>

#include "base/bounded_read.h"
#include "base/limits.h"
#include "base/time_zone.h"
#include "net/hosts/etcd_config.h"
#include "net/hosts/file_names.h"
#include "net/security/authority.h"
#include "net/security/files.h"
#include "net/security/host_port.h"
#include "net/security/token.h"

namespace indoubt::hosts {
namespace {

namespace fs = std::filesystem;

constexpr int certificate_days_max = 3650, authority_days = 2 * certificate_days_max;
constexpr std::int64_t backdating_ns = day_ns;  // so that a host with a slow clock accepts a new certificate
constexpr std::size_t copy_bytes_max = 1 << 20;

bool present(const fs::path& path) {
    std::error_code error;
    return fs::exists(path, error);
}

base::Result<> concatenate(const std::vector<fs::path>& sources, const fs::path& target) {
    std::string content;
    for (const fs::path& source : sources) {
        const auto part = base::read_file(source, copy_bytes_max);
        if (!part) return part.error();
        content += part->ends_with('\n') ? *part : *part + "\n";
    }
    return security::write_private_file(target, content);
}

security::Authority authority_of(const ClusterFile& cluster) {
    return {cluster.directory / file_names::ca, cluster.directory / file_names::ca_key};
}

std::vector<std::string> certificate_names(const ClusterFile& cluster, const HostEntry& host) {
    std::vector<std::string> names{cluster.host_name(host.name), host.address};
    if (host.gateway) names.push_back(cluster.gateway_name());
    if (runs_etcd(cluster, host)) names.push_back(cluster.etcd_name());
    // etcd looks for a peer's source address in its certificate, and all IPv4 loopback connections come from this one.
    if (security::is_loopback(host.address) && host.address != "127.0.0.1") names.emplace_back("127.0.0.1");
    return names;
}

// Each node goes to the first host that has the fewest.
void place_nodes(ClusterFile& cluster) {
    for (const auto& nodes : {cluster.coordinator_ids(), cluster.participant_ids()})
        for (const base::NodeId node : nodes)
            std::ranges::min_element(cluster.hosts, {}, [](const HostEntry& host) { return host.nodes.size(); })->nodes.push_back(node);
}

base::Result<ClusterFile> plan_cluster(const Setup& setup, const std::string& owner_token) {
    const bool etcd = setup.etcd || !setup.external_etcd.endpoints.empty();
    const int count = static_cast<int>(setup.hosts.size()), gateways = setup.gateways.value_or(etcd && count > 1 ? 2 : 1);
    if (gateways < 1 || gateways > count)
        return base::invalid_argument(msg("gateways: must be from 1 to the number of hosts, which is %1", count));
    if (setup.participants > base::limits::participants_max)
        return base::invalid_argument(msg("participants: must be from 1 to %1", base::limits::participants_max));
    if (!setup.external_etcd.certificate_file.empty() && setup.external_etcd.ca_file.empty())
        return base::invalid_argument(msg("etcd: a client certificate also requires the certificate of the CA"));
    const auto identity = setup.identity ? parse_identity(*setup.identity) : security::make_identity();
    if (!identity) return identity.error();

    std::error_code error;
    ClusterFile cluster;
    cluster.directory = (fs::weakly_canonical(fs::absolute(setup.directory, error), error) / "").parent_path();
    if (cluster.directory.empty()) return base::invalid_argument(msg("'%1' cannot be used as a directory", setup.directory.string()));
    cluster.identity = *identity;
    cluster.name = setup.name.value_or(cluster.directory.filename().string());
    cluster.environment = setup.environment;
    cluster.protocol = setup.protocol.value_or(etcd ? "etcd-2pc" : "2pc-pa");
    cluster.participants = setup.participants.value_or(participants_for(setup.banks));
    cluster.banks = setup.banks;
    cluster.demo_accounts = setup.demo_accounts.value_or(opens_demo_accounts_by_default(setup.environment));
    cluster.time_zone = setup.time_zone.value_or(base::machine_time_zone());
    cluster.faults = count >= 3 ? 1 : 0;
    cluster.prepare_timeout_ms = setup.prepare_timeout_ms;
    cluster.lock_timeout_ms = setup.lock_timeout_ms;
    cluster.cooperative = setup.cooperative;
    cluster.owner_token_hash = security::hash_of_token(owner_token);
    cluster.accounts = setup.accounts;
    cluster.hosts = setup.hosts;
    std::for_each_n(cluster.hosts.begin(), gateways, [](HostEntry& host) { host.gateway = true; });
    place_nodes(cluster);
    if (setup.etcd) {
        for (const base::NodeId node : cluster.coordinator_ids())
            cluster.etcd_endpoints.push_back(cluster.host_of(node)->etcd_client_address());
    } else if (etcd) {
        cluster.etcd_endpoints = setup.external_etcd.endpoints;
        cluster.etcd_security = setup.external_etcd.ca_file.empty() ? EtcdSecurity::none : EtcdSecurity::external;
    }
    if (const auto valid = cluster.validate(); !valid) return valid.error();
    return cluster;
}

base::Result<> copy_etcd_certificates(const ExternalEtcd& etcd, const ClusterFile& cluster, std::int64_t now_ns) {
    if (cluster.etcd_security != EtcdSecurity::external) return base::Ok{};
    if (auto copied = concatenate({etcd.ca_file}, cluster.directory / file_names::etcd_ca); !copied) return copied;
    if (!etcd.certificate_file.empty())
        if (auto copied = concatenate({etcd.key_file, etcd.certificate_file}, cluster.directory / file_names::etcd_identity); !copied)
            return copied;
    if (const auto verified = security::verify_files({etcd.ca_file, cluster.etcd_tls()->files.identity_file}, now_ns); !verified)
        return base::invalid_argument(verified.error().message);
    return base::Ok{};
}

base::Result<> write_cluster(const Setup& setup, const ClusterFile& cluster, const std::string& owner_token, std::int64_t now_ns) {
    auto written = copy_etcd_certificates(setup.external_etcd, cluster, now_ns);
    if (written)
        written =
            authority_of(cluster).create("Indoubt CA " + cluster.identity_text(), now_ns - backdating_ns, now_ns + authority_days * day_ns);
    if (written) written = security::write_token_file(cluster.directory / file_names::owner_token, owner_token);
    if (written) written = security::write_private_file(cluster.directory / file_names::cluster, cluster.json());
    if (!written) return written;
    if (const auto issued = renew_certificates(cluster, setup.certificate_days, now_ns); !issued) return issued.error();
    return base::Ok{};
}

base::Result<> complete_folder(const ClusterFile& cluster, const HostEntry& host) {
    const fs::path folder = cluster.directory / host.name;
    auto written = security::make_private_directory(folder, file_names::cluster);
    for (const char* name : {file_names::cluster, file_names::ca, file_names::etcd_ca, file_names::etcd_identity})
        if (written && present(cluster.directory / name) && !present(folder / name))
            written = concatenate({cluster.directory / name}, folder / name);
    if (written && runs_etcd(cluster, host) && !present(folder / file_names::etcd_config))
        written = security::write_private_file(folder / file_names::etcd_config, etcd_config(cluster, host));
    return written;
}

}  // namespace

base::Result<HostEntry> parse_host(std::string_view text) {
    const auto equals = text.find('=');
    if (equals == std::string_view::npos)
        return base::invalid_argument(msg("host '%1': expected NAME=ADDRESS[:PORT], such as h1=10.0.0.1", text));
    const std::string name(text.substr(0, equals));
    const auto address = security::HostPort::parse(text.substr(equals + 1), default_port);
    if (!address) return base::invalid_argument(msg("host '%1': %2", name, address.error().message));
    return HostEntry{name, address->host, address->port};
}

base::Result<ClusterFile> create_cluster(const Setup& setup, std::int64_t now_ns) {
    const auto owner_token = security::make_token();
    if (!owner_token) return owner_token.error();
    auto cluster = plan_cluster(setup, *owner_token);
    if (!cluster) return cluster;
    const fs::path& directory = cluster->directory;
    std::error_code error;
    const bool existed = present(directory);
    if (existed && !fs::is_empty(directory, error))
        return base::Error{base::ErrorCode::already_exists,
                           msg("%1 is not empty; choose a new directory for the cluster", setup.directory.string())};
    if (const auto made = security::make_private_directory(directory); !made) return made.error();
    const auto written = write_cluster(setup, *cluster, *owner_token, now_ns);
    if (written) return cluster;
    for (const auto& entry : fs::directory_iterator(directory, error)) fs::remove_all(entry.path(), error);
    if (!existed) fs::remove(directory, error);
    return written.error();
}

base::Result<> require_authority(const ClusterFile& cluster) {
    const auto key = authority_of(cluster).key_file;
    if (present(key)) return base::Ok{};
    return base::not_found(msg("the CA key %1 is missing; use the directory that `indoubtctl cluster init` created", key));
}

base::Result<std::int64_t> renew_certificate(const ClusterFile& cluster, const HostEntry& host, int days, std::int64_t now_ns) {
    if (days < 1 || days > certificate_days_max) return base::invalid_argument(msg("days: must be from 1 to %1", certificate_days_max));
    const std::int64_t expires_ns = now_ns - now_ns % 1'000'000'000 + days * day_ns;
    auto written = require_authority(cluster);
    if (written) written = complete_folder(cluster, host);
    if (written)
        written = authority_of(cluster).issue(host.name, {certificate_names(cluster, host), now_ns - backdating_ns, expires_ns},
                                              cluster.directory / host.name / file_names::identity);
    if (!written) return written.error();
    return expires_ns;
}

base::Result<std::int64_t> renew_certificates(const ClusterFile& cluster, int days, std::int64_t now_ns) {
    base::Result<std::int64_t> expires_ns = std::int64_t{0};
    for (auto host = cluster.hosts.begin(); expires_ns && host != cluster.hosts.end(); ++host)
        expires_ns = renew_certificate(cluster, *host, days, now_ns);
    return expires_ns;
}

}  // namespace indoubt::hosts
