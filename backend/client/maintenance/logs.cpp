// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/maintenance/logs.h"

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "base/limits.h"
#include "client/api/cut.h"
#include "storage/backup/download.h"

namespace indoubt::maintenance {
namespace {

base::Error cancelled() { return base::unavailable(msg("the request was cancelled")); }

bool has_hosts(const Targets& cluster) { return !cluster.empty() && !cluster.front().cluster_file.empty(); }

base::Result<backup::Source> cut_running(const Targets& cluster) {
    const auto cut = client::cut_logs(cluster);
    if (!cut) return cut.error();
    const bool invited = !cluster.empty() && !cluster.front().ca_file.empty();  // The same path may hold another cluster here.
    if (std::error_code code; invited || !std::filesystem::exists(cut->data_directory, code))
        return base::failed_precondition(
            msg("the cluster's data directory %1 is not on this machine; run this command on the cluster's machine", cut->data_directory));
    backup::Source source{cut->data_directory, {}, cut->hlc, cut->shape.identity, cut->shape.name};
    for (const auto& log : cut->logs) source.logs.push_back({log.node, log.database});
    return source;
}

base::Result<backup::Manifest> copy_logs(const Targets& cluster, const std::filesystem::path& directory, const backup::Progress& copied) {
    if (!has_hosts(cluster)) return backup::back_up([&cluster] { return cut_running(cluster); }, directory, copied);
    return backup::download(directory, [&](const backup::TakePart& take) {
        return client::download_backup(cluster.front(), [&](const std::string& file, std::string_view content) -> base::Result<> {
            return copied(0) ? take(file, content) : cancelled();  // A download does not count records.
        });
    });
}

base::Result<backup::Verdict> verify_files(const std::vector<backup::LogFile>& logs, std::optional<std::int64_t> until_hlc,
                                           const backup::Progress& verified) {
    bool wanted = true;
    auto verdict = backup::verify(logs, {until_hlc, [&](std::uint64_t records) { return wanted = verified(records); }});
    if (!wanted) return cancelled();
    return verdict;
}

base::Result<Verification> verify_mirrors(const Targets& cluster, const backup::Progress& verified) {
    std::error_code code;
    std::string directory = (std::filesystem::temp_directory_path(code) / "indoubt-verify-XXXXXX").string();
    if (code || !::mkdtemp(directory.data()))
        return base::failed_precondition(
            msg("cannot create a temporary directory for the logs; check TMPDIR: %1", code ? code.message() : std::strerror(errno)));
    auto copy = back_up(cluster, directory, verified, verified);
    std::filesystem::remove_all(directory, code);
    if (!copy) return copy.error();
    for (auto& node : copy->verdict.nodes) node.database.clear();
    return Verification{std::move(copy->verdict), {}};
}

}  // namespace

std::vector<base::NodeId> Backup::without_snapshot() const {
    std::vector<base::NodeId> nodes;
    for (const auto& log : verdict.nodes)
        if (log.snapshot_lsn == 0 && log.records > base::limits::snapshot_records) nodes.push_back(log.node);
    return nodes;
}

base::Result<Backup> back_up(const Targets& cluster, const std::filesystem::path& directory, const backup::Progress& copied,
                             const backup::Progress& verified) {
    auto manifest = copy_logs(cluster, directory, copied);
    if (!manifest) return manifest.error();
    auto verdict = verify_files(backup::logs_of(*manifest, directory), std::nullopt, verified);
    if (verdict) return Backup{std::move(*manifest), std::move(*verdict)};
    backup::clear(directory);
    return verdict.error();
}

base::Result<Verification> verify(const Targets& cluster, const backup::Progress& verified) {
    if (has_hosts(cluster)) return verify_mirrors(cluster, verified);
    const auto source = cut_running(cluster);
    if (!source) return source.error();
    auto verdict = verify_files(source->logs, source->hlc, verified);
    if (!verdict) return verdict.error();
    return Verification{std::move(*verdict), source->data_directory.string()};
}

std::vector<std::string> problems_of(const backup::Verdict& verdict) {
    std::vector<std::string> problems = verdict.problems;
    for (const auto& node : verdict.nodes)
        for (const auto& problem : node.problems) problems.push_back(node.node.name() + ": " + problem);
    return problems;
}

}  // namespace indoubt::maintenance
