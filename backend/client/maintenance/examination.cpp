// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/maintenance/examination.h"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "base/shell_command.h"
#include "base/spawn.h"
#include "base/strings.h"
#include "client/api/call.h"
#include "client/maintenance/daemon_process.h"
#include "storage/backup/log_remedies.h"

namespace indoubt::maintenance {

using backup::FindingKind;

base::Result<rpcs::Findings> examine_cluster(client::OperatorClient& client) {
    auto examination = client::call(client, rpcs::ExaminationQuery{}, std::chrono::minutes(1));
    if (!examination) return examination.error();
    return std::move(examination->findings);
}

// The output goes to memory, because the disk may be full.
static base::Result<std::string> last_line_of_program(std::vector<std::string> command) {
    const int file = ::memfd_create("output", MFD_CLOEXEC);
    if (file < 0) return base::unavailable(msg("indoubtd could not examine the directory: %1", std::strerror(errno)));
    const std::filesystem::path output = "/proc/self/fd/" + std::to_string(file);
    const auto child = base::spawn(std::move(command), {.output = output});
    while (child && ::waitpid(*child, nullptr, 0) < 0 && errno == EINTR) continue;
    auto line = child ? base::Result<std::string>(last_output_line(output)) : child.error();
    ::close(file);
    return line;
}

base::Result<backup::DirectoryExamination> examine_directory(const std::string& data, const std::string& cluster_file) {
    std::vector<std::string> command{daemon_path(), "--examine"};
    if (!data.empty()) command.push_back("--data=" + data);
    if (!cluster_file.empty()) command.push_back("--cluster=" + cluster_file);
    const auto line = last_line_of_program(std::move(command));
    auto examination = line ? backup::parse_examination_line(*line) : line.error();
    if (examination && !examination->refusal.empty()) return base::not_found(examination->refusal);
    return examination;
}

void add_unreachable(const backup::Site& site, const base::Error& error, rpcs::Findings& findings) {
    using backup::operator+;
    std::vector<rpcs::Remedy> remedies;
    if (site.is_host()) {
        remedies.push_back({"connect",
                            msg("If your token is in another file, name it."),
                            {base::command_text("indoubtctl --token-file TOKEN doctor {}", site.data)}});
        remedies.push_back({"check", msg("Otherwise, check the hosts."), {"indoubtctl cluster check"}});
    } else {
        remedies.push_back(
            {"connect",
             msg("If the daemon was started with --hidden or --listen, name its address."),
             {base::command_text("indoubtctl --connect ADDRESS --token-file {} doctor {}", site.data / "token", site.data)}});
        remedies.push_back(
            {"start", msg("Otherwise, restart it, which creates its socket and its token again."), site.stop() + site.start()});
    }
    backup::add_finding(findings, FindingKind::unreachable, site.data, msg("a daemon runs here, but cannot be asked: %1", error.message),
                        std::move(remedies));
}

void add_verdict(const backup::Site& site, const backup::Verdict& verdict, rpcs::Findings& findings) {
    const auto joined = [](const std::vector<std::string>& problems) { return base::verbatim(base::join(problems, "; ")); };
    for (const backup::NodeVerdict& node : verdict.nodes) {
        if (node.problems.empty()) continue;
        std::vector remedies{backup::put_back_log(site, node.node)};
        if (site.running && !site.is_host())
            remedies.front().commands.insert(remedies.front().commands.begin(),
                                             base::command_text("indoubtctl node stop {}", node.node.name()));
        if (!node.readable && node.last_lsn < node.snapshot_lsn) {
            remedies.push_back({"none",
                                msg("Otherwise, nothing can be done. The node's snapshot covers the damage, so it keeps working."),
                                {},
                                msg("the unreadable records, for statements and the audit log")});
        } else {
            remedies.push_back(backup::accept_lost_log(site, node.node, false, {node.node}));
            remedies.back().loss = msg("the records from the first unreadable one on, if there is one and no other log proves them");
        }
        if (node.database.empty())  // On several hosts, the primary gateway's mirror was read.
            remedies = {
                {"examine", msg("Stop the node's host, and read its own log there."), {"indoubtctl doctor --all-records DIRECTORY"}}};
        backup::add_finding(findings, FindingKind::records, node.node.name(), joined(node.problems), std::move(remedies));
    }
    std::vector<std::string> problems = verdict.problems;
    for (const backup::SumVerdict& sum : verdict.sums)
        if (!sum.agrees()) problems.push_back(std::string(sum.currency.code()) + ": the total is wrong, or cannot be checked");
    if (problems.empty()) return;
    const backup::Commands lists{"indoubtctl log verify", "indoubtctl tx list --filter state:blocked",
                                 "indoubtctl tx list --filter is:uncorrected"};
    backup::add_finding(findings, FindingKind::records, "cluster", joined(problems),
                        {{"resolve", msg("Force the outcome of each blocked payment, and compensate each unproved booking."),
                          site.running ? lists : site.start(), msg("the bookings that no log proves")}});
}

}  // namespace indoubt::maintenance
