// SPDX-License-Identifier: GPL-3.0-or-later
// doctor [DIRECTORY] [--all-records].
#include "cli/admin/doctor_command.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "base/reason_code.h"
#include "base/shell_command.h"
#include "cli/admin/logs.h"
#include "cli/common/render.h"
#include "client/api/running.h"
#include "client/maintenance/examination.h"
#include "client/maintenance/logs.h"
#include "net/security/registry.h"
#include "storage/backup/at_rest.h"
#include "storage/backup/demo_accounts_finding.h"
#include "storage/backup/logs_ahead.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cli {
namespace {

struct DoctorOptions {
    std::string directory;
    bool all_records = false;
};

bool path_is_present(const std::filesystem::path& path) {
    std::error_code code;
    return std::filesystem::exists(path, code);
}

// A host's directory lies beside its cluster file and its certificate, unless the options say otherwise.
std::string cluster_file_beside(const std::string& directory) {
    std::error_code code;
    const auto data = (std::filesystem::absolute(directory, code).lexically_normal() / "").parent_path();
    const bool is_host =
        path_is_present(data.parent_path() / "host.pem") && (data.filename() == "data" || path_is_present(data / storage::host_marker));
    return is_host ? (data.parent_path() / "cluster.json").string() : "";
}

class Doctor {
  public:
    Doctor(Context& context, DoctorOptions options) : m_context(context), m_options(std::move(options)) {}

    base::Result<> examine() {
        if (auto chosen = choose_cluster(); !chosen) return chosen;
        if (m_targets.empty() || !m_site.data.empty())
            if (auto examined = examine_files(); !examined) return examined;
        if (m_site.running)
            if (auto asked = ask_cluster(); !asked) return asked;
        return m_options.all_records ? read_all_records() : base::Ok{};
    }

    void print() {
        complete_commands();
        const rpcs::Findings warnings = take_warnings();
        if (!m_findings.empty()) m_context.fail_expectation();
        if (m_context.json)
            return m_context.print({{"ok", m_findings.empty()},
                                    {"data_directory", m_site.data.empty() ? Json() : Json(m_site.data.string())},
                                    {"running", m_site.running},
                                    {"all_records", m_has_read_all},
                                    {"unreached_hosts", m_unreached_hosts},
                                    {"findings", findings_json(m_findings)},
                                    {"warnings", findings_json(warnings)}});
        if (m_findings.empty()) {
            say("Nothing is wrong with the {} cluster{}.\n", m_site.running ? "running" : "stopped",
                m_site.data.empty() ? "" : " in " + m_site.data.string());
        } else {
            say("{}\n{}. Choose one remedy for the first, and then run doctor again. Replace the words in capitals.\n",
                Lines{backup::findings_text(m_findings).english()}, counted(m_findings.size(), "finding"));
            if (std::ranges::any_of(commands(), [](const std::string* command) { return command->starts_with("indoubtd "); }))
                say("Start indoubtd with your usual options too, or through its service.\n");
        }
        if (!warnings.empty()) say("Warning: {}", Lines{backup::findings_text(warnings).english()});
        if (!m_unreached_hosts.empty())
            say("The logs were not compared with what {} know, because they did not answer.\n", join(m_unreached_hosts, " and "));
    }

  private:
    // Only a running cluster can acknowledge that its logs are ahead, so nothing would end that finding on a stopped one.
    rpcs::Findings take_warnings() {
        const auto is_warning = [this](const rpcs::Finding& finding) {
            return backup::is_about_demo_accounts(finding) || (!m_site.running && backup::is_logs_ahead(finding));
        };
        rpcs::Findings warnings;
        std::ranges::copy_if(m_findings, std::back_inserter(warnings), is_warning);
        std::erase_if(m_findings, is_warning);
        return warnings;
    }

    // Without a directory or a named cluster, that is the only running one, and otherwise the daemon's default directory.
    base::Result<> choose_cluster() {
        auto named = m_context.targets(m_options.directory.empty());
        if (!named) return named.error();
        m_targets = std::move(*named);
        m_site = {m_options.directory, m_targets.empty() ? "" : m_targets.front().cluster_file, !m_targets.empty()};
        if (m_site.data.empty() && m_site.is_host()) {
            const auto folder = std::filesystem::path(m_site.cluster_file).parent_path();
            if (path_is_present(folder / "host.pem") && path_is_present(folder / "data")) m_site.data = folder / "data";
        } else if (m_site.data.empty() && m_targets.empty() && !client::running().empty()) {
            const auto all = client::running();
            const auto here = std::ranges::find_if(all, &client::Running::here);
            if (all.size() > 1 && std::ranges::count_if(all, &client::Running::here) != 1)
                return base::invalid_argument("several clusters are running; name the data directory of one");
            if (all.empty()) return base::Ok{};
            const client::Running& only = here != all.end() ? *here : all.front();
            if (only.restored_copy)
                return base::invalid_argument("a restored copy is running in " + only.data_directory +
                                              "; name the data directory of the cluster to examine");
            m_site.data = only.data_directory;
        } else if (!m_site.data.empty() && !m_site.is_host()) {
            m_site.cluster_file = cluster_file_beside(m_site.data);
        }
        return base::Ok{};
    }

    base::Result<> examine_files() {
        if (const auto running = m_site.data.empty() ? std::nullopt : client::running_on(m_site.data); running && !m_site.is_host()) {
            m_targets = {*running};  // The daemon examines its own files.
            if (!m_context.token_file.empty()) m_targets.front().token_file = m_context.token_file;
            m_site.running = true;
            m_site.process = process_on(m_site.data);
            return base::Ok{};
        }
        auto examination = maintenance::examine_directory(m_site.data, m_site.cluster_file);
        if (!examination) return examination.error();
        m_site = {examination->data_directory, examination->cluster_file, examination->running};
        m_findings = std::move(examination->findings);
        m_unreached_hosts = std::move(examination->unreached_hosts);
        if (m_targets.empty() && m_site.is_host()) m_targets = {{{}, m_context.token_file, m_site.cluster_file}};
        return base::Ok{};
    }

    base::Result<> ask_cluster() {
        const auto client = m_targets.empty() ? base::unavailable("its address is unknown") : client::connect(m_targets);
        auto findings = client ? maintenance::examine_cluster(**client) : client.error();
        if (findings) {
            backup::add_findings(*findings, m_findings);
            m_findings = std::move(*findings);
        } else if (m_site.data.empty() || findings.error().reason == base::ReasonCode::api_level_differs) {
            return findings.error();
        } else {
            maintenance::add_unreachable(m_site, findings.error(), m_findings);
        }
        return base::Ok{};
    }

    // The records would only repeat a finding about a log or its recovery, with worse advice.
    base::Result<> read_all_records() {
        const auto concerns_records = [](const rpcs::Finding& finding) {
            using enum backup::FindingKind;
            const auto kind = backup::kind_of(finding);
            return kind != disk && kind != clock && kind != setting && kind != accepted_loss && !backup::is_about_demo_accounts(finding);
        };
        if (std::ranges::any_of(m_findings, concerns_records)) {
            m_context.message("The records were not read, because other findings come first.");
            return base::Ok{};
        }
        const auto progress = tell_progress(m_context, "verified");
        auto verdict = m_site.running ? verify_running(progress) : verify_stopped(progress);
        if (!verdict) return verdict.error();
        maintenance::add_verdict(m_site, *verdict, m_findings);
        m_has_read_all = true;
        return base::Ok{};
    }

    base::Result<backup::Verdict> verify_running(const backup::Progress& progress) {
        auto verified = maintenance::verify(m_targets, progress);
        if (!verified) return verified.error();
        if (m_site.data.empty()) m_site.data = verified->data_directory;
        return std::move(verified->verdict);
    }

    base::Result<backup::Verdict> verify_stopped(const backup::Progress& progress) const {
        const auto rest = backup::AtRest::look(m_site.data);
        if (!rest) return rest.error();
        backup::Verdict verdict = backup::verify(backup::logs_in(m_site.data), {std::nullopt, progress});
        if (const auto still = rest->still(); !still) return still.error();
        if (m_site.is_host()) verdict.problems.clear();  // They name the logs of the other hosts as missing.
        return verdict;
    }

    static std::int64_t process_on(const std::filesystem::path& data) {
        std::error_code code;
        for (const security::RunningCluster& cluster : security::running_clusters())
            if (std::filesystem::equivalent(cluster.data_directory, data, code)) return cluster.pid;
        return 0;
    }

    std::vector<std::string*> commands() {
        std::vector<std::string*> all;
        for (rpcs::Finding& finding : m_findings)
            for (rpcs::Remedy& remedy : finding.remedies)
                for (std::string& command : remedy.commands) all.push_back(&command);
        return all;
    }

    // A command must reach the cluster that was examined, also if a restored copy runs beside it.
    void complete_commands() {
        std::string options;
        const auto add = [&options](const char* name, const std::string& value) {
            if (!value.empty()) options += base::command_text(" {} {}", name, value);
        };
        const auto named = m_context.targets();
        const auto running = client::running();
        const bool is_default = named && named->empty() && running.size() == 1 && !running.front().restored_copy;
        if (!m_context.saved_name.empty()) {
            add("--context", m_context.saved_name);
        } else if (m_site.is_host()) {
            add("--cluster", m_site.cluster_file);
        } else if (!is_default && !m_targets.empty() && m_targets.front().ca_file.empty()) {
            add("--connect", m_targets.front().target);
        }
        add("--token-file", m_context.token_file);
        constexpr std::string_view program = "indoubtctl";
        for (std::string* command : commands())
            if (command->starts_with("indoubtctl ") && !command->starts_with("indoubtctl -") && (m_site.running || m_site.is_host()))
                command->insert(program.size(), options);
    }

    static Json findings_json(const rpcs::Findings& findings) {
        Json all = Json::array();
        for (const rpcs::Finding& finding : findings) {
            Json remedies = Json::array();
            for (const rpcs::Remedy& remedy : finding.remedies)
                remedies.push_back({{"action", remedy.action},
                                    {"advice", remedy.advice},
                                    {"commands", remedy.commands},
                                    {"loss", remedy.loss.empty() ? Json() : Json(remedy.loss)}});
            all.push_back({{"kind", finding.kind}, {"subject", finding.subject}, {"problem", finding.problem}, {"remedies", remedies}});
        }
        return all;
    }

    Context& m_context;
    const DoctorOptions m_options;
    maintenance::Targets m_targets;  // empty unless the cluster is named, or is known to run
    backup::Site m_site;
    rpcs::Findings m_findings;
    std::vector<std::string> m_unreached_hosts;
    bool m_has_read_all = false;
};

}  // namespace

void add_doctor_command(CLI::App& app, Context& context) {
    const auto options = std::make_shared<DoctorOptions>();
    auto* command =
        app.add_subcommand("doctor", "find what is wrong with a stopped or running cluster, and print the next commands; read-only");
    command
        ->add_option("directory", options->directory,
                     "a data directory (default: that of the running cluster, or else the daemon's default)")
        ->type_name("DIRECTORY");
    command->add_flag("--all-records", options->all_records, "also read every record, as `log verify` does");
    command->footer(
        fmt::format("The exit code is 1 if there is a finding. The kinds of findings are: {}.", fmt::join(backup::finding_kinds, ", ")));
    command->callback([&context, options] {
        Doctor doctor(context, *options);
        if (context.take(doctor.examine())) doctor.print();
    });
}

}  // namespace indoubt::cli
