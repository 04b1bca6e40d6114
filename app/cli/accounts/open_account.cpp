// SPDX-License-Identifier: GPL-3.0-or-later
// account open: a new account, or one whose opening was lost with its node's records.
#include <algorithm>

#include "base/account_number.h"
#include "base/strings.h"
#include "base/written_amount.h"
#include "cli/accounts/accounts.h"
#include "cli/common/render.h"
#include "client/api/instrument_calls.h"
#include "client/api/named_account.h"
#include "client/api/recovery_calls.h"

namespace indoubt::cli {

namespace {

struct OpenOptions {
    std::string account, node, currency, balance, holder, bank, kind = "current", floor, ceiling, day_limit;
    std::vector<std::string> aliases;
};

std::vector<std::string> account_kind_words() {
    std::vector<std::string> words;
    for (int kind = 0; kind <= events::account_kinds; ++kind) words.emplace_back(events::word(static_cast<events::AccountKind>(kind)));
    return words;
}

bool take_life(Context& context, const OpenOptions& options, events::AccountLine& line) {
    const auto words = account_kind_words();
    line.kind = static_cast<events::AccountKind>(std::find(words.begin(), words.end(), options.kind) - words.begin());
    for (const auto& [text, minor] : {std::pair{&options.floor, &line.floor_minor},
                                      {&options.ceiling, &line.ceiling_minor},
                                      {&options.day_limit, &line.day_limit_minor}}) {
        if (text->empty()) continue;
        auto typed = typed_bound(*text, line.currency, text == &options.floor);
        if (!context.take(typed)) return false;
        *minor = *typed;
    }
    line.aliases = join(options.aliases, " ");
    return true;
}

// The cluster's row for an account whose opening record was lost, or nothing if there is no such account.
std::optional<view::AccountRow> known_row(const std::vector<view::AccountRow>& accounts, const OpenOptions& options) {
    for (const auto& row : accounts)
        if (row.unopened && (options.node.empty() || row.node.name() == options.node)) return row;
    return std::nullopt;
}

void open_account(Context& context, client::OperatorClient& client, OpenOptions options) {
    auto meant = client::meant_name(client, options.account, {}, options.bank);
    if (!context.take(meant)) return;
    auto found = client.accounts_of({meant->number});
    if (!context.take(found)) return;
    const auto lost = known_row(found->accounts, options);
    if (lost && options.balance.empty())
        return context.fail(
            base::failed_precondition("the opening balance of " + lost->account + " is lost; give it with --balance, also if it was 0"));
    if (lost) {
        options.node = lost->node.name();
        if (options.currency.empty()) options.currency = lost->currency.code();
        if (options.holder.empty()) options.holder = lost->holder;
    }
    if (options.node.empty()) return context.fail(base::invalid_argument("--node is required: the participant that will keep the account"));
    auto node = base::NodeId::parse(options.node);
    if (!context.take(node)) return;
    auto currency = lost && options.currency == lost->currency.code()
                        ? lost->currency
                        : client::unit_named(client, options.currency.empty() ? "EUR" : options.currency);
    if (!context.take(currency)) return;
    auto balance = base::typed_amount(options.balance.empty() ? "0" : options.balance, *currency);
    if (!context.take(balance)) return;
    const base::AccountName name = lost ? base::parts_of(lost->account) : *meant;
    events::AccountLine line{name.number, options.holder, *currency, balance->minor, -1};
    line.bank = options.bank.empty() ? name.bank : base::bank_code(options.bank);
    if (!take_life(context, options, line)) return;
    const std::string fault = line.bank.empty() || base::shortened(line.account) ? base::number_fault(line.account) : "";
    auto others = client.accounts_of({line.account});
    if (!context.take(others)) return;
    if (!fault.empty() && !lost && others->accounts.empty())
        return context.fail(base::invalid_argument("account " + line.account + " cannot be opened: " + fault));
    for (const auto& row : others->accounts)  // a duplicate would receive money meant for the existing account
        if (row.node != *node && row.account == line.name())
            return context.fail(
                base::failed_precondition("account " + line.name() + " already exists at " + row.node.name() +
                                          (base::is_iban(line.account) ? "" : "; if the new account belongs to another bank, use --bank")));
    bool contradicted = false;
    const auto restore = [&]() -> base::Result<std::size_t> {
        const auto restored = client::restore_opening(client, *node, line, context.actor);
        if (!restored) return restored.error();
        contradicted = restored->contradicted;
        if (!restored->doubt.empty())
            context.message("Warning: " + restored->doubt.english() + (contradicted ? ". See `indoubtctl recovery show`" : ""));
        return std::size_t{restored->was_lost ? 1U : 0U};
    };
    auto opened = lost ? restore() : client.open_accounts(*node, {line}, context.actor);
    if (!context.take(opened)) return;
    if (*opened == 0 || contradicted) context.fail_expectation();
    if (*opened == 0)
        for (const auto& row : others->accounts)
            if (row.account == line.name() && row.holder != line.holder)
                context.message("the existing account has another holder: " + row.holder);
    if (lost && !(options.floor + options.ceiling + options.day_limit + line.aliases).empty())
        context.message("If another log had a copy of its limits and aliases, that was kept; to change them, use `account set`");
    if (context.json)
        return context.print({{"account", line.name()},
                              {"node", node->name()},
                              {"opened", *opened},
                              {"was_lost", lost.has_value()},
                              {"contradicted", contradicted}});
    if (*opened == 0)
        say("{} already exists at {}; nothing was changed\n", line.name(), node->name());
    else
        say("{} at {}: opened with {}{}\n", line.name(), node->name(), money(balance->minor, *currency),
            lost ? ", added to the balance recovered from its payments" : "");
}

}  // namespace

void tell_unopened(Context& context, const std::vector<view::AccountRow>& accounts) {
    const std::string names =
        base::join(accounts, ", ", [](const auto& row) { return row.unopened ? row.account + " at " + row.node.name() : ""; });
    if (names.empty()) return;
    context.message("These accounts have lost their opening balance, which is missing from the balances shown: " + names +
                    ". Accounts that Indoubt opened itself began at 0. To restore it: indoubtctl account open ACCOUNT --balance AMOUNT");
}

void add_open_account(CLI::App& account, Context& context) {
    auto options = std::make_shared<OpenOptions>();
    auto* command = account.add_subcommand("open", "open an account, or restore a lost opening balance");
    command->add_option("account", options->account, "the account number")->required();
    command->add_option("--balance", options->balance, "the opening balance, such as 2480.00 (default: 0, unless it is lost)")
        ->type_name("DECIMAL");
    command->add_option("--node,--at", options->node, "the participant that keeps the account")->type_name("NODE");
    command->add_option("--currency", options->currency, "the ISO 4217 currency code, or the code of an instrument (default: EUR)");
    command->add_option("--holder", options->holder, "the name of the account holder");
    command->add_option("--bank", options->bank, "the BIC, if the account number alone is not unique");
    command->add_option("--kind", options->kind, "the account type")->capture_default_str()->check(CLI::IsMember(account_kind_words()));
    add_account_limits(*command, options->floor, options->ceiling, options->day_limit);
    command->add_option("--alias", options->aliases, "an alias, such as phone:+4940123 or card:4471")->type_name("TEXT");
    command->callback([&context, options] { context.connected(open_account, *options); });
}

}  // namespace indoubt::cli
