// SPDX-License-Identifier: GPL-3.0-or-later
// The kinds of findings of `indoubtctl doctor`, and the commands that their remedies are made of. Nothing here changes a file.
#pragma once
#include <array>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/shell_command.h"
#include "rpcs/examination.h"

namespace indoubt::backup {

// In the order in which an operator should deal with them.
enum class FindingKind : std::uint8_t {
    directory,
    permission,
    disk,
    clock,
    setting_damaged,
    configuration,
    unreachable,
    host,
    log_removed,
    log_newer,
    log_foreign,
    log_lost,
    log_outdated,
    node_down,
    repair,
    setting,
    opening_balance,
    review,
    accepted_loss,
    records,
};
inline constexpr auto finding_kinds = std::to_array<std::string_view>(
    {"directory",       "permission", "disk",          "clock",    "setting-damaged", "configuration", "unreachable", "host",
     "log-removed",     "log-newer",  "log-foreign",   "log-lost", "log-outdated",    "node-down",     "repair",      "setting",
     "opening-balance", "review",     "accepted-loss", "records"});
static_assert(finding_kinds.size() == static_cast<std::size_t>(FindingKind::records) + 1);

// Adds a finding behind those of its own and of earlier kinds. A subject has only one finding about its files, which is the first.
void add_finding(rpcs::Findings& findings, FindingKind kind, std::string subject, const Text& problem, std::vector<rpcs::Remedy> remedies);
void add_findings(rpcs::Findings& findings, const rpcs::Findings& more);
FindingKind kind_of(const rpcs::Finding& finding);  // A kind of a newer version counts as `records`.

using Commands = std::vector<std::string>;
Commands operator+(Commands first, const Commands& second);

// A data directory, and how its daemon is started and stopped.
struct Site {
    std::filesystem::path data;
    std::string cluster_file = {};  // of its host; empty if the cluster runs in one process
    bool running = false;
    std::int64_t process = 0;  // of the running daemon; 0 if only its lock file knows it

    // The file is expected beside a directory named `data`. Otherwise, the commands have the word FILE in its place.
    static Site of_host(const std::filesystem::path& data, bool running);
    bool is_host() const { return !cluster_file.empty(); }
    base::ShellCommand cluster_option() const;  // empty unless it is a host

    Commands stop() const;                                         // none unless it runs
    Commands start(const base::ShellCommand& options = {}) const;  // `options` begins with a space
    Commands start_accepting(const std::vector<base::NodeId>& nodes) const;
    Commands set_aside(const std::vector<std::string>& names) const;  // moves the files that match to the folder `set-aside`
};

// What `indoubtd --examine` has found in a directory.
struct DirectoryExamination {
    rpcs::Findings findings = {};
    std::string data_directory = {};
    bool running = false;                           // If so, only what is safe beside a daemon was checked.
    std::string cluster_file = {};                  // of a host
    std::vector<std::string> unreached_hosts = {};  // with which the logs of a stopped host could not be compared
    Text refusal = {};                              // why there was nothing to examine
};
// As one line of output, without its end.
std::string examination_line(const DirectoryExamination& examination);
base::Result<DirectoryExamination> parse_examination_line(std::string_view line);

// Indented text for a terminal or a log.
Text findings_text(const rpcs::Findings& findings);

}  // namespace indoubt::backup
