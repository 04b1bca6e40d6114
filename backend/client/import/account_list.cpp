// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/import/account_list.h"

#include <algorithm>
#include <set>

#include "base/instrument.h"
#include "base/spelling.h"
#include "payments/files/csv_evidence.h"
#include "payments/files/csv_names.h"
#include "payments/files/further_cells.h"
#include "payments/files/letters.h"
#include "payments/files/plain_table.h"
#include "payments/files/row_widths.h"
#include "payments/files/text.h"

namespace indoubt::workload {
namespace {

bool has_listed_word(std::string_view text, std::string_view list) {
    const std::string words = folded(text);
    return std::ranges::any_of(words_of(words), [list](std::string_view word) { return lists_word(list, word); });
}

// Every account is opened as an ordinary one without limits, so the list must not say otherwise. No vocabulary is complete.
bool changes_account(const FurtherCell& cell) {
    constexpr std::string_view states =
        " frozen freeze closed closing dormant inactive locked blocked suspended loan loans overdrawn debit soll eingefroren geschlossen "
        "gesperrt 冻结 已冻结 销户 已销户 ";
    constexpr std::string_view settings =
        " balance balances saldo guthaben dispo kontostand solde posted available overdraft limit floor ceiling maximum minimum credit "
        "sign unit scale "
        "factor alias aliases 余额 期初余额 额度 ";
    if (has_listed_word(cell.text, states)) return true;
    if (cell.is_title) return false;
    if (cell.column.empty()) return !cell.text.empty();
    if (unit_in_title(cell.text) != IgnoredPart::Doubt::none) return true;
    const std::string value = folded(cell.text);
    for (int kind = 1; kind <= events::account_kinds; ++kind)
        if (value == folded(events::word(static_cast<events::AccountKind>(kind))) && has_listed_word(cell.column, " kind type art "))
            return true;
    if (value == folded(events::word(events::AccountState::no_payments_out))) return true;
    if (means_pay(StatusKind::objection, cell.text)) return false;  // It is empty, or says no.
    const CsvColumn known = column_named(cell.column).column;
    return has_listed_word(cell.column, states) || has_listed_word(cell.column, settings) || known == amount || known == currency ||
           known == creditor_account;
}

base::Result<base::NodeId> listed_bank(const std::string& written, const events::ClusterShape& shape) {
    std::vector<base::NodeId> found;
    const std::string wanted = base::spelled(written);
    for (const auto& member : shape.members) {
        const bool named = wanted == base::spelled(member.node.name()) || wanted == base::spelled(member.title) ||
                           bank_code(written) == bank_code(member.bic);
        if (named && !written.empty() && shape.participates(member.node)) found.push_back(member.node);
    }
    if (found.size() != 1)
        return base::invalid_argument(
            msg("\"%1\" is not the letter, name or BIC of exactly one bank of this cluster", fitted(written, 40)));
    if (shape.has_external_accounts(found.front()))
        return base::invalid_argument(
            msg("the accounts of %1 are external; open the account in that service or database", found.front().name()));
    return found.front();
}

base::Result<ListedAccount> listed_account(TableRow& row, const events::ClusterShape& shape,
                                           const std::vector<client::Instrument>& instruments) {
    for (const char* column : {"account", "holder"})
        if (row.text(column).size() > base::limits::text_bytes_max)
            return base::invalid_argument(msg("%1: must be 1 to %2 bytes", column, base::limits::text_bytes_max));
    const auto node = listed_bank(row.text("bank"), shape);
    if (!node) return node.error();
    const std::string code = base::normal_code(row.text("currency"));
    const auto instrument = std::ranges::find(instruments, code, &client::Instrument::code);
    const auto currency = instrument != instruments.end() ? instrument->unit : base::Currency::parse(code);
    if (!currency) return currency.error();
    const auto balance = row.amount("balance", *currency);
    if (!balance) return balance.error();
    if (balance->minor < 0) return base::invalid_argument(msg("the opening balance must not be negative"));
    const base::AccountName name = base::read_account(row.text("account"));
    return ListedAccount{*node, {base::account_number(name.number), row.text("holder"), *currency, balance->minor, -1, name.bank}};
}

base::Result<std::vector<ListedAccount>> read_account_list(TableFile& file, const events::ClusterShape& shape,
                                                           const std::vector<client::Instrument>& instruments) {
    const TableFormat format{.columns = {{"account", CellRole::account},
                                         {"holder"},
                                         {"bank"},
                                         {"currency"},
                                         {"balance", CellRole::number, TableColumn::Need::none}},
                             .rows_max = listed_accounts_max,
                             .changes_row = changes_account};
    std::vector<ListedAccount> accounts;
    LineList empty;
    const auto read = read_plain_table(file, format, [&](TableRow& row) -> base::Result<> {
        auto account = listed_account(row, shape, instruments);
        if (!account) return account.error();
        if (account->line.posted_minor == 0) empty.add(row.line());
        accounts.push_back(std::move(*account));
        return base::Ok{};
    });
    if (!read) return read.error();
    if (empty.size() != 0 && empty.size() != accounts.size()) file.notes.push_back(msg("%1: the opening balance is zero", empty.text()));
    return accounts;
}

}  // namespace

base::Result<AccountPlan> plan_accounts(client::OperatorClient& client, const std::vector<ListedAccount>& accounts) {
    std::vector<std::string> numbers;
    std::set<std::string> names;
    for (const auto& [node, line] : accounts) {
        const Text fault = line.bank.empty() || base::shortened(line.account) ? base::number_fault(line.account) : Text();
        if (!fault.empty()) return base::invalid_argument(msg("cannot open account %1: %2", line.account, fault));
        if (line.account.find('/') == 1 && line.account.front() >= 'A' && line.account.front() < 'A' + base::limits::participants_max)
            return base::invalid_argument(msg("%1 would be mistaken for an internal account of a bank", line.account));
        if (!names.insert(line.name()).second) return base::invalid_argument(msg("account %1 is listed twice", line.name()));
        numbers.push_back(line.account);
    }
    const auto known = client.accounts_of(numbers);
    if (!known) return known.error();
    for (const auto& covered : known->coverage)
        if (!covered.reached)
            return base::unavailable(msg("node %1 is not up, so the existing accounts cannot be checked", covered.node.name()));
    std::map<std::string, const view::AccountRow*> existing;
    for (const view::AccountRow& row : known->accounts) existing[row.account] = &row;
    AccountPlan plan;
    for (const auto& [node, line] : accounts) {
        if (const auto found = existing.find(line.name()); found != existing.end()) {
            const view::AccountRow& row = *found->second;
            if (row.node != node || row.holder != line.holder || row.currency != line.currency)
                return base::Error{base::ErrorCode::already_exists,
                                   msg("account %1 already exists with another bank, holder or currency", line.name())};
            ++plan.existing;
            continue;
        }
        std::int64_t& total = plan.totals[line.currency];
        if (__builtin_add_overflow(total, line.posted_minor, &total))
            return base::invalid_argument(msg("the sum of the opening balances is too large"));
        plan.to_open.push_back({node, line});
    }
    return plan;
}

base::Result<AccountPlan> plan_account_file(client::OperatorClient& client, TableFile& file) {
    const auto info = client.info();
    if (!info) return info.error();
    const auto instruments = client::list_instruments(client);
    if (!instruments) return instruments.error();
    const auto accounts = read_account_list(file, info->shape, *instruments);
    return accounts ? plan_accounts(client, *accounts) : accounts.error();
}

base::Result<std::size_t> open_planned(client::OperatorClient& client, const AccountPlan& plan, const std::string& actor) {
    std::map<base::NodeId, std::vector<events::AccountLine>> banks;
    for (const auto& [node, line] : plan.to_open) banks[node].push_back(line);
    std::size_t opened = 0;
    for (const auto& [node, lines] : banks) {
        const auto count = client.open_accounts(node, lines, actor);
        if (!count)
            return base::Error{count.error().code,
                               msg("bank %1: %2. Accounts opened at other banks: %3. A second attempt opens only the missing ones",
                                   node.name(), count.error().message, opened)};
        opened += *count;
    }
    return opened;
}

Text plan_text(const AccountPlan& plan) {
    std::vector<Text> totals;
    totals.reserve(plan.totals.size());
    for (const auto& [currency, minor] : plan.totals) totals.push_back(base::verbatim(base::text(base::Amount{minor, currency}, true)));
    const Text fresh = totals.empty() ? msg("No account is new.")
                                      : msg("New accounts: %1. Their opening balances total %2.", plan.to_open.size(), base::join(totals));
    return plan.existing == 0 ? fresh : msg("%1 Existing accounts, which keep their balances: %2.", fresh, plan.existing);
}

}  // namespace indoubt::workload
