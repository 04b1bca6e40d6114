// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/examine/stopped_cluster.h"

#include <algorithm>

#include "alerts/rules/built_in.h"
#include "base/shell_command.h"
#include "base/time_zone.h"
#include "cluster/config/plan.h"
#include "cluster/examine/inspected_log.h"
#include "cluster/examine/setting_findings.h"
#include "cluster/node/clock.h"
#include "cluster/repair/clock_check.h"
#include "cluster/repair/lost_records.h"
#include "cluster/repair/rehearsed_logs.h"
#include "service/host/setting_check.h"
#include "storage/backup/at_rest.h"
#include "storage/backup/logs_ahead.h"

namespace indoubt::cluster {
namespace {

// The steps of Opening::open(), on logs that are only read.
class StoppedCluster {
  public:
    StoppedCluster(const Site& site, const ClusterOptions& options, rpcs::Findings& findings)
        : m_site(site), m_options(options), m_findings(findings), m_shape(make_shape(options, *options.participants, *options.faults)) {}

    void examine(const DataDirectory& directory, const std::map<base::NodeId, Text>& older_than_note) {
        read_logs(directory);
        if (identify() && check_shape()) {
            compare_logs();
            for (const auto& [node, what] : older_than_note) m_problems.add_outdated(node, what);
            replay_logs();
        }
        m_problems.report(m_site, m_shape, m_findings);
        examine_settings();
    }

  private:
    FoundLogs found() const {
        FoundLogs logs;
        for (const auto& [node, log] : m_logs) logs.push_back(log->found());
        return logs;
    }

    void read_logs(const DataDirectory& directory) {
        for (const auto& member : m_shape.members) {
            auto log = InspectedLog::read(member.node, directory.database(member.node));
            if (!log)
                m_problems.add(member.node, log.error());
            else if (*log)
                m_logs[member.node] = std::move(log).value();
        }
    }

    // Without a majority, only the operator knows which logs are the foreign ones.
    bool identify() {
        const auto common = common_identity(found());
        if (common) m_shape.identity = common->value_or(0);
        std::erase_if(m_logs, [&](const auto& entry) {
            const FoundLog log = entry.second->found();
            const bool is_foreign = log.identity() && (!common || log.identity() != *common);
            if (is_foreign) m_problems.add(log.node, of_another_cluster(log.database));
            return is_foreign;
        });
        return common.ok();
    }

    bool check_shape() {
        return std::ranges::all_of(found(), [this](const FoundLog& log) {
            const auto fits = log.shape.fits(m_shape, log.database);
            if (!fits) add_configuration_finding(m_site, FindingKind::configuration, fits.error().message, m_findings);
            return fits.ok();
        });
    }

    // A start drops the records of a copy before it compares the logs, so they are no evidence here either.
    void compare_logs() {
        const FoundLogs logs = found();
        const auto rehearsed = foreign_after(logs);
        LossEvidence evidence;
        ReadableLogs readable;
        for (const FoundLog& log : logs)
            if (rehearsed.contains(log.node))
                m_problems.add_outdated(log.node, msg("its files come from a copy of the cluster that has run on its own"));
            else
                readable[log.node] = log.records;
        for (const FoundLog& log : logs)
            if (readable.contains(log.node)) evidence.hear(log);
        for (const FoundLog& log : logs) evidence.hear_since_end_of(log, readable);
        const bool any_lock_file = std::ranges::any_of(logs, [](const FoundLog& log) { return log.files.remembered; });
        for (const FoundLog& log : logs) m_problems.add_outdated(log.node, evidence.what_is_missing(log, 0, any_lock_file));
    }

    void replay_logs() {
        LoggedClock clock;
        for (const auto& [node, log] : m_logs) {
            clock.add(m_shape, node, log->found().recovered());
            const auto state = log->replay(m_shape);
            if (!state) {
                m_problems.add(node, state.error());
                continue;
            }
            add_unfinished_recovery(m_site, m_shape, node, *state, m_findings);
            if (state->has_demo_accounts) add_demo_accounts_finding(m_shape, m_findings);
            m_safeguards.push_back(state->safeguards);
        }
        add_clock_findings(m_site, clock.check(HostClock().now_ns()), m_findings);
    }

    std::optional<events::Safeguard> newest_setting(const std::string& name) const {
        std::optional<events::Safeguard> newest;
        for (const events::Safeguards& table : m_safeguards)
            if (const auto* own = table.find(events::Safeguard::Kind::setting, name); own && (!newest || own->at_ns > newest->at_ns))
                newest = *own;
        return newest;
    }

    void examine_settings() {
        examine_setting_files(m_site, m_site.data,
                              {[this](const std::string& name) { return newest_setting(name); }, [](const std::string&) { return false; }},
                              m_findings);
        for (const auto& [name, value] :
             {std::pair{operators::time_zone_setting, m_options.time_zone}, {operators::environment_setting, m_options.environment}})
            if (const auto logged = newest_setting(name); logged && !operators::matches_log(value, *logged))
                add_value_finding(m_site, *logged, operators::difference_text(value, *logged, {}), m_findings);
    }

    const Site& m_site;
    const ClusterOptions& m_options;
    rpcs::Findings& m_findings;
    events::ClusterShape m_shape;
    std::map<base::NodeId, std::unique_ptr<InspectedLog>> m_logs;  // those that can be read, and belong to this cluster
    std::vector<events::Safeguards> m_safeguards;
    LogProblems m_problems;
};

void examine_stopped_cluster(const Site& site, backup::DirectoryExamination& examination) {
    rpcs::Findings& findings = examination.findings;
    const auto directory = DataDirectory::look(site.data);
    std::error_code code;
    if (directory.participants_found() + directory.managers_found() == 0 || std::filesystem::exists(site.data / "INDOUBT.db", code)) {
        examination.refusal =
            msg("%1 contains no logs of a cluster that makes payments; name the data directory of indoubtd", site.data.string());
        return;
    }
    const auto older_than_note = examine_note(site, findings);
    if (!older_than_note) return;
    if (const auto stored = directory.configuration(); !stored)
        return add_configuration_finding(site, FindingKind::setting_damaged, stored.error().message, findings);
    ClusterOptions options;
    auto planned = complete(options, directory);
    if (planned) planned = base::set_business_zone(options.time_zone);
    if (!planned) return add_configuration_finding(site, FindingKind::configuration, planned.error().message, findings);
    StoppedCluster(site, options, findings).examine(directory, *older_than_note);
}

}  // namespace

backup::DirectoryExamination examine_directory(const std::filesystem::path& data) { return examine_site({data}, examine_stopped_cluster); }

backup::DirectoryExamination examine_site(Site site, const ExamineLogs& examine_logs) {
    std::error_code code;
    site.data = (std::filesystem::absolute(site.data, code).lexically_normal() / "").parent_path();
    const auto rest = backup::AtRest::look(site.data);
    site.running = !rest && rest.error().code == base::ErrorCode::failed_precondition;
    backup::DirectoryExamination examination{.data_directory = site.data, .running = site.running, .cluster_file = site.cluster_file};
    if (!examine_place(site, examination.findings)) return examination;
    examine_permissions(site, examination.findings);
    if (!examination.findings.empty()) return examination;  // A file that cannot be read would look lost.
    if (site.running) {
        for (const auto& entry : std::filesystem::directory_iterator(site.data, code)) {
            const std::string name = entry.path().filename();
            const auto node = base::NodeId::parse(name.substr(0, name.find('.')));
            if (node && (name.ends_with(".db") || name.ends_with(".db.lock"))) examine_open_log(site, *node, false, examination.findings);
        }
        return examination;
    }
    examine_disk(site, examination.findings);
    examine_logs(site, examination);
    if (const auto still = rest ? rest->still() : base::Ok{}; !still) examination.refusal = still.error().message;
    if (!examination.refusal.empty()) examination.findings.clear();
    return examination;
}

void add_clock_findings(const Site& site, const events::ClockCheck& check, rpcs::Findings& findings) {
    const rpcs::Remedy correct{
        "set-clock", msg("If the machine's date is wrong, correct it before anything else."), {"sudo timedatectl set-ntp true"}};
    if (check.needs_review) {
        const rpcs::Remedy accept{"accept",
                                  msg("If the date is right, accept it. Due payments then start, except those that are held for review, "
                                      "and what is overdue expires."),
                                  {"indoubtctl recovery accept clock --reason TEXT"}};
        const rpcs::Remedy start{"start", msg("If the date is right, start the cluster. Scheduled payments wait until you accept it."),
                                 site.start()};
        backup::add_finding(findings, FindingKind::clock, "clock", msg("%1; %2", check.gap_problem(), check.gap_advice()),
                            {correct, site.running ? accept : start});
    }
    if (check.lead_ns == 0) return;
    std::vector remedies{correct};
    if (site.running)
        remedies.push_back(
            {"accept",
             msg("If the date is right, acknowledge the alert. Payments are unaffected."),
             {base::command_text("indoubtctl alerts --acknowledge {}.{} --reason TEXT", rules::checks::logs_ahead, rules::whole_cluster)},
             msg("the true dates in the history and in statements, until the machine's clock reaches the logs")});
    backup::add_finding(findings, FindingKind::clock, backup::logs_ahead_subject, check.lead_problem(), std::move(remedies));
}

}  // namespace indoubt::cluster
