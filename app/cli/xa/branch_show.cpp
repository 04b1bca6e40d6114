// SPDX-License-Identifier: GPL-3.0-or-later
// branches show: one prepared transaction with its advice, its locks and its history.
#include <algorithm>
#include <string>
#include <vector>

#include "base/duration_text.h"
#include "cli/common/render.h"
#include "cli/xa/branches.h"
#include "cli/xa/inspection.h"
#include "cli/xa/xa_json.h"
#include "cli/xa/xa_text.h"

namespace indoubt::cli {

namespace {

void say_held(const base::Result<databases::Held>& held, databases::Engine engine) {
    if (!held) return say("  cannot read its locks: {}\n", held.error().message);
    for (const auto& table : held->tables)
        say("  locked: {}{}\n", table.name, table.rows ? ", " + counted(*table.rows, "row") : std::string());
    for (const auto& key : held->advisory_locks) say("  advisory lock: {}\n", key);
    if (held->changed_rows) say("  changed: {}\n", counted(*held->changed_rows, "row"));
    // MariaDB and MySQL report the changed rows exactly when they can tell this branch from the other prepared ones.
    const bool certain = engine == databases::Engine::postgresql || held->changed_rows;
    for (const auto& waiter : held->waiters)
        say("  {} session {} of {} for {}{}: {}\n", certain ? "blocks" : "may block", waiter.session, waiter.user,
            waiter.waits_ms ? base::duration_text(*waiter.waits_ms * 1'000'000) : "an unknown time",
            waiter.behind.empty() ? std::string() : ", queued behind session " + waiter.behind, waiter.query);
    if (held->waiters.empty()) say("  {}\n", held->known ? "no session is waiting for it" : "waiting sessions are unknown");
    for (const auto& session : held->connected) say("  still connected: {}\n", databases::session_text(session));
    for (const auto& missing : held->missing) say("  ({})\n", missing);
}

void say_xa_branch(const recovery::Branch& branch, const databases::Judgement& advice, const Inspection& inspection) {
    using databases::Resolution;
    if (!is_prepared(branch)) return say("\n{}  {}\n", branch.server, recovery::state_text(branch.state));
    const auto& servers = inspection.snapshot->servers;
    const auto server = std::ranges::find_if(servers, [&](const auto& one) { return one.attached.name == branch.server; });
    const databases::Branch& listed = branch.listed;
    say("\n{}  {} {}{}\n", branch.server, databases::name(branch.engine),
        server != servers.end() && server->about ? server->about->version : std::string(),
        listed.database.empty() ? std::string() : ", database " + listed.database + ", owner " + listed.owner);
    if (listed.horizon_age > 0)
        say("  VACUUM cannot remove the dead rows of {} started since then\n", counted(listed.horizon_age, "transaction"));
    say_held(inspection.recovery->held(branch), branch.engine);
    for (const Resolution resolution : {Resolution::commit, Resolution::rollback})
        if (advice.offers(resolution) && advice.resolution.value_or(resolution) == resolution)
            say("  {}\n", inspection.recovery->command(branch, resolution));
}

void say_xa_advice(const recovery::Transaction& transaction) {
    say("\nAdvice: {}\n  {}\n", recovery::advice_text(transaction.advice), transaction.advice.why);
    if (transaction.advice.sure == databases::Judgement::Sure::leave_alone) return;
    const auto kept = databases::keeping(transaction.maker);
    say("  The decision is kept {}; {}.\n", kept.where, kept.absent);
    if (!kept.by_itself.empty()) say("  The transaction manager may resolve it automatically: {}.\n", kept.by_itself);
    say("  Indoubt cannot tell whether the transaction manager is still running. Make sure that it is stopped or has abandoned this "
        "transaction.\n");
    for (const recovery::Namesake& namesake : transaction.namesakes)
        say("  Transaction {} at {} has the same name, and may be part of the same work{}.\n", namesake.id, namesake.server,
            namesake.resolution ? ". Its outcome is " + std::string(word(*namesake.resolution)) : std::string());
}

}  // namespace

void show_branches(Context& context, const BranchOptions& options) {
    const auto inspection = inspect(context, options);
    if (!inspection) return;
    const auto found = find_transaction(context, *inspection, options);
    if (!context.take(found)) return;
    const recovery::Transaction& transaction = **found;
    const bool complete = inspection->unchecked.empty() || transaction.maker.alone;
    if (!complete) context.fail_expectation();
    std::vector<recovery::Entry> history;
    if (const auto read = inspection->recovery->history(transaction.id))
        history = *read;
    else
        context.message("its history cannot be read: " + read.error().message);
    std::erase_if(history, [&](const recovery::Entry& entry) { return entry.use != transaction.use; });
    if (context.json) {
        Json json = transaction_json(transaction, *inspection->recovery, true);
        json["unchecked"] = inspection->unchecked;
        json["history"] = history_json(history);
        return context.print(json);
    }

    say_heading(transaction);
    say("  prepared since {}{}; age: {}\n", local_time(transaction.since_ms * 1'000'000), transaction.since_is_bound ? " or earlier" : "",
        age_text(transaction, inspection->snapshot->at_ms));
    say_xa_advice(transaction);
    for (const auto& branch : transaction.branches) say_xa_branch(branch, transaction.advice, *inspection);
    if (!history.empty()) {
        say("\n");
        say_history(history, false);
    }
    if (!complete) say_unchecked(inspection->unchecked);
    say_unconfirmed(transaction);
    if (is_mixed(transaction)) say_mixed_outcome(transaction);
}

}  // namespace indoubt::cli
