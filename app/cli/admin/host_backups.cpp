// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/host_backups.h"

#include <fmt/format.h>

#include <set>

#include "net/etcd/seed.h"
#include "net/hosts/cluster_file.h"
#include "net/security/certificates.h"
#include "storage/backup/backup.h"
#include "storage/backup/open_decisions.h"

namespace indoubt::cli {
namespace {

base::Result<> check_same_cluster(const backup::Manifest& manifest, const hosts::ClusterFile& cluster) {
    if (manifest.identity != cluster.identity)
        return base::failed_precondition(fmt::format(
            "the backup belongs to another cluster; use its cluster file, or create one with `indoubtctl cluster init --identity {:016x}`",
            manifest.identity));
    std::set<std::string> saved, placed;
    for (const auto& log : manifest.logs) saved.insert(log.node.name());
    for (const auto& host : cluster.hosts)
        for (const auto node : host.nodes) placed.insert(node.name());
    if (saved == placed) return base::Ok{};
    return base::failed_precondition(
        fmt::format("the backup has the nodes {}, but the cluster file has {}. Create a cluster file with the backup's nodes, using "
                    "`indoubtctl cluster init --identity {:016x}`, and restore with that. Banks can be added again with `cluster apply`",
                    fmt::join(saved, ", "), fmt::join(placed, ", "), manifest.identity));
}

base::Result<> seed_etcd(const hosts::ClusterFile& cluster, const std::vector<backup::LogFile>& logs) {
    const auto open = backup::open_decisions(logs, "etcd-2pc");
    if (!open) return open.error();
    if (!cluster.etcd_endpoints.empty())
        return etcd::seed_restored({cluster.etcd_endpoints, cluster.etcd_tls(), cluster.identity}, open->incarnations, open->commits);
    if (open->incarnations.empty()) return base::Ok{};
    return base::failed_precondition("the backup contains etcd-2pc payments, but the cluster file names no etcd");
}

}  // namespace

base::Result<backup::Manifest> restore_host(const std::string& cluster_file, const std::string& directory, const std::string& data) {
    const auto cluster = hosts::ClusterFile::read(cluster_file);
    if (!cluster) return cluster.error();
    const auto own = hosts::check_own_certificate(*cluster, security::system_time_ns());
    if (!own) return base::Error{own.error().code, "restore needs the cluster file in a host's own folder: " + own.error().message};
    auto manifest = backup::check_backup(directory);
    if (!manifest) return manifest;
    if (auto same = check_same_cluster(*manifest, *cluster); !same) return same.error();
    const hosts::HostEntry* host = cluster->find(own->name);
    const backup::HostPart part{host->nodes, host->gateway, [&] { return seed_etcd(*cluster, backup::logs_of(*manifest, directory)); }};
    auto restored = backup::restore(directory, data, part);
    if (restored) std::erase_if(restored->logs, [&](const backup::SavedLog& log) { return cluster->host_of(log.node) != host; });
    return restored;
}

}  // namespace indoubt::cli
