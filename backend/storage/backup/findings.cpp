// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/findings.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/encoding.h"
#include "base/shell_command.h"
#include "base/shown_text.h"
#include "base/utf8.h"
#include "storage/backup/demo_accounts_finding.h"
#include "storage/backup/logs_ahead.h"
#include "storage/disk/directory_files.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::backup {

template <class V>
constexpr void visit_fields(V& v, base::In<V, DirectoryExamination>& x) {
    v.list(1, "findings", x.findings, rpcs::rows_max);
    v.text(2, "data_directory", x.data_directory);
    v.flag(3, "running", x.running);
    v.text(4, "cluster_file", x.cluster_file);
    v.texts(5, "unreached_hosts", x.unreached_hosts);
    v.text(6, "refusal", x.refusal);
}

FindingKind kind_of(const rpcs::Finding& finding) {
    const auto index = std::ranges::find(finding_kinds, finding.kind) - finding_kinds.begin();
    return std::min(static_cast<FindingKind>(index), FindingKind::records);
}

static void insert_finding(rpcs::Findings& findings, rpcs::Finding finding) {
    const auto is_about_files = [](const rpcs::Finding& one) {
        return kind_of(one) <= FindingKind::node_down && kind_of(one) >= FindingKind::log_removed;
    };
    const auto repeats = [&](const rpcs::Finding& other) {
        return other.subject == finding.subject && (other.kind == finding.kind || (is_about_files(other) && is_about_files(finding)));
    };
    if (std::ranges::any_of(findings, repeats)) return;
    const auto rank = [](const rpcs::Finding& one) { return std::pair(is_logs_ahead(one) || is_about_demo_accounts(one), kind_of(one)); };
    const auto place = std::ranges::upper_bound(findings, rank(finding), {}, rank);
    findings.insert(place, std::move(finding));
}

// An error may quote any number of damaged bytes, and the reply must still be readable.
void add_finding(rpcs::Findings& findings, FindingKind kind, std::string subject, const Text& problem, std::vector<rpcs::Remedy> remedies) {
    constexpr std::size_t problem_bytes_max = 3000;
    const Text valid = base::valid_utf8(problem.english()) ? problem : base::verbatim(base::shown(problem.english()));
    insert_finding(findings, {std::string(finding_kinds.at(static_cast<std::size_t>(kind))), std::move(subject),
                              valid.substr(0, base::beginning(valid.english(), problem_bytes_max).size()), std::move(remedies)});
}

void add_findings(rpcs::Findings& findings, const rpcs::Findings& more) {
    for (const rpcs::Finding& finding : more) insert_finding(findings, finding);
}

Commands operator+(Commands first, const Commands& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

Site Site::of_host(const std::filesystem::path& data, bool running) {
    return {data, data.filename() == "data" ? (data.parent_path() / "cluster.json").string() : "FILE", running};
}

// The second command returns once the daemon has released its lock.
Commands Site::stop() const {
    if (!running) return {};
    const std::filesystem::path lock = data / storage::cluster_lock_file;
    return {process != 0 ? base::command_text("kill {}", process) : base::command_text("kill \"$(cat {})\"", lock),
            base::command_text("flock {} true", lock)};
}

base::ShellCommand Site::cluster_option() const {
    return is_host() ? base::ShellCommand(" --cluster {}", cluster_file) : base::ShellCommand();
}

Commands Site::start(const base::ShellCommand& options) const {
    return {base::command_text("indoubtd{} --data {}{}", cluster_option(), data, options)};
}

Commands Site::start_accepting(const std::vector<base::NodeId>& nodes) const {
    base::ShellCommand options;
    for (const base::NodeId node : nodes) options.add(" --accept-loss {}", node.name());
    return start(options.add(" --reason TEXT"));
}

// A pattern that matches nothing is no error to `find`.
Commands Site::set_aside(const std::vector<std::string>& names) const {
    base::ShellCommand tests("-name {}", names.front());
    for (const std::string& name : std::span(names).subspan(1)) tests.add(" -o -name {}", name);
    if (names.size() > 1) tests = base::ShellCommand("\\( {} \\)", tests);
    const std::filesystem::path folder = data / "set-aside";
    return {base::command_text("mkdir -p {}", folder),
            base::command_text("find {} -maxdepth 1 {} -exec mv --backup=numbered -t {} {} +", data / "", tests, folder)};
}

std::string examination_line(const DirectoryExamination& examination) {
    std::string bytes;
    wire::Encoder(bytes).body(examination);
    return base::hex_of(bytes);
}

base::Result<DirectoryExamination> parse_examination_line(std::string_view line) {
    const base::Error unreadable = base::invalid_argument(msg("indoubtd could not examine the directory: %1", line));
    const auto bytes = base::from_hex(line);
    DirectoryExamination examination;
    if (wire::Failure failure; !bytes || !wire::Decoder(*bytes, failure, true).body(examination)) return unreadable;
    return examination;
}

Text findings_text(const rpcs::Findings& findings) {
    Text text;
    for (const rpcs::Finding& finding : findings) {
        const std::string subject = finding.subject == finding.kind ? "" : " " + base::shown(finding.subject);
        text += (text.empty() ? "" : "\n") + finding.kind + subject + ": " + finding.problem + "\n";
        for (const rpcs::Remedy& remedy : finding.remedies) {
            text += "  - " + remedy.advice + "\n";
            for (const std::string& command : remedy.commands) text += "      " + base::shown(command) + "\n";
            if (!remedy.loss.empty()) text += "    " + msg("Lost: %1", remedy.loss) + "\n";
        }
    }
    return text;
}

}  // namespace indoubt::backup
