// SPDX-License-Identifier: GPL-3.0-or-later
// branches resolve ID: commits or rolls back one transaction.
#include <algorithm>
#include <string>
#include <vector>

#include "cli/common/doubts.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/xa/branches.h"
#include "cli/xa/daemon_link.h"
#include "cli/xa/inspection.h"
#include "cli/xa/resolving.h"
#include "cli/xa/xa_text.h"

namespace indoubt::cli {

namespace {

// Context::fail() would take an unreachable database server for a missing daemon.
void reject_resolution(Context& context, const base::Error& error) {
    if (error.code != base::ErrorCode::unavailable && error.code != base::ErrorCode::deadline_exceeded) return context.fail(error);
    context.message("indoubtctl: " + events::display_text(error.message));
    if (context.json) context.print({{"error", error_json(error)}});
    context.fail_expectation();
}

// It is a doubt if a namesake, or an earlier use of the id, has the opposite outcome.
bool accept_namesakes(Context& context, recovery::Recovery& recovery, recovery::Request& request) {
    const auto preview = recovery.preview(request);
    if (!preview || !preview->front().namesake_conflict) return true;
    const auto& error = preview->front().error;
    request.despite_namesakes = is_answered(context, {base::DoubtKind::namesake, error ? error->message : Text()});
    return request.despite_namesakes;
}

Json resolution_coverage(const recovery::Outcome& outcome, const recovery::Request& request) {
    Json coverage = Json::array();
    std::string previous;
    for (const recovery::Branch& branch : outcome.transaction.branches) {
        const auto is_in = [&](const auto& servers) { return std::ranges::find(servers, branch.server) != servers.end(); };
        const bool asked = is_in(outcome.resolved) || (request.server.empty() && is_in(outcome.left));
        if (!asked || branch.server == previous) continue;
        previous = branch.server;
        const bool reached = branch.state != recovery::BranchState::unchecked;
        coverage.push_back({{"node", branch.server}, {"reached", reached}, {"as_of", nullable(reached ? now_ns() : 0)}});
    }
    return coverage;
}

void report_resolution(Context& context, const recovery::Outcome& outcome, const recovery::Request& request, const DaemonLink& daemon) {
    if (!is_resolved(outcome, request)) context.fail_expectation();
    const std::string resolution(word(*outcome.resolution));
    const std::string rest = outcome.error ? "; " + outcome.error->message.english() : std::string();
    const bool mixed = is_mixed(outcome.transaction);
    if (context.json) {
        std::vector<Text> servers(outcome.resolved.begin(), outcome.resolved.end());
        return context.print({{"xid", daemon.xid(outcome.transaction).text()},
                              {"text", "done: forced " + resolution + " at " + base::join_and(servers).english() + rest},
                              {"left", outcome.left},
                              {"coverage", resolution_coverage(outcome, request)},
                              {"id", outcome.transaction.id},
                              {"resolution", resolution},
                              {"resolved", outcome.resolved},
                              {"mixed", mixed}});
    }
    say("{}  done: {} at {}{}\n", outcome.transaction.id, resolution, join(outcome.resolved, ", "), rest);
    if (mixed) say_mixed_outcome(outcome.transaction);
    if (!outcome.left.empty())
        context.message("Not resolved at " + join(outcome.left, ", ") + ". Repeat the command for the remaining branches.");
}

}  // namespace

void resolve_branches(Context& context, const BranchOptions& options) {
    auto request = request_for(options);
    if (!context.take(request)) return;
    const auto inspection = inspect(context, options);
    if (!inspection) return;
    // With --server, a person can also state the outcome of a branch that has vanished.
    const auto is_open = [](const recovery::Transaction& transaction) { return transaction.open(); };
    const auto found =
        options.server.empty() ? find_transaction(context, *inspection, options) : find_transaction(context, *inspection, options, is_open);
    if (!context.take(found)) return;
    const recovery::Transaction& transaction = **found;
    const DaemonLink daemon(context, transaction.environment);
    const auto resolution = request->resolution ? request->resolution : transaction.advice.resolution;
    if (!context.take(daemon.authorise(transaction, action_for(resolution)))) return;
    request->transactions = {{transaction.id, transaction.use}};
    request->by.actor = context.actor;
    // --yes alone must not state an outcome that nobody has checked, because the prepared branches would then get it too.
    request->previewed = options.yes && std::ranges::any_of(transaction.branches, [&](const recovery::Branch& branch) {
                             return branch.state == recovery::BranchState::vanished && branch.server == options.server;
                         });
    if (request->previewed)
        context.message(options.server + " no longer lists its branch, so this only records the outcome that you state");
    wait_for_managers(context, {&transaction});
    if (!accept_namesakes(context, *inspection->recovery, *request)) return;
    if (!context.take(daemon.check_decisions(*inspection->recovery, {{transaction, resolution}}))) return;
    const auto outcomes = inspection->recovery->resolve(*request);
    if (!outcomes) return reject_resolution(context, outcomes.error());
    const recovery::Outcome& outcome = outcomes->front();
    if (outcome.resolved.empty() || !outcome.resolution) {
        reject_resolution(context, outcome.error.value_or(base::failed_precondition("no branch was resolved: it has already ended there")));
        if (options.server.empty() && !inspection->unchecked.empty() && !transaction.maker.alone)
            context.message("To resolve it at one server regardless of the others, add --server NAME.");
        return;
    }
    report_resolution(context, outcome, *request, daemon);
}

}  // namespace indoubt::cli
