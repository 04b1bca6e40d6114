// SPDX-License-Identifier: GPL-3.0-or-later
// log verify [--data DIR].
#include <fmt/format.h>

#include <chrono>
#include <filesystem>

#include "base/wide_sum.h"
#include "cli/admin/logs.h"
#include "cli/common/context.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/maintenance/examination.h"
#include "storage/backup/at_rest.h"
#include "storage/backup/backup.h"
#include "storage/backup/verify.h"

namespace indoubt::cli {

backup::Progress tell_progress(const Context& context, const std::string& what) {
    const auto delivered = std::make_shared<std::chrono::steady_clock::time_point>(std::chrono::steady_clock::now());
    return [&context, delivered, what](std::uint64_t records) {
        const auto now = std::chrono::steady_clock::now();
        if (records == 0 || now - *delivered < std::chrono::seconds(5)) return true;
        *delivered = now;
        context.message(fmt::format("{} {}", counted(records, "record"), what));
        return true;
    };
}

namespace {

Json verdict_json(const backup::Verdict& verdict) {
    Json nodes = Json::array(), sums = Json::array();
    for (const auto& node : verdict.nodes)
        nodes.push_back({{"node", node.node.name()},
                         {"database", node.database},
                         {"whole", node.problems.empty()},
                         {"records", node.records},
                         {"last_lsn", node.last_lsn},
                         {"snapshot_lsn", node.snapshot_lsn},
                         {"lost", node.lost},
                         {"problems", node.problems}});
    for (const auto& sum : verdict.sums)
        sums.push_back({{"currency", sum.currency.code()},
                        {"posted_minor", wide_sum_json(sum.posted)},
                        {"opened_minor", wide_sum_json(sum.money.opened)},
                        {"on_its_way_minor", wide_sum_json(sum.money.on_its_way)},
                        {"forced_minor", wide_sum_json(sum.money.forced)},
                        {"unbooked_minor", wide_sum_json(sum.money.unbooked)},
                        {"external_minor", wide_sum_json(sum.money.external)},
                        {"accounts_without_opening", sum.unopened},
                        {"contradicted_openings", sum.contradicted},
                        {"accepted_contradictions", sum.contradicted_accepted},
                        {"known", sum.known()},
                        {"agrees", sum.agrees()}});
    return {{"whole", verdict.whole()}, {"nodes", nodes}, {"sums", sums}, {"problems", verdict.problems}};
}

std::string sum_line(const backup::SumVerdict& sum) {
    const auto text = [&sum](base::WideSum minor) { return base::wide_sum_text(minor, sum.currency); };
    std::string line = text(sum.posted) + " in the built-in ledger";
    if (sum.money.external > 0) line += ", " + text(sum.money.external) + " paid to external accounts";
    if (sum.money.external < 0) line += ", " + text(-sum.money.external) + " received from external accounts";
    if (sum.money.on_its_way != 0) line += ", " + text(sum.money.on_its_way) + " in transit";
    if (sum.money.forced != 0)
        line += ", " + text(sum.money.forced) +
                (sum.money.external == 0 ? " of it from heuristic damage" : " difference from heuristic damage");
    if (!sum.known()) {
        if (sum.money.unbooked != 0) line += ", " + text(sum.money.unbooked) + " lost and not recovered";
        if (sum.unopened > 0) line += ", " + counted(sum.unopened, "opening balance") + " lost";
        return line + ": the total cannot be checked";
    }
    const base::WideSum more = sum.posted + sum.money.external + sum.money.on_its_way - sum.money.opened - sum.money.forced;
    if (more != 0) return line + ": NOT BALANCED, expected " + text(sum.posted - more);
    if (sum.contradicted > 0) return line + ", " + counted(sum.contradicted, "opening balance") + " contradicted: the total is in doubt";
    if (sum.contradicted_accepted > 0) line += ", " + counted(sum.contradicted_accepted, "contradicted opening balance") + " accepted";
    return line + ": balanced";
}

std::string state_of(const backup::NodeVerdict& node) {
    if (!node.problems.empty()) return "DAMAGED: " + join(node.problems, "; ");
    return node.lost.empty() ? "intact" : "intact since a data loss was accepted (" + node.lost + ")";
}

void print_verdict(const backup::Verdict& verdict) {
    Table table({{"NODE"}, {"RECORDS", Align::right}, {"SNAPSHOT AT", Align::right}, {"LOG", Align::left, 0}});
    for (const auto& node : verdict.nodes)
        table.row(
            {node.node.name(), count_text(node.records), node.snapshot_lsn == 0 ? "-" : count_text(node.snapshot_lsn), state_of(node)});
    table.print();
    for (const auto& problem : verdict.problems) say("{}\n", problem);
    for (const auto& sum : verdict.sums) say("{}\n", sum_line(sum));
    if (verdict.sums.empty()) say("The totals cannot be checked without all logs.\n");
}

void report_verdict(Context& context, const backup::Verdict& verdict, const std::string& directory, bool running) {
    if (!verdict.whole()) context.fail_expectation();
    if (!context.json) return print_verdict(verdict);
    Json document{{"data_directory", directory}, {"running", running}};
    document.update(verdict_json(verdict));
    context.print(document);
}

// The logs have the digests of the settings. A directory for XA servers has none.
void add_setting_problems(const Context& context, const base::Result<rpcs::Findings>& findings, backup::Verdict& verdict) {
    if (!findings) {
        if (findings.error().code != base::ErrorCode::not_found)
            context.message("The settings were not checked: " + findings.error().message.english());
        return;
    }
    for (const rpcs::Finding& finding : *findings)
        if (const auto kind = backup::kind_of(finding);
            kind == backup::FindingKind::setting || kind == backup::FindingKind::setting_damaged)
            verdict.problems.push_back(finding.problem.english() + "; run `indoubtctl doctor`");
}

void verify_logs(Context& context, const std::string& data) {
    const auto running = data.empty() ? std::nullopt : client::running_on(data);
    const auto progress = tell_progress(context, "verified");
    auto rest = backup::AtRest::look(data);
    // If an unannounced cluster is running on the directory, only --connect can reach it.
    const bool named = !context.connect.empty() && !rest && rest.error().code == base::ErrorCode::failed_precondition;
    if (data.empty() || running || named) {
        const auto targets = running ? std::vector{*running} : context.targets();
        auto verified = targets ? maintenance::verify(*targets, progress) : targets.error();
        if (!context.take(verified)) return;
        const auto client = client::connect(*targets);
        add_setting_problems(context, client ? maintenance::examine_cluster(**client) : client.error(), verified->verdict);
        return report_verdict(context, verified->verdict, verified->data_directory, true);
    }
    if (!context.take(rest)) return;
    std::vector<backup::LogFile> files;
    if (backup::is_backup(data)) {
        const auto saved = backup::check_backup(data);
        if (!context.take(saved)) return;
        files = backup::logs_of(*saved, data);
    } else {
        files = backup::logs_in(data);
    }
    if (files.empty()) return context.fail(base::not_found("no node log found in " + data + ": not a data directory"));
    backup::Verdict verdict = backup::verify(files, {std::nullopt, progress});
    if (!backup::is_backup(data)) {
        const auto examination = maintenance::examine_directory(data, {});
        add_setting_problems(context, examination ? base::Result<rpcs::Findings>(examination->findings) : examination.error(), verdict);
    }
    std::error_code ignored;
    if (context.take(rest->still()))
        report_verdict(context, verdict, std::filesystem::absolute(data, ignored).lexically_normal().string(), false);
}

}  // namespace

void add_log_commands(CLI::App& app, Context& context) {
    auto* log = add_group(app, "log", "inspect the node logs");
    auto* command = log->add_subcommand("verify", "check every log record, the account totals and the settings; read-only");
    auto data = std::make_shared<std::string>();
    command->add_option("--data", *data, "a data directory, in use or not, or a backup (default: the running cluster's data directory)")
        ->type_name("DIR");
    command->callback([&context, data] { verify_logs(context, *data); });
}

}  // namespace indoubt::cli
