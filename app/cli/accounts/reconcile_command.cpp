// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl reconcile`: matches a bank's statement against an account.
#include <algorithm>
#include <memory>

#include "base/account_number.h"
#include "base/bounded_read.h"
#include "cli/accounts/statement_commands.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/statement_calls.h"
#include "events/clearing_leg.h"
#include "payments/camt/statement_reader.h"
#include "payments/camt/statement_writer.h"
#include "payments/statements/compare.h"
#include "payments/statements/difference_book.h"

namespace indoubt::cli {
namespace {

struct ReconcileOptions {
    std::vector<std::string> files;
    std::string account, node, bank_account;
    bool dry_run = false;
};

struct Reconciled {
    camt::BankStatement bank;
    statements::LedgerStatement ledger = {};
    bool inverted = false;
    std::size_t matched = 0;
    std::vector<statements::ProbableMatch> probable = {};
    statements::Recorded recorded = {};
    statements::DifferenceList open = {};
};

// Whether `number` is the account at the settlement agent that this one mirrors: D/for-A for A/at-D.
bool is_held_at_agent(const statements::LedgerStatement& account, const std::string& number) {
    const auto agent = base::NodeId::parse(number.substr(0, number.find('/')));
    return agent && number == events::money_account(*agent, account.node, account.currency) &&
           account.account == events::mirror_account(*agent, account.node, account.currency);
}

base::Result<std::vector<camt::StatementFile>> read_statement_files(const std::vector<std::string>& paths) {
    std::vector<camt::StatementFile> files;
    std::size_t size = 0;
    for (const std::string& path : paths) {
        auto bytes = base::read_file(path, statements::file_bytes_max);
        if (!bytes) return bytes.error();
        size += bytes->size();
        if (size > statements::file_bytes_max)
            return base::invalid_argument(fmt::format("the files together exceed the limit of {} MiB", statements::file_bytes_max >> 20));
        files.push_back({path, std::move(*bytes)});
    }
    return files;
}

base::Result<Reconciled> read_both_statements(client::OperatorClient& client, const ReconcileOptions& options) {
    const auto account = statement_account(client, options.account, options.node);
    if (!account) return account.error();
    const auto files = read_statement_files(options.files);
    if (!files) return files.error();
    const std::string own = base::account_number(camt::written_account(account->account)),
                      named = base::account_number(options.bank_account);
    auto bank = camt::read_statement(*files, account->currency, [&](const std::string& number) {
        return named.empty() ? number == own || is_held_at_agent(*account, number) : number == named;
    });
    if (!bank && bank.error().code == base::ErrorCode::not_found)
        return base::invalid_argument(fmt::format("{}, not for {} ({}); if the bank uses another number, pass --bank-account",
                                                  bank.error().message, named.empty() ? own : named, account->currency.code()));
    if (!bank) return bank.error();
    auto ledger =
        client.statement_calls().statement({account->account, account->node.name(), bank->statement.first_day, bank->statement.last_day});
    if (!ledger) return ledger.error();
    const bool inverted = ledger->mirror && bank->statement.account != own;
    if (inverted) statements::invert(bank->statement);
    return Reconciled{std::move(*bank), std::move(*ledger), inverted};
}

base::Result<> find_differences(client::OperatorClient& client, const std::string& actor, bool dry_run, Reconciled& run) {
    const auto calls = client.statement_calls();
    const statements::DifferenceQuery query{run.ledger.account, run.ledger.node.name()};
    const auto stored = calls.differences({.account = query.account, .node = query.node, .closed = true});
    if (!stored) return stored.error();
    auto [findings, matched, probable] = statements::compare(run.bank.statement, run.ledger, stored->rows);
    run.matched = matched;
    run.probable = std::move(probable);
    if (dry_run) {
        statements::DifferenceBook book;
        book.add(findings, run.ledger.mirror);
        run.open.rows = book.rows();
        return base::Ok{};
    }
    if (findings.result.opened.size() > statements::differences_max)
        return base::invalid_argument(fmt::format(
            "the statement has {} differences, and the limit is {}; nothing was recorded. Check the account, or list them with --dry-run",
            count_text(findings.result.opened.size()), count_text(statements::differences_max)));
    const auto recorded = calls.record(findings, actor);
    if (!recorded) return recorded.error();
    run.recorded = *recorded;
    auto open = calls.differences(query);
    if (!open) return open.error();
    run.open = std::move(*open);
    return base::Ok{};
}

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
                {"ledger", list_of(match.ledger, [&](std::size_t k) { return statement_entry_json(run.ledger.entries[k]); })}};
    });
}

void print_probable_matches(const Reconciled& run, std::size_t shown) {
    const auto described = [](const statements::Entry& entry) {
        const std::string party = statements::shown_party(entry), &reference = statements::shown_reference(entry);
        const std::string text = reference + (reference.empty() || party.empty() ? "" : ", ") + party;
        return text.empty() ? "-" : text;
    };
    say("\nThese matches are only probable, because the statement does not confirm who was paid:\n");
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

void reconcile_statement(Context& context, client::OperatorClient& client, const ReconcileOptions& options) {
    auto run = read_both_statements(client, options);
    if (!context.take(run) || !context.take(find_differences(client, context.actor, options.dry_run, *run))) return;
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
    auto options = std::make_shared<ReconcileOptions>();
    auto* command =
        app.add_subcommand("reconcile", "match a bank's statement against an account; exit code 1 if the account has open differences");
    command->add_option("file", options->files, "the statement, in camt.053 format; several days or pages are joined")
        ->required()
        ->type_name("FILE");
    command->add_option("--account", options->account, "the account in the ledger")->required()->type_name("NUMBER");
    command->add_option("--bank-account", options->bank_account, "the account in the statement, if the bank uses another number")
        ->type_name("NUMBER");
    command->add_option("--node", options->node, "the participant, if several have this account")->type_name("NODE");
    command->add_flag("--dry-run", options->dry_run, "list the differences of this statement alone, and record nothing");
    command->callback([&context, options] { context.connected(reconcile_statement, *options); });
}

}  // namespace indoubt::cli
