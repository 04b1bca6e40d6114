// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/books/statements.h"

#include <algorithm>

#include "base/account_number.h"
#include "base/bounded_read.h"
#include "client/api/operator_client.h"
#include "client/api/statement_calls.h"
#include "events/clearing_leg.h"
#include "payments/camt/statement_writer.h"
#include "payments/statements/difference_book.h"

namespace indoubt::books {
namespace {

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
            return base::invalid_argument(msg("the files together exceed the limit of %1 MiB", statements::file_bytes_max >> 20));
        files.push_back({path, std::move(*bytes)});
    }
    return files;
}

base::Result<Reconciled> read_both_statements(client::OperatorClient& client, const ReconcileRequest& request) {
    const auto account = statement_account(client, request.ledger);
    if (!account) return account.error();
    const auto files = read_statement_files(request.files);
    if (!files) return files.error();
    const std::string own = base::account_number(camt::written_account(account->account)),
                      named = base::account_number(request.bank_account);
    auto bank = camt::read_statement(*files, account->currency, [&](const std::string& number) {
        return named.empty() ? number == own || is_held_at_agent(*account, number) : number == named;
    });
    if (!bank && bank.error().code == base::ErrorCode::not_found)
        return base::invalid_argument(msg("%1, not for %2 (%3); if the bank uses another number, specify it (--bank-account)",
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
        return base::invalid_argument(msg(
            "the statement has %1 differences, and the limit is %2; nothing was recorded. Check the account, or list them with --dry-run",
            base::decimal_text(std::ssize(findings.result.opened), 0, true), base::decimal_text(statements::differences_max, 0, true)));
    const auto recorded = calls.record(findings, actor);
    if (!recorded) return recorded.error();
    run.recorded = *recorded;
    auto open = calls.differences(query);
    if (!open) return open.error();
    run.open = std::move(*open);
    return base::Ok{};
}

}  // namespace

base::Result<statements::LedgerStatement> statement_account(client::OperatorClient& client, const AccountChoice& choice) {
    constexpr const char* distant_day = "2200-01-01";
    return client.statement_calls().statement({choice.account, choice.node, distant_day, distant_day});
}

base::Result<statements::LedgerStatement> statement_of(client::OperatorClient& client, const AccountChoice& choice, const Period& period) {
    auto account = statement_account(client, choice);
    if (!account) return account;
    const auto days = with_dates(period, account->today);
    if (!days) return days.error();
    auto statement = client.statement_calls().statement({account->account, account->node.name(), days->first, days->last});
    if (statement && statement->opened_on > days->last)
        return base::invalid_argument(msg("day: the account was not opened until %1", statement->opened_on));
    return statement;
}

base::Result<Reconciled> reconcile(client::OperatorClient& client, const ReconcileRequest& request) {
    auto run = read_both_statements(client, request);
    if (!run) return run;
    if (const auto found = find_differences(client, request.actor, request.dry_run, *run); !found) return found.error();
    return run;
}

base::Result<std::vector<std::string>> accounts_in(const std::vector<std::string>& files) {
    const auto read = read_statement_files(files);
    if (!read) return read.error();
    std::vector<std::string> numbers;
    const auto none = camt::read_statement(*read, base::Currency::of("EUR"), [&](const std::string& number) {
        if (std::ranges::count(numbers, number) == 0) numbers.push_back(number);
        return false;
    });
    if (!none && none.error().code != base::ErrorCode::not_found) return none.error();
    return numbers;
}

}  // namespace indoubt::books
