// SPDX-License-Identifier: GPL-3.0-or-later
// branches check: a plugin for Nagios and compatible systems (https://www.monitoring-plugins.org/doc/guidelines.html), and a source for
// Prometheus' text file collector. It never prompts.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/duration_text.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/xa/branches.h"
#include "cli/xa/inspection.h"
#include "cli/xa/xa_json.h"
#include "cli/xa/xa_text.h"
#include "view/filter/written_limit.h"
#include "xa/recovery/filter.h"
#include "xa/recovery/metrics.h"

namespace indoubt::cli {

namespace {

enum PluginStatus : int { plugin_ok = 0, plugin_warning = 1, plugin_critical = 2, plugin_unknown = 3 };
constexpr std::array plugin_status_words{"OK", "WARNING", "CRITICAL", "UNKNOWN"};

struct AgeLimits {
    std::int64_t critical_ms = 0;
    std::optional<std::int64_t> warning_ms = {};
};

struct CheckFindings {
    std::size_t prepared = 0, critical = 0, warning = 0, mixed = 0;
    const recovery::Transaction* oldest = nullptr;
};

// A '|' would start the performance data, and only the first line is the status.
void say_plugin_status(PluginStatus status, std::string summary, const std::string& performance = {}) {
    std::ranges::replace_if(
        summary, [](char letter) { return letter == '|' || letter == '\n' || letter == '\r'; }, ' ');
    say("XA {} - {}{}\n", plugin_status_words.at(status), summary, performance.empty() ? "" : " | " + performance);
}

void report_unknown(Context& context, const BranchOptions& options, const base::Error& error) {
    context.exit_code = plugin_unknown;
    if (options.prometheus) return context.message("indoubtctl: " + events::display_text(error.message));
    if (context.json) return context.print({{"status", "UNKNOWN"}, {"error", error_json(error)}});
    say_plugin_status(plugin_unknown, events::display_text(error.message));
}

base::Result<std::int64_t> age_limit_ms(const std::string& option, const std::string& text) {
    const auto ns = view::written_duration_ns(text);
    if (!ns) return base::invalid_argument(option + ": \"" + text + "\" is not a duration; use a value such as 30s, 5m or 1h");
    return *ns / 1'000'000;
}

base::Result<AgeLimits> age_limits(const BranchOptions& options) {
    const auto critical = age_limit_ms("--older", options.older);
    if (!critical) return critical.error();
    if (options.warn.empty()) return AgeLimits{*critical};
    const auto warning = age_limit_ms("--warn", options.warn);
    if (!warning) return warning.error();
    if (*warning > *critical) return base::invalid_argument("--warn must not be longer than --older");
    return AgeLimits{*critical, *warning};
}

CheckFindings check_findings(const recovery::Snapshot& snapshot, const AgeLimits& limits) {
    const auto holds_locks = [](const auto& branch) { return is_prepared(branch) || branch.state == recovery::BranchState::hidden; };
    CheckFindings found;
    for (const recovery::Transaction& transaction : snapshot.transactions) {
        if (is_mixed(transaction)) ++found.mixed;
        if (std::ranges::none_of(transaction.branches, holds_locks)) continue;
        ++found.prepared;
        const std::int64_t age_ms = snapshot.at_ms - transaction.since_ms;
        if (age_ms > limits.critical_ms)
            ++found.critical;
        else if (limits.warning_ms && age_ms > *limits.warning_ms)
            ++found.warning;
        if (!found.oldest || transaction.since_ms < found.oldest->since_ms) found.oldest = &transaction;
    }
    return found;
}

std::string check_summary(const CheckFindings& found, const AgeLimits& limits, const Inspection& inspection, std::size_t unfiltered) {
    const recovery::Snapshot& snapshot = *inspection.snapshot;
    const auto older = [&](std::size_t count, std::int64_t limit_ms) {
        return counted(count, "transaction") + " older than " + base::exact_duration_text(limit_ms * 1'000'000).english() +
               " (oldest: " + found.oldest->id + ", " + age_text(*found.oldest, snapshot.at_ms) + ")";
    };
    std::vector<std::string> parts;
    if (found.critical > 0)
        parts.push_back(older(found.critical, limits.critical_ms));
    else if (found.warning > 0)
        parts.push_back(older(found.warning, *limits.warning_ms));
    for (const auto& server : snapshot.servers)
        if (!server.checked)
            parts.push_back(server.attached.name +
                            (server.error ? " is " + failure_word(*server.error) + ": " + events::display_text(server.error->message)
                                          : " is a replica whose primary is not attached"));
    if (found.mixed > 0) parts.push_back(counted(found.mixed, "mixed outcome"));
    if (parts.empty())
        parts.push_back(counted(found.prepared, "prepared transaction") + " at " + counted(snapshot.servers.size(), "server"));
    if (unfiltered > found.prepared) parts.push_back("the filter excludes " + count_text(unfiltered - found.prepared) + " more");
    return join(parts, "; ");
}

// `unfiltered` is the number of prepared transactions without the filter.
void report_check(Context& context, const Inspection& inspection, const AgeLimits& limits, std::size_t unfiltered) {
    const recovery::Snapshot& snapshot = *inspection.snapshot;
    const CheckFindings found = check_findings(snapshot, limits);
    const PluginStatus status = found.critical > 0                ? plugin_critical
                                : !inspection.unchecked.empty()   ? plugin_unknown
                                : found.warning + found.mixed > 0 ? plugin_warning
                                                                  : plugin_ok;
    context.exit_code = status;
    const std::string summary = check_summary(found, limits, inspection, unfiltered);
    const std::int64_t oldest_ms = found.oldest ? std::max<std::int64_t>(snapshot.at_ms - found.oldest->since_ms, 0) : 0;
    if (context.json)
        return context.print({{"status", plugin_status_words.at(status)},
                              {"text", summary},
                              {"prepared", found.prepared},
                              {"critical", found.critical},
                              {"warning", found.warning},
                              {"mixed", found.mixed},
                              {"oldest", found.oldest ? Json(found.oldest->id) : Json()},
                              {"oldest_age_ms", found.oldest ? Json(oldest_ms) : Json()},
                              {"databases", list_of(snapshot.servers, server_json)},
                              {"unchecked", inspection.unchecked}});
    const auto seconds = [](std::int64_t ms) { return fmt::format("{}", static_cast<double>(ms) / 1000); };
    say_plugin_status(status, summary,
                      fmt::format("oldest={}s;{};{};0 prepared={};;;0 mixed={};0;;0 unchecked={};;;0;{}", seconds(oldest_ms),
                                  limits.warning_ms ? seconds(*limits.warning_ms) : "", seconds(limits.critical_ms), found.prepared,
                                  found.mixed, inspection.unchecked.size(), snapshot.servers.size()));
}

}  // namespace

void check_branches(Context& context, const BranchOptions& options) {
    if (options.prometheus && context.json) return report_unknown(context, options, base::invalid_argument("--prometheus excludes --json"));
    const auto limits = age_limits(options);
    if (!limits) return report_unknown(context, options, limits.error());
    auto inspection = inspect(options, databases::Password());
    if (!inspection) return report_unknown(context, options, inspection.error());
    const recovery::Snapshot& all = *inspection->snapshot;
    const auto matches = recovery::matching(all.transactions, options.filter, all.at_ms);
    if (!matches) return report_unknown(context, options, matches.error());
    auto selected = std::make_shared<recovery::Snapshot>();
    selected->at_ms = all.at_ms;
    selected->servers = all.servers;
    for (const auto* transaction : *matches) selected->transactions.push_back(*transaction);
    for (const Text& warning : all.warnings) context.message(warning);
    const std::size_t unfiltered = check_findings(all, *limits).prepared;
    inspection->snapshot = selected;
    if (options.prometheus) return say("{}", Document{recovery::prometheus_text(*selected)});
    report_check(context, *inspection, *limits, unfiltered);
}

int exit_code_for_monitoring(const Context& context, int code, const std::string& problem) {
    const auto& words = context.words;
    const auto group = std::ranges::find(words, "branches");
    if (group == words.end()) return code;
    const auto command = std::find_if(group + 1, words.end(), [](const std::string& word) { return !word.starts_with('-'); });
    if (command == words.end() || *command != "check") return code;
    const auto is_given = [&](const char* option) { return std::ranges::find(words, option) != words.end(); };
    if (!problem.empty() && !is_given("--json") && !is_given("--prometheus"))
        say_plugin_status(plugin_unknown, problem.substr(0, problem.find('\n')));
    return plugin_unknown;
}

}  // namespace indoubt::cli
