// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/maintenance/move.h"

#include <fmt/format.h>

#include <fcntl.h>
#include <unistd.h>
#include <algorithm>

#include "base/shell_command.h"
#include "base/text.h"
#include "engine/commit/declared.h"
#include "net/security/files.h"
#include "storage/backup/at_rest.h"
#include "storage/backup/backup.h"
#include "storage/backup/open_decisions.h"
#include "storage/disk/directory_files.h"
#include "storage/tables/log_reader.h"

namespace indoubt::maintenance {
namespace {

namespace fs = std::filesystem;

fs::path full_path(const fs::path& path) {
    std::error_code code;
    return (fs::weakly_canonical(fs::absolute(path, code), code) / "").parent_path();
}

// The logs of the stopped cluster, up to their last record.
base::Result<backup::Source> source_in(const fs::path& data, const hosts::Configuration& configuration, std::int64_t now_ns) {
    backup::Source source{data, backup::logs_in(data), now_ns, 0, configuration.name};
    if (source.logs.empty()) return base::failed_precondition(msg("%1 has no logs; start the cluster there once", data.string()));
    const backup::Verdict verdict = backup::verify(source.logs, {});
    if (!verdict.whole())
        return base::failed_precondition(msg("the logs in %1 are not intact; see `%2`, and repair them first", data.string(),
                                             base::command_text("indoubtctl log verify --data {}", data.string())));
    for (const backup::NodeVerdict& node : verdict.nodes) source.hlc = std::max(source.hlc, node.last_hlc);
    auto reader = storage::LogReader::open(source.logs.front().path, storage::LogReader::Beside::nobody);
    const auto first = reader ? reader->read(1, 1) : reader.error();
    if (!first) return first.error();
    if (!first->empty() && first->front().record()->shape) source.identity = first->front().record()->shape->identity;
    if (source.identity != 0) return source;
    return base::failed_precondition(
        msg("this cluster was created by the first release and has no identity, so it cannot run on several hosts"));
}

void take_settings(const hosts::Configuration& old, const backup::Source& source, hosts::Setup& setup) {
    setup.identity = fmt::format("{:016x}", source.identity);
    setup.name = setup.name.value_or(old.name);
    setup.environment = old.environment;
    setup.participants = old.participants;
    setup.banks = old.banks;
    setup.accounts = old.accounts;
    setup.demo_accounts = old.demo_accounts;
    setup.lock_timeout_ms = old.lock_timeout_ms;
    setup.cooperative = old.cooperative;
    if (!old.time_zone.empty()) setup.time_zone = old.time_zone;
    if (commit::declared_of(old.protocol).replicates) setup.protocol = setup.protocol.value_or(old.protocol);
}

// Decisions that rest on a majority are safe only while the coordinators stay the same.
base::Result<> check_coordinators(const hosts::Configuration& old, const hosts::ClusterFile& cluster, const backup::Source& source) {
    const bool replicated = commit::declared_of(old.protocol).replicates;
    if (old.colocated) return base::failed_precondition(msg("a cluster whose coordinators run on its banks cannot move"));
    if (replicated && cluster.protocol != old.protocol)
        return base::failed_precondition(
            msg("protocol: cannot be changed from %1 to %2, which keeps its decisions elsewhere", old.protocol, cluster.protocol));
    if (old.faults == cluster.faults) return base::Ok{};
    if (old.faults > 0 || replicated)
        return base::failed_precondition(msg("this %1 cluster must keep its number of coordinators, which is %2, but these hosts run %3",
                                             old.protocol, 2 * old.faults + 1, 2 * cluster.faults + 1));
    const auto open = backup::open_decisions(source.logs, "paxos-commit");
    if (!open) return open.error();
    if (open->payments == 0) return base::Ok{};
    return base::failed_precondition(msg("some paxos-commit payments are still open; let them finish before you add coordinators"));
}

base::Result<> distribute(const backup::Source& source, const hosts::ClusterFile& cluster) {
    const fs::path saved = cluster.directory / ".backup";
    const auto manifest = backup::back_up(source, saved, {});
    if (!manifest) return manifest.error();
    if (!manifest->damaged().empty()) return base::data_loss(msg("the log of %1 cannot be copied", manifest->damaged().front().name()));
    for (const hosts::HostEntry& host : cluster.hosts) {
        const fs::path data = cluster.directory / host.name / "data";
        const auto mark = [&] { return security::write_private_file(data / storage::moved_file, source.data_directory.string() + "\n"); };
        if (auto put = backup::restore(saved, data, backup::HostPart{host.nodes, host.gateway, mark, true}); !put) return put.error();
    }
    std::error_code code;
    fs::remove_all(saved, code);
    return base::Ok{};
}

// The marker comes first. It takes effect with the renaming, so exactly one of the two directories is usable at any time.
base::Result<> switch_over(const fs::path& data, const backup::AtRest& rest, const fs::path& target) {
    if (auto marked = security::write_private_file(data / storage::retired_file, target.string() + "\n"); !marked) return marked;
    std::error_code code;
    fs::rename(storage::staging_of(target), target, code);
    if (code) return base::failed_precondition(msg("cannot create %1: %2", target.string(), code.message()));
    if (auto stopped = rest.still(); !stopped) {
        fs::rename(target, storage::staging_of(target), code);
        return stopped;
    }
    if (const int parent = ::open(target.parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC); parent >= 0) {
        ::fsync(parent);
        ::close(parent);
    }
    return base::Ok{};
}

}  // namespace

base::Result<hosts::ClusterFile> move_to_hosts(const fs::path& data, hosts::Setup setup, std::int64_t now_ns) {
    const fs::path target = full_path(setup.directory), staging = storage::staging_of(target);
    if (const fs::path earlier = storage::moved_to(data); !earlier.empty())
        return earlier == target ? hosts::ClusterFile::read(target)
                                 : base::failed_precondition(msg("this cluster has already moved to %1", earlier.string()));
    std::error_code code;
    const auto rest = backup::AtRest::look(data);
    if (!rest)
        return fs::exists(data, code) ? base::failed_precondition(msg("a cluster is running on %1; stop it first", data.string()))
                                      : rest.error();
    if (!fs::exists(data / storage::configuration_file, code) || backup::is_backup(data) || fs::exists(data / storage::host_marker, code))
        return base::failed_precondition(
            msg("%1 is not the data directory of a cluster in one process, or this version has not run on it yet", data.string()));
    if (fs::exists(target, code) && !fs::is_empty(target, code))
        return base::failed_precondition(
            msg("the directory %1 is not empty and will not be overwritten; specify a new or empty directory", target.string()));
    const auto old = hosts::Configuration::read(data / storage::configuration_file);
    const auto source = old ? source_in(full_path(data), *old, now_ns) : old.error();
    if (!source) return source.error();
    take_settings(*old, *source, setup);
    setup.directory = staging;

    const auto discard = [&] {
        fs::remove(data / storage::retired_file, code);
        fs::remove_all(staging, code);
    };
    discard();
    const auto cluster = hosts::create_cluster(setup, now_ns);
    auto done = cluster ? check_coordinators(*old, *cluster, *source) : cluster.error();
    if (done) done = distribute(*source, *cluster);
    if (done) done = switch_over(data, *rest, target);
    if (done) return hosts::ClusterFile::read(target);
    discard();
    return done.error();
}

}  // namespace indoubt::maintenance
