// SPDX-License-Identifier: GPL-3.0-or-later
// branches resolve --filter: previews the matching transactions, asks once, and resolves exactly those of the preview.
#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/common/confirm.h"
#include "cli/common/doubts.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/import_progress.h"
#include "cli/xa/branches.h"
#include "cli/xa/daemon_link.h"
#include "cli/xa/inspection.h"
#include "cli/xa/resolving.h"
#include "cli/xa/xa_text.h"
#include "xa/recovery/filter.h"

namespace indoubt::cli {

namespace {

using XaOutcomes = std::vector<recovery::Outcome>;

// An outcome with an error will be skipped. That includes a conflict with a namesake, unless that doubt is answered.
base::Result<XaOutcomes> preview_matching(const Context& context, recovery::Recovery& recovery, recovery::Request& request) {
    if (request.transactions.empty()) return XaOutcomes();
    constexpr auto namesake = base::DoubtKind::namesake;
    request.despite_namesakes = context.answered.contains(namesake);
    auto preview = recovery.preview(request);
    if (!preview) return preview;
    std::vector<Text> conflicts;
    for (const recovery::Outcome& one : *preview)
        if (one.namesake_conflict && one.error) conflicts.emplace_back(one.transaction.id + ": " + one.error->message.english());
    if (conflicts.empty()) return preview;
    request.despite_namesakes = ask_doubt(context, namesake, conflicts);
    if (request.despite_namesakes) return recovery.preview(request);
    context.message("Transactions whose namesake has the opposite outcome are skipped, unless you add " +
                    std::string(base::doubt_words(namesake).option) + ".");
    return preview;
}

bool is_planned(const recovery::Outcome& previewed) { return !previewed.error && previewed.resolution; }

std::size_t count_planned(const XaOutcomes& preview, databases::Resolution resolution) {
    return static_cast<std::size_t>(
        std::ranges::count_if(preview, [&](const auto& one) { return is_planned(one) && one.resolution == resolution; }));
}

std::string xa_intention(std::size_t commits, std::size_t rollbacks) {
    std::vector<std::string> parts;
    if (commits > 0) parts.push_back("commit " + counted(commits, "transaction"));
    if (rollbacks > 0) parts.push_back("roll back " + counted(rollbacks, "transaction"));
    return capitalized(join(parts, " and "));
}

void say_xa_preview(const XaOutcomes& preview, std::int64_t now_ms) {
    Table table({{"ID"}, {"MANAGER", Align::left, 44}, {"AGE", Align::right}, {"PREPARED AT", Align::left, 0}, {"ACTION"}});
    std::map<std::string, std::vector<std::string>> skipped, warned;  // the ids, by the text
    for (const bool planned : {true, false})
        for (const recovery::Outcome& one : preview) {
            if (is_planned(one) != planned) continue;
            const recovery::Transaction& transaction = one.transaction;
            table.row({transaction.id, origin_text(transaction.maker), transaction.branches.empty() ? "-" : age_text(transaction, now_ms),
                       prepared_at_text(transaction), planned ? word(*one.resolution) : "skipped"});
            if (one.error) skipped[events::display_text(one.error->message)].push_back(transaction.id);
            if (planned)
                for (const Text& warning : one.warnings) warned[events::display_text(warning)].push_back(transaction.id);
        }
    table.print();
    const auto some_of = [](std::vector<std::string> ids) {
        constexpr std::size_t shown_max = 5;
        const std::size_t more = ids.size() - std::min(ids.size(), shown_max);
        ids.resize(ids.size() - more);
        return join(ids, ", ") + (more > 0 ? " and " + count_text(more) + " more" : "");
    };
    for (const auto& [reason, ids] : skipped) say("Skipped {}: {}\n", some_of(ids), reason);
    for (const auto& [warning, ids] : warned) say("Note on {}: {}\n", some_of(ids), warning);
}

Json xa_preview_json(const recovery::Outcome& one) {
    return {{"id", one.transaction.id},
            {"manager", databases::word(one.transaction.maker.manager)},
            {"global_id", one.transaction.maker.global},
            {"resolution", is_planned(one) ? Json(word(*one.resolution)) : Json()},
            {"skipped", one.error ? error_json(*one.error) : Json()},
            {"warnings", one.warnings}};
}

struct XaResult {
    std::string_view word;  // done, partly done, failed, not tried or skipped
    recovery::Outcome outcome;
};

bool has_vanished_branch(const recovery::Transaction& transaction) {
    return std::ranges::count(transaction.branches, recovery::BranchState::vanished, &recovery::Branch::state) > 0;
}

// Each request names its resolution, so that advice which has changed since the preview cannot reverse what was confirmed. Nor does the
// confirmation state the outcome of a transaction whose branch has vanished since then.
std::vector<XaResult> resolve_previewed(recovery::Recovery& recovery, const XaOutcomes& preview, recovery::Request request) {
    std::vector<XaResult> results;
    for (const recovery::Outcome& one : preview) {
        results.push_back({is_planned(one) ? "not tried" : "skipped", one});
        results.back().outcome.resolved.clear();
    }
    const auto all = static_cast<std::size_t>(std::ranges::count_if(preview, is_planned));
    std::size_t before = 0;
    ProgressLine line;
    const auto progress = [&](std::size_t finished) {
        if (line.is_old()) line.show(count_text(before + finished) + " of " + counted(all, "transaction"));
        return stop_signal() == 0;
    };
    using enum databases::Resolution;
    const bool may_state = request.previewed;
    for (const auto& [resolution, vanished] : {std::pair{commit, false}, {commit, true}, {rollback, false}, {rollback, true}}) {
        request.resolution = resolution;
        request.previewed = may_state && vanished;
        request.transactions.clear();
        std::vector<XaResult*> pending;
        for (std::size_t at = 0; at < results.size(); ++at) {
            XaResult& result = results[at];
            if (!is_planned(preview[at]) || preview[at].resolution != resolution ||
                has_vanished_branch(preview[at].transaction) != vanished)
                continue;
            pending.push_back(&result);
            request.transactions.push_back({result.outcome.transaction.id, result.outcome.transaction.use});
        }
        if (pending.empty() || stop_signal() != 0) continue;
        auto outcomes = recovery.resolve(request, progress);
        for (std::size_t at = 0; at < pending.size(); ++at) {
            recovery::Outcome& outcome = pending[at]->outcome;
            if (outcomes)
                outcome = std::move((*outcomes)[at]);
            else
                outcome.error = outcomes.error();
            const bool stopped = stop_signal() != 0 && outcome.error && outcome.error->code == base::ErrorCode::aborted;
            if (is_resolved(outcome, request))
                pending[at]->word = "done";
            else if (!outcome.resolved.empty())
                pending[at]->word = "partly done";
            else if (!stopped)
                pending[at]->word = "failed";
        }
        before += pending.size();
    }
    return results;
}

Json xa_result_json(const XaResult& result) {
    const recovery::Outcome& outcome = result.outcome;
    return {{"id", outcome.transaction.id},
            {"result", result.word},
            {"resolution", outcome.resolution && result.word != "skipped" ? Json(word(*outcome.resolution)) : Json()},
            {"resolved", outcome.resolved},
            {"left", outcome.left},
            {"mixed", is_mixed(outcome.transaction)},
            {"error", outcome.error ? error_json(*outcome.error) : Json()}};
}

// The counts add up to the number of transactions selected, because the preview may have scrolled away.
void say_xa_results(const std::vector<XaResult>& results) {
    for (const auto& [result, outcome] : results) {
        if (result == "skipped" || result == "not tried") continue;
        std::vector<std::string> details;
        if (!outcome.resolved.empty()) details.push_back(std::string(word(*outcome.resolution)) + " at " + join(outcome.resolved, ", "));
        if (is_mixed(outcome.transaction)) details.emplace_back("the outcome is mixed; see `indoubtctl branches list`");
        if (outcome.error) details.push_back(events::display_text(outcome.error->message));
        say("{}  {}: {}\n", outcome.transaction.id, result, join(details, "; "));
    }
    std::vector<std::string> counts;
    for (const std::string_view result : {"done", "partly done", "failed", "not tried", "skipped"})
        if (const auto count = std::ranges::count(results, result, &XaResult::word); count > 0 || result == "done")
            counts.push_back(count_text(static_cast<std::size_t>(count)) + " " + std::string(result));
    say("{} selected: {}\n", counted(results.size(), "transaction"), join(counts, ", "));
}

}  // namespace

void resolve_matching_branches(Context& context, const BranchOptions& options) {
    if (options.filter.find_first_not_of(" \t\r\n") == std::string::npos)
        return context.fail(base::invalid_argument("the filter is empty; use --filter '*' to select every transaction"));
    auto request = request_for(options);
    if (!context.take(request)) return;
    const auto inspection = inspect(context, options);
    if (!inspection) return;
    const recovery::Snapshot& snapshot = *inspection->snapshot;
    auto matches = recovery::matching(snapshot.transactions, options.filter, snapshot.at_ms);
    if (!context.take(matches)) return;
    std::erase_if(*matches, [](const auto* transaction) { return !is_prepared(*transaction); });
    for (const auto* transaction : *matches) request->transactions.push_back({transaction->id, transaction->use});
    wait_for_managers(context, *matches);
    request->by.actor = context.actor;
    request->by_filter = true;
    // Repeating an interrupted command then confirms the branches that it had already sent. Advice is no such confirmation.
    request->previewed = request->resolution.has_value();
    const auto preview = preview_matching(context, *inspection->recovery, *request);
    if (!context.take(preview)) return;

    const std::size_t commits = count_planned(*preview, databases::Resolution::commit),
                      rollbacks = count_planned(*preview, databases::Resolution::rollback);
    if (commits + rollbacks < preview->size() || !inspection->unchecked.empty()) context.fail_expectation();
    Json document{{"filter", options.filter},
                  {"preview", list_of(*preview, xa_preview_json)},
                  {"unchecked", inspection->unchecked},
                  {"ordered", false}};
    if (!context.json) {
        if (!preview->empty()) say_xa_preview(*preview, now_ns() / 1'000'000);
        if (preview->empty() && inspection->unchecked.empty()) say("No prepared transaction matches {}.\n", options.filter);
        say_unchecked(inspection->unchecked);
    }
    if (commits + rollbacks == 0 || !confirmed(context, options.yes, xa_intention(commits, rollbacks))) {
        if (context.json) context.print(document);
        return;
    }

    const recovery::Outcome& first = *std::ranges::find_if(*preview, is_planned);
    const DaemonLink daemon(context, first.transaction.environment);
    if (!context.take(daemon.authorise(first.transaction, action_for(first.resolution)))) return;
    if (!context.take(daemon.check_decisions(*inspection->recovery, *preview))) return;
    request->by.actor = context.actor;  // a user token may have changed it
    stop_on_signal();
    const auto results = resolve_previewed(*inspection->recovery, *preview, *request);
    context.ended_by = stop_signal();
    if (std::ranges::any_of(results, [](const XaResult& result) { return result.word != "done"; })) context.fail_expectation();
    if (!context.json) return say_xa_results(results);
    document["ordered"] = true;
    document["results"] = list_of(results, xa_result_json);
    context.print(document);
}

}  // namespace indoubt::cli
