// SPDX-License-Identifier: GPL-3.0-or-later
// account set|freeze|unfreeze|close: changes an account and records the reason in its history.
#include "base/account_number.h"
#include "base/written_amount.h"
#include "cli/accounts/accounts.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/closing_calls.h"
#include "client/api/named_account.h"
#include "view/fold/accounts/account_choice.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::cli {

namespace {

struct ChangeOptions {
    std::string account, node, alone, bank, floor, ceiling, day_limit, payment_limit, to, reason, ticket;
    std::vector<std::string> aliases;
    bool outgoing = false, dry_run = false;

    bool sets_limit() const { return !(floor + ceiling + day_limit + payment_limit).empty(); }
};

std::optional<client::AccountOrder> order_of(Context& context, const ChangeOptions& options) {
    client::AccountOrder order{base::account_number(options.account), {}, {}, context.actor, options.reason, options.ticket, {}};
    if (!context.take_node(options.node, order.node)) return std::nullopt;
    return order;
}

void carry_out(Context& context, client::OperatorClient& client, const client::AccountOrder& order) {
    client::Coverages coverage;
    auto row = client.set_account(order, &coverage);
    if (!context.take(row)) return;
    if (context.json) return context.print(with_coverage(to_json(*row), coverage));
    const std::string words = settings_text(*row);
    say("{}  {}  at {}: {}\n", view::full_name(*row), row->holder, row->node.name(),
        !words.empty()         ? words
        : order.settings.alone ? "debits wait only if funds are insufficient"
                               : "open, no limits set");
}

// Amounts are typed in the account's currency, so it has to be known first.
bool take_bounds(Context& context, client::OperatorClient& client, const ChangeOptions& options, client::AccountOrder& order) {
    if (!options.sets_limit()) return true;
    const auto row = client::one_account(client, options.account, order.node);
    if (!context.take(row)) return false;
    using Bound = std::optional<std::int64_t> events::AccountSettings::*;
    for (const auto& [text, bound] : {std::pair<const std::string*, Bound>{&options.floor, &events::AccountSettings::floor_minor},
                                      {&options.ceiling, &events::AccountSettings::ceiling_minor},
                                      {&options.day_limit, &events::AccountSettings::day_limit_minor}}) {
        if (text->empty()) continue;
        auto minor = typed_bound(*text, row->currency, text == &options.floor);
        if (!context.take(minor)) return false;
        order.settings.*bound = *minor;
    }
    if (options.payment_limit.empty()) return true;
    const auto limit =
        options.payment_limit == "none" ? base::Amount{-1, row->currency} : base::typed_amount(options.payment_limit, row->currency);
    if (!context.take(limit)) return false;
    order.settings.limit_minor = limit->minor;
    return true;
}

void set(Context& context, const ChangeOptions& options, bool aliases_given) {
    auto order = order_of(context, options);
    if (!order) return;
    if (!options.alone.empty()) order->settings.alone = options.alone == "on";
    if (!options.bank.empty()) order->settings.bank = options.bank;
    if (aliases_given) {
        order->settings.aliases = "";
        for (const auto& alias : options.aliases)
            *order->settings.aliases += (order->settings.aliases->empty() || alias.empty() ? "" : " ") + alias;
    }
    const bool bounds = options.sets_limit();
    if (!bounds && order->settings == events::AccountSettings{})
        return context.fail(
            base::invalid_argument("no setting given; use, for example, --overdraft 500.00, --serial-debits on or --bank HAFBDEH0XXX"));
    if (bounds && options.reason.empty()) return context.fail(base::invalid_argument("--reason is required to change a limit"));
    auto* client = context.client();
    if (client && take_bounds(context, *client, options, *order)) carry_out(context, *client, *order);
}

void change_state(Context& context, const ChangeOptions& options, events::AccountState state) {
    auto order = order_of(context, options);
    if (!order) return;
    order->settings.state = state;
    if (auto* client = context.client()) carry_out(context, *client, *order);
}

void print_closing(const view::AccountRow& row, const rpcs::AccountClosing& closing, bool dry_run) {
    const std::string amount = money(closing.moved_minor, row.currency);
    std::string result = dry_run ? "can be closed; " : "closed; ";
    if (closing.moved_minor == 0)
        result += dry_run ? "the balance is zero" : "the balance was zero";
    else if (closing.to.empty())
        result += "--to must name the account that receives " + amount;
    else
        result += amount + (dry_run ? " would be transferred to " : " transferred to ") + closing.to;
    say("{}  {}  at {}: {}\n", view::full_name(row), row.holder, row.node.name(), result);
    if (dry_run && !closing.in_progress.empty()) say("These payments must finish first: {}\n", join(closing.in_progress, ", "));
}

void close(Context& context, const ChangeOptions& options) {
    if (!options.dry_run && options.reason.empty()) return context.fail(base::invalid_argument("--reason is required"));
    const auto order = order_of(context, options);
    if (!order) return;
    auto* client = context.client();
    if (!client) return;
    auto row = client::one_account(*client, order->account, order->node);
    if (!context.take(row)) return;
    const auto closing =
        options.dry_run
            ? client::preview_closing(*client, {row->account, row->node.name(), options.to})
            : client::close_account(*client, {row->account, row->node.name(), options.to, context.actor, options.reason, options.ticket});
    if (!context.take(closing)) return;
    if (!options.dry_run) {
        row->state = events::AccountState::closed;
        row->posted_minor = row->held_minor = 0;
    }
    for (const auto& reference : closing->scheduled)
        context.message(reference + " is scheduled for this account and will fail on its execution date.");
    if (!context.json) return print_closing(*row, *closing, options.dry_run);
    Json json = to_json(*row);
    json["plan"] = {{"account", closing->account},
                    {"to", closing->to.empty() ? Json() : Json(closing->to)},
                    {"under_way", closing->in_progress},
                    {"parked", closing->scheduled}};
    json["moved_minor"] = closing->moved_minor;
    json["xid"] = nullable(closing->xid);
    context.print(json);
}

}  // namespace

base::Result<std::int64_t> typed_bound(const std::string& written, base::Currency currency, bool is_minimum) {
    const auto amount = is_minimum ? base::typed_change(written, currency) : base::typed_limit(written, currency);
    if (!amount) return amount.error();
    return amount->minor;
}

std::string settings_text(const view::AccountRow& row) {
    events::AccountLine line = view::line_of(row);
    if (line == events::AccountLine{line.account, line.holder, line.currency, line.posted_minor}) return "";
    return events::display_text(view::settings_words(line));
}

std::string available_text(const view::AccountRow& row) {
    return events::has_floor(row.kind) ? money(row.available_minor(), row.currency) : "unlimited";
}

void add_account_limits(CLI::App& command, std::string& minimum, std::string& maximum, std::string& daily_limit) {
    const auto set_overdraft = [&minimum](const std::string& amount) {
        if (amount.starts_with('-')) throw CLI::ValidationError("--overdraft", "the amount must not be negative");
        minimum = "-" + amount;
    };
    auto* overdraft =
        command
            .add_option_function<std::string>("--overdraft", set_overdraft, "how far the balance may fall below zero; 0 means not at all")
            ->type_name("DECIMAL");
    command.add_option("--min-balance", minimum, "the minimum balance; -500.00 is the same as --overdraft 500.00")
        ->type_name("DECIMAL")
        ->excludes(overdraft);
    command.add_option("--max-balance", maximum, "the maximum balance, or none")->type_name("DECIMAL");
    command.add_option("--daily-limit", daily_limit, "the maximum total of debits per day, counted from now, or none")
        ->type_name("DECIMAL");
}

void add_account_changes(CLI::App& account, Context& context) {
    auto options = std::make_shared<ChangeOptions>();
    auto* change = account.add_subcommand("set", "change an account's limits and settings");
    auto* freeze = account.add_subcommand("freeze", "block debits and credits; prepared payments still finish as decided");
    auto* unfreeze = account.add_subcommand("unfreeze", "reopen an account that is frozen or being closed");
    auto* shut = account.add_subcommand("close", "close an account permanently and transfer its balance to another account");
    for (auto* command : {change, freeze, unfreeze, shut})
        command->add_option("account", options->account, "the account number or an alias")->required();

    add_account_limits(*change, options->floor, options->ceiling, options->day_limit);
    change
        ->add_option("--payment-limit", options->payment_limit,
                     "the maximum debit of one payment; 0 allows no debit, and none removes the limit")
        ->type_name("DECIMAL|none");
    auto* aliases = change
                        ->add_option("--alias", options->aliases,
                                     "an alias, such as phone:+4940123 or card:4471; replaces all existing aliases; '' removes them")
                        ->type_name("TEXT");
    change
        ->add_option("--serial-debits", options->alone,
                     "on: each debit waits until the previous one is decided; off: a debit waits only if its result depends on a hold")
        ->type_name("on|off")
        ->check(CLI::IsMember({"on", "off"}));
    change
        ->add_option("--bank", options->bank,
                     "the bank of an account that has neither a bank nor an IBAN; imported payments that name another bank do not match it")
        ->type_name("BIC");
    freeze->add_flag("--outgoing", options->outgoing, "block debits only");
    shut->add_flag("--dry-run", options->dry_run, "show what would happen; otherwise, --reason is required");
    shut->add_option("--to", options->to, "the account that receives the remaining balance")->type_name("ACCOUNT");
    for (auto* command : {change, freeze, unfreeze, shut}) {
        command->add_option("--node", options->node, "the participant, if several have an account with this number")->type_name("NODE");
        auto* reason = command->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
        if (command != change && command != shut) reason->required();
        command->add_option("--ticket", options->ticket, "a ticket number to record in the audit log")->type_name("TEXT");
    }
    change->callback([&context, options, aliases] { set(context, *options, aliases->count() > 0); });
    freeze->callback([&context, options] {
        change_state(context, *options, options->outgoing ? events::AccountState::no_payments_out : events::AccountState::frozen);
    });
    unfreeze->callback([&context, options] { change_state(context, *options, events::AccountState::open); });
    shut->callback([&context, options] { close(context, *options); });
}

}  // namespace indoubt::cli
