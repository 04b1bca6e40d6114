// SPDX-License-Identifier: GPL-3.0-or-later
// `cluster check` combines the local files, direct probes and a gateway's report, so that it also helps when no gateway answers.
#include <array>
#include <future>

#include "alerts/rules/built_in.h"
#include "cli/common/render.h"
#include "cli/hosts/cluster_commands.h"
#include "cli/hosts/findings.h"
#include "client/api/rule_calls.h"
#include "net/hosts/file_names.h"
#include "view/fold/causes/rejections.h"

namespace indoubt::cli {
namespace health {
namespace {

constexpr auto probe_timeout = std::chrono::seconds(5);

struct LocalFiles {
    std::vector<Finding> findings;
    std::optional<hosts::ClusterFile> host;  // the first host folder with a valid certificate
};

bool present(const std::filesystem::path& path) {
    std::error_code error;
    return std::filesystem::exists(path, error);
}

// `name` is the host that the folder should belong to, or empty if any host will do.
void check_folder(hosts::ClusterFile cluster, const std::filesystem::path& folder, const std::string& name, LocalFiles& files) {
    cluster.directory = folder;
    const auto own = hosts::check_own_certificate(cluster, now_ns());
    const auto add = [&](Status status, const std::string& detail) {
        files.findings.push_back({"files", folder.filename().string(), status, detail});
    };
    if (!own) return add(Status::failed, own.error().message);
    if (!name.empty() && own->name != name)
        return add(Status::failed, cluster.host_tls().identity_file + " is the certificate of " + own->name);
    if (!files.host) files.host = cluster;
    if (!name.empty()) {
        auto copy = hosts::ClusterFile::read(folder);
        if (!copy) return add(Status::failed, copy.error().message);
        if (copy->json() != cluster.json())
            return add(Status::warning, (folder / hosts::file_names::cluster).string() + " differs from this cluster file");
    }
    add(Status::ok, "valid in " + folder.string());
}

LocalFiles check_files(const hosts::ClusterFile& cluster) {
    LocalFiles files;
    if (present(cluster.host_tls().identity_file)) check_folder(cluster, cluster.directory, {}, files);
    for (const auto& host : cluster.hosts)
        if (present(cluster.directory / host.name)) check_folder(cluster, cluster.directory / host.name, host.name, files);
    return files;
}

Observations observe(Context& context, const hosts::ClusterFile& cluster, const LocalFiles& files) {
    std::map<std::string, std::future<security::TlsProbe>> probes;
    const auto probe = [&](const std::string& address, const security::TlsTarget& target) {
        probes[address] = std::async(std::launch::async, [=] { return security::probe_tls(address, target, probe_timeout); });
    };
    for (const auto& host : cluster.hosts) {
        probe(host.service_address(), {files.host ? files.host->host_tls() : cluster.client_tls(), cluster.host_name(host.name)});
        if (host.gateway) probe(host.gateway_address(), {cluster.client_tls(), cluster.gateway_name()});
    }
    std::map<std::string, std::future<base::Result<etcd::MemberStatus>>> members;
    if (files.host || cluster.etcd_security == hosts::EtcdSecurity::none)
        for (const std::string& endpoint : cluster.etcd_endpoints)
            members[endpoint] = std::async(std::launch::async, etcd::check_member, endpoint, files.host.value_or(cluster).etcd_tls());

    Observations seen;
    const auto client = context.client_if_any();
    if (const auto info = client ? (*client)->info() : client.error()) {
        seen.hosts = info->hosts;
        seen.nodes = info->nodes;
        if (const auto wrong = (*client)->rules().what_is_wrong())
            for (const view::Cause& cause : wrong->causes)
                if (!cause.over()) seen.alerts[rules::alert_name(cause)] = view::text_at_the_door(wrong->known, cause);
    } else {
        seen.status_problem = info.error().message;
    }
    for (auto& [address, result] : probes) seen.probes.emplace(address, result.get());
    for (auto& [endpoint, result] : members) seen.etcd.emplace(endpoint, result.get());
    seen.now_ns = now_ns();
    return seen;
}

void print_findings(Context& context, const std::vector<Finding>& findings) {
    constexpr std::array words{"ok", "unknown", "warning", "failed"}, colours{"32", "2", "33", "1;31"};
    std::map<Status, std::uint64_t> counts;
    Json checks = Json::array();
    Table table({{"SUBJECT"}, {"CHECK"}, {"STATUS"}, {"DETAIL", Align::left, 0}});
    for (const Finding& finding : findings) {
        const auto index = static_cast<std::size_t>(finding.status);
        ++counts[finding.status];
        checks.push_back({{"check", finding.check}, {"subject", finding.subject}, {"status", words.at(index)}, {"detail", finding.detail}});
        table.row({finding.subject, finding.check, Coloured(words.at(index), colours.at(index)), finding.detail});
    }
    if (counts[Status::failed] > 0) context.fail_expectation();
    if (context.json) return context.print({{"ok", counts[Status::failed] == 0}, {"checks", checks}});
    table.print();
    say("\n{} passed, {} failed, {} unknown, {}.\n", counted(counts[Status::ok], "check"), counts[Status::failed], counts[Status::unknown],
        counted(counts[Status::warning], "warning"));
}

void check_cluster(Context& context) {
    const auto targets = context.targets();
    if (!context.take(targets)) return;
    if (targets->empty() || targets->front().cluster_file.empty())
        return context.fail(base::invalid_argument("specify the cluster file with --cluster FILE"));
    context.cluster_file = targets->front().cluster_file;
    context.token_file = targets->front().token_file;
    const auto cluster = hosts::ClusterFile::read(context.cluster_file);
    if (!context.take(cluster)) return;
    const LocalFiles files = check_files(*cluster);
    auto findings = evaluate(*cluster, observe(context, *cluster, files));
    findings.insert(findings.end(), files.findings.begin(), files.findings.end());
    print_findings(context, findings);
}

}  // namespace
}  // namespace health

void add_cluster_check(CLI::App& group, Context& context) {
    group.add_subcommand("check", "Check hosts, links, clocks, certificates, mirrors, disks and etcd; the exit code is 1 if a check fails")
        ->callback([&context] { health::check_cluster(context); });
}

}  // namespace indoubt::cli
