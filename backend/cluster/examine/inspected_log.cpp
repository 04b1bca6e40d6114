// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/examine/inspected_log.h"

#include <algorithm>

#include "base/demo_accounts.h"
#include "base/reason_code.h"
#include "base/shell_command.h"
#include "base/strings.h"
#include "cluster/config/options.h"
#include "engine/runtime/core.h"
#include "net/hosts/cluster_file.h"
#include "service/actions/recovery_items.h"
#include "storage/backup/demo_accounts_finding.h"
#include "storage/backup/log_remedies.h"
#include "storage/log/log_check.h"

namespace indoubt::cluster {

static backup::Commands commands_to_empty_etcd(const backup::Site& site) {
    const auto file = hosts::ClusterFile::read(site.cluster_file);
    if (!file) return {"etcdctl del --prefix /indoubt/IDENTITY/"};
    if (file->etcd_endpoints.empty()) return {};
    const auto tls = file->etcd_tls();
    base::ShellCommand command("etcdctl --endpoints {}", base::join(file->etcd_endpoints, ",", [&](const std::string& endpoint) {
                                   return (tls ? "https://" : "http://") + endpoint;
                               }));
    if (tls) command.add(" --cacert {}", tls->files.ca_file);
    if (tls && !tls->files.identity_file.empty()) command.add(" --cert {} --key {}", tls->files.identity_file, tls->files.identity_file);
    return {command.add(" del --prefix /indoubt/{}/", file->identity_text()).text()};
}

base::Result<std::unique_ptr<InspectedLog>> InspectedLog::read(base::NodeId node, std::string database) {
    auto files = storage::inspect_log(database);
    if (!files) return files.error();
    if (!*files) return std::unique_ptr<InspectedLog>();
    auto log = std::make_unique<InspectedLog>();
    log->m_node = node;
    log->m_database = std::move(database);
    log->m_files = std::move(**files);
    if (log->m_files.recovered.last_lsn != 0) {
        auto reader = storage::LogReader::open(log->m_database, storage::LogReader::Beside::nobody);
        if (!reader) return reader.error();
        log->m_reader = std::move(reader).value();
    }
    const auto first = log->found().records.read(1, 1);
    log->m_shape = LogShape::of(first && !first->empty() ? &first->front() : nullptr, log->m_files.recovered);
    if (auto own = log->m_shape.is_of(node, log->m_database); !own) return own.error();
    return log;
}

FoundLog InspectedLog::found() {
    const auto records = [this](std::uint64_t from_lsn, std::size_t most) -> base::Result<std::vector<events::Event>> {
        if (!m_reader) return std::vector<events::Event>();
        return m_reader->read(from_lsn, most);
    };
    return {m_node, m_database, m_files, m_shape, {m_files.recovered.last_lsn, records}};
}

base::Result<InspectedLog::State> InspectedLog::replay(const events::ClusterShape& shape) const {
    runtime::CoreConfig config;
    config.self = m_node;
    config.shape = std::make_shared<const events::ClusterShape>(shape);
    const auto core = runtime::Core::replay_log(std::move(config), m_files.recovered);
    if (!core) return core.error();
    const auto is_open = [&](const base::DemoAccount& demo) {
        const auto line = m_node.name() == demo.node ? core->books().line(demo.account) : std::nullopt;
        return line && line->state != events::AccountState::closed;
    };
    return State{core->safeguards(), core->losses().unopened().size(), std::ranges::any_of(base::demo_accounts, is_open)};
}

void LogProblems::add(base::NodeId node, const base::Error& error) {
    using base::ErrorCode;
    const FindingKind kind = error.reason == base::ReasonCode::data_too_new ? FindingKind::log_newer
                             : error.code == ErrorCode::failed_precondition ? FindingKind::log_foreign
                             : error.code == ErrorCode::data_loss           ? FindingKind::log_lost
                                                                            : FindingKind::node_down;
    m_problems.try_emplace(node, kind, error.message);
}

void LogProblems::add_outdated(base::NodeId node, const Text& what) {
    if (!what.empty()) m_problems.try_emplace(node, FindingKind::log_outdated, what);
}

void LogProblems::report(const Site& site, const events::ClusterShape& shape, rpcs::Findings& findings, bool is_restored_host) const {
    std::vector<base::NodeId> lost;
    std::size_t newer = 0;
    for (const auto& [node, problem] : m_problems) {
        newer += problem.first == FindingKind::log_newer ? 1 : 0;
        if (problem.first == FindingKind::log_lost || (site.is_host() && problem.first != FindingKind::node_down)) lost.push_back(node);
    }
    for (const auto& [node, problem] : m_problems) {
        const FindingKind kind = problem.first == FindingKind::log_outdated && site.is_host() ? FindingKind::log_lost : problem.first;
        const bool keeps_schedule = !shape.participates(node);
        std::vector<base::NodeId> accepted = lost;
        if (std::ranges::count(lost, node) == 0) accepted.push_back(node);
        std::vector remedies{backup::put_back_log(site, node)};
        if (kind == FindingKind::log_lost)
            remedies.push_back(backup::accept_lost_log(site, node, keeps_schedule, lost));
        else if (kind == FindingKind::log_outdated)
            remedies.push_back(backup::start_outdated_log(site, node, keeps_schedule));
        else if (kind == FindingKind::node_down)
            remedies = {{"start", msg("Correct the cause, and start the node."),
                         site.running ? backup::Commands{base::command_text("indoubtctl node start {}", node.name())} : site.start()}};
        else
            remedies.push_back(backup::discard_log(site, node, keeps_schedule, accepted));
        if (is_restored_host && kind == FindingKind::log_lost)
            remedies.insert(remedies.begin(), backup::restore_host_again(site, commands_to_empty_etcd(site)));
        if (kind == FindingKind::log_newer) {
            if (newer > 1) remedies.clear();  // Only a single log can look newer because its header is damaged.
            remedies.insert(
                remedies.begin(),
                {"upgrade", msg("If a newer version of Indoubt has run here, install it again, and start that."), site.start()});
        }
        backup::add_finding(findings, kind, node.name(), problem.second, std::move(remedies));
    }
}

void add_unfinished_recovery(const Site& site, const events::ClusterShape& shape, base::NodeId node, const InspectedLog::State& state,
                             rpcs::Findings& findings) {
    using events::Safeguard;
    const Safeguard *loss = state.safeguards.find(Safeguard::Kind::loss), *openings = state.safeguards.find(Safeguard::Kind::openings);
    const bool is_unsettled = state.safeguards.loss_state() != Safeguard::State::settled &&
                              (shape.participates(node) || operators::must_review_schedule(shape, node, *loss));
    if (!is_unsettled && state.lost_openings == 0 && !state.safeguards.unacknowledged_loss() &&
        (!openings || openings->state != Safeguard::State::open))
        return;
    backup::add_finding(findings, FindingKind::review, node.name(),
                        msg("%1 has lost records, and its recovery is not finished", node.name()),
                        {{"start", msg("Start the cluster, which then lists the remaining steps."), site.start()}});
}

void add_demo_accounts_finding(const events::ClusterShape& shape, rpcs::Findings& findings) {
    if (shape.environment == "production")
        backup::add_finding(findings, FindingKind::configuration, backup::demo_accounts_subject, demo_accounts_warning(), {});
}

}  // namespace indoubt::cluster
