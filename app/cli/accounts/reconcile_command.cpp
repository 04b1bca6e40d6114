// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl reconcile`: matches a bank's statement against an account.
#include <algorithm>
#include <memory>

#include "cli/accounts/statement_commands.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/books/statements.h"

namespace indoubt::cli {
namespace {

using books::Reconciled;

Json statement_entry_json(const statements::Entry& entry) {
    return {{"day", entry.day},
            {"minor", entry.minor},
            {"reference", nullable(entry.reference)},
            {"end_to_end_id", nullable(entry.end_to_end_id)},
            {"counterparty", nullable(entry.party)},
            {"counterparty_account", nullable(entry.party_account)},
            {"xid", entry.xid.empty() ? Json() : Json(entry.xid.text())}};
}

Json probable_matches_json(const Reconciled& run) {
    return list_of(run.probable, [&](const statements::ProbableMatch& match) -> Json {
        return {{"statement", statement_entry_json(run.bank.statement.entries[match.statement])},
                {"ledger", list_of(match.ledger, [&](std::size_t k) { return statement_entry_json(run.ledger.entries[k]); })},
                {"other_account", match.other_account}};
    });
}

void print_probable_matches(const Reconciled& run, std::size_t shown) {
    const auto described = [](const statements::Entry& entry) {
        const std::string party = statements::shown_party(entry), &reference = statements::shown_reference(entry);
        const std::string text = reference + (reference.empty() || party.empty() ? "" : ", ") + party;
        return text.empty() ? "-" : text;
    };
    say("\nThese matches are only probable, because the statement does not confirm who was paid, or for what:\n");
    Table table({{"DAY"}, {"AMOUNT", Align::right}, {"STATEMENT"}, {"LEDGER"}, {"XID"}});
    for (const statements::ProbableMatch& match : std::span(run.probable).first(shown)) {
        const statements::Entry &stated = run.bank.statement.entries[match.statement], &posted = run.ledger.entries[match.ledger.front()];
        const bool batch = match.ledger.size() > 1;
        table.row({stated.day, base::text({stated.minor, run.ledger.currency}, true), described(stated),
                   batch ? fmt::format("{} payments of batch {}", count_text(match.ledger.size()), posted.batch) : described(posted),
                   batch ? "-" : posted.xid.short_text()});
    }
    table.print();
    if (shown < run.probable.size()) say("These are the first {}. --dry-run and --json show all.\n", shown);
}

void print_reconciled(const Reconciled& run, bool dry_run) {
    constexpr std::size_t rows_shown_max = 50;
    const statements::Statement& statement = run.bank.statement;
    say("Statement of {} for {}{}: {} of {} entries match{}.\n", statement.account, statement.first_day,
        statement.first_day == statement.last_day ? "" : " to " + statement.last_day, count_text(run.matched),
        count_text(statement.entries.size()), run.probable.empty() ? "" : fmt::format(" ({} probable)", count_text(run.probable.size())));
    if (run.bank.unbooked != 0) say("Entries skipped because they are not booked: {}.\n", count_text(run.bank.unbooked));
    if (run.inverted) say("{} mirrors that account, so the statement's signs are reversed.\n", run.ledger.account);
    say("Closing balance: {} in the statement, {} in the ledger.\n", base::text({statement.closing_minor, statement.currency}, true),
        base::text({run.ledger.closing_minor, statement.currency}, true));
    const std::span rows(run.open.rows);
    if (dry_run)
        say("Differences: {}. Nothing was recorded.\n", count_text(rows.size()));
    else
        say("Differences: {} new, {} closed, {} open.\n", count_text(run.recorded.opened), count_text(run.recorded.closed),
            count_text(rows.size()));
    const std::size_t shown = dry_run ? rows.size() : std::min(rows.size(), rows_shown_max);
    if (shown != 0) print_differences(rows.last(shown));
    if (shown < rows.size()) say("These are the newest {}. `indoubtctl difference list` shows all.\n", shown);
    if (!run.probable.empty()) print_probable_matches(run, dry_run ? run.probable.size() : std::min(run.probable.size(), rows_shown_max));
}

void reconcile_statement(Context& context, client::OperatorClient& client, books::ReconcileRequest options) {
    options.actor = context.actor;
    const auto run = books::reconcile(client, options);
    if (!context.take(run)) return;
    if (!run->recorded.gap_after.empty())
        context.message("a statement may be missing: this one does not open with the closing balance of " + run->recorded.gap_after);
    warn_of_missing_differences(context, run->open);
    if (!run->open.rows.empty()) context.fail_expectation();
    if (!context.json) return print_reconciled(*run, options.dry_run);
    const statements::Statement& statement = run->bank.statement;
    context.print({{"account", run->ledger.account},
                   {"statement", statement.id},
                   {"first_day", statement.first_day},
                   {"last_day", statement.last_day},
                   {"currency", statement.currency.code()},
                   {"signs_reversed", run->inverted},
                   {"entries", statement.entries.size()},
                   {"matched", run->matched},
                   {"probable", run->probable.size()},
                   {"probable_matches", probable_matches_json(*run)},
                   {"unbooked", run->bank.unbooked},
                   {"statement_closing_minor", statement.closing_minor},
                   {"ledger_closing_minor", run->ledger.closing_minor},
                   {"recorded", !options.dry_run},
                   {"opened", run->recorded.opened},
                   {"closed", run->recorded.closed},
                   {"gap_after", nullable(run->recorded.gap_after)},
                   {"complete", run->open.incomplete.empty()},
                   {"differences", list_of(run->open.rows, difference_json)}});
}

}  // namespace

void add_reconcile_command(CLI::App& app, Context& context) {
    auto options = std::make_shared<books::ReconcileRequest>();
    auto* command =
        app.add_subcommand("reconcile", "match a bank's statement against an account; exit code 1 if the account has open differences");
    command->add_option("file", options->files, "the statement, in camt.053 format; several days or pages are joined")
        ->required()
        ->type_name("FILE");
    command->add_option("--account", options->ledger.account, "the account in the ledger")->required()->type_name("NUMBER");
    command->add_option("--bank-account", options->bank_account, "the account in the statement, if the bank uses another number")
        ->type_name("NUMBER");
    command->add_option("--node", options->ledger.node, "the participant, if several have this account")->type_name("NODE");
    command->add_flag("--dry-run", options->dry_run, "list the differences of this statement alone, and record nothing");
    command->callback([&context, options] { context.connected(reconcile_statement, *options); });
}

}  // namespace indoubt::cli
