// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/stopped_host.h"

#include "base/shell_command.h"
#include "base/time_zone.h"
#include "cluster/config/data_directory.h"
#include "cluster/config/options.h"
#include "cluster/distributed/host/clock_guard.h"
#include "cluster/distributed/host/start_gate.h"
#include "cluster/distributed/host/write_history.h"
#include "cluster/examine/inspected_log.h"
#include "cluster/examine/stopped_cluster.h"
#include "cluster/repair/clock_check.h"
#include "net/transport/host_stream.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cluster {
namespace {

KnownWrites ask_other_hosts(const hosts::ClusterFile& file, const hosts::HostEntry& own, const Site& site,
                            backup::DirectoryExamination& examination) {
    WriteHistory writes(site.data, file.identity);  // It is never saved.
    writes.merge({.backup_ns = storage::restored_ns(site.data)});
    std::vector<std::int64_t> clocks;
    for (const hosts::HostEntry& host : file.hosts) {
        if (&host == &own) continue;
        const auto bytes = transport::HostClient::make(host.service_address(), {file.host_tls(), file.host_name(host.name)})->probe();
        if (const auto reply = bytes ? decode_message<ProbeReply>(*bytes) : bytes.error()) {
            writes.merge(reply->writes);
            clocks.push_back(reply->wall_ns - uptime_ns());
        } else {
            examination.unreached_hosts.push_back(host.name);
        }
    }
    ClockGuard clock;
    clock.compare(std::move(clocks), true);
    if (const auto state = clock.state(); state.off)
        backup::add_finding(
            examination.findings, FindingKind::clock, own.name, state.problem,
            {{"set-clock", msg("If the machine's date is wrong, correct it before anything else."), {"sudo timedatectl set-ntp true"}}});
    return writes.latest();
}

// The steps of HostedNodes::open() and start_due(), except for the comparison with the mirrors, which only a gateway makes.
base::Result<> examine_hosted_log(const Site& site, const runtime::CoreConfig& config, const KnownWrites& known, LoggedClock& clock,
                                  rpcs::Findings& findings) {
    const events::ClusterShape& shape = *config.shape;
    const auto log = InspectedLog::read(config.self, DataDirectory::look(site.data).database(config.self));
    if (!log || !*log) return log ? base::Result<>(base::Ok{}) : log.error();
    const FoundLog found = (*log)->found();
    if (found.identity().value_or(shape.identity) != shape.identity) return of_another_cluster(found.database);
    if (auto fits = found.shape.fits(shape, found.database, !storage::first_line(site.data / storage::moved_file).empty()); !fits) {
        backup::add_finding(findings, FindingKind::configuration, "cluster.json", fits.error().message,
                            {{"put-back",
                              msg("Copy the cluster file of another host, from the directory COPY."),
                              {base::command_text("cp COPY/cluster.json {}", site.cluster_file)}}});
        return base::Ok{};
    }
    auto gate = StartGate::of(found, config, false);
    if (!gate) return gate.error();
    gate->hear(known);
    if (const Text what = gate->loss().what; !what.empty()) return base::data_loss(what);
    clock.add(shape, config.self, found.recovered());
    if (const auto state = (*log)->replay(shape)) {
        add_unfinished_recovery(site, shape, config.self, *state, findings);
        if (state->has_demo_accounts) add_demo_accounts_finding(shape, findings);
    }
    return base::Ok{};
}

void examine_stopped_host(const hosts::ClusterFile& file, const Site& site, backup::DirectoryExamination& examination) {
    rpcs::Findings& findings = examination.findings;
    const auto own = hosts::check_own_certificate(file, system_time_ns());
    if (const auto usable = own ? base::set_business_zone(file.time_zone) : own.error(); !usable)
        return backup::add_finding(findings, FindingKind::host, file.directory.filename(), usable.error().message,
                                   {{"check", msg("Check the files of this host."), {"indoubtctl cluster check"}}});
    const hosts::HostEntry& host = *file.find(own->name);
    ClusterOptions options;
    configure(options, file);
    auto shape = std::make_shared<events::ClusterShape>(make_shape(options, file.participants, file.faults));
    shape->identity = file.identity;
    const auto older_than_note = examine_note(site, findings);
    if (!older_than_note) return;
    const KnownWrites known = ask_other_hosts(file, host, site, examination);
    LogProblems problems;
    LoggedClock clock;
    for (const base::NodeId node : host.nodes) {
        runtime::CoreConfig config;
        config.self = node;
        config.shape = shape;
        if (const auto examined = examine_hosted_log(site, config, known, clock, findings); !examined) problems.add(node, examined.error());
    }
    for (const auto& [node, what] : *older_than_note) problems.add_outdated(node, what);
    problems.report(site, *shape, findings, storage::restored_ns(site.data) != 0);
    add_clock_findings(site, clock.check(system_time_ns()), findings);
}

}  // namespace

backup::DirectoryExamination examine_host(const hosts::ClusterFile& file, const std::filesystem::path& path,
                                          const std::filesystem::path& data) {
    std::error_code code;
    return examine_site(
        {data, std::filesystem::absolute(path, code).lexically_normal()},
        [&file](const Site& site, backup::DirectoryExamination& examination) { examine_stopped_host(file, site, examination); });
}

}  // namespace indoubt::cluster
