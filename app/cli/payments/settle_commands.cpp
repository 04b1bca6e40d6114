// SPDX-License-Identifier: GPL-3.0-or-later
// settle agent|fund|credit|cap|stop|guarantee|repay|positions|close|run|adjust: what banks owe each other, and paying it.
#include <algorithm>

#include "base/shell_command.h"
#include "base/written_amount.h"
#include "cli/common/doubts.h"
#include "cli/common/json.h"
#include "cli/common/noted_request.h"
#include "cli/common/render.h"
#include "client/api/named_account.h"
#include "client/api/settlement_calls.h"

namespace indoubt::cli {

namespace {

using client::SettleAction;

struct SettleOptions {
    std::string bank, account, amount, currency = "EUR", reason, key, filter;
    bool cover = false, stop = false;
};

Json bank_json(const client::BankPosition& bank) {
    return {{"bank", bank.bank.name()},
            {"title", bank.title},
            {"owes_minor", bank.owes_minor},
            {"due_minor", bank.due_minor},
            {"may_owe_minor", bank.may_owe_minor},
            {"may_get_minor", bank.may_get_minor},
            {"money_minor", bank.money_minor ? Json(*bank.money_minor) : Json()},
            {"cap_minor", nullable(bank.cap_minor)},
            {"credit_minor", bank.credit_minor},
            {"lacks_minor", bank.lacks_minor},
            {"owes_fund_minor", bank.owes_fund_minor}};
}

Json window_json(const client::ClearingWindow& window) {
    return {{"number", window.number},
            {"due_minor", window.due_minor},
            {"closed", window.closed_hlc},
            {"settled", nullable(window.settled_hlc)}};
}

Json currency_json(const client::CurrencyPositions& one) {
    return {{"currency", one.currency.code()},
            {"state", one.state},
            {"stop", nullable(one.stop.english())},
            {"guarantee_minor", one.guarantee_minor},
            {"banks", list_of(one.banks, bank_json)},
            {"flows", list_of(one.flows,
                              [](const client::BankFlow& flow) {
                                  return Json{{"from", flow.from.name()}, {"to", flow.to.name()}, {"amount_minor", flow.minor}};
                              })},
            {"windows", list_of(one.windows, window_json)}};
}

std::string who(const client::BankPosition& bank) { return bank.title.empty() ? bank.bank.name() : bank.bank.name() + " " + bank.title; }

std::string amount_if(std::int64_t minor, base::Currency currency) { return minor == 0 ? "" : money(minor, currency); }

void print_currency(const client::CurrencyPositions& one, const std::string& agent, bool all_banks) {
    Table table({{"BANK", Align::left, 30},
                 {"OWES", Align::right},
                 {"IS OWED", Align::right},
                 {"DUE", Align::right},
                 {"PENDING", Align::right},
                 {"CAP", Align::right},
                 {"BALANCE AT " + agent, Align::right}});
    for (const auto& bank : one.banks)
        table.row({who(bank), amount_if(std::max<std::int64_t>(bank.owes_minor, 0), one.currency),
                   amount_if(std::max<std::int64_t>(-bank.owes_minor, 0), one.currency), amount_if(bank.due_minor, one.currency),
                   amount_if(bank.may_owe_minor, one.currency), amount_if(bank.cap_minor, one.currency),
                   bank.money_minor ? money(*bank.money_minor, one.currency) : "?"});
    table.print();
    std::int64_t gross = 0, net = 0;
    for (const auto& flow : one.flows) gross += flow.minor;
    for (const auto& bank : one.banks) net += std::max<std::int64_t>(bank.owes_minor, 0);
    if (gross != 0 && all_banks)
        say("Interbank payments: {} gross, {} after netting.\n", money(gross, one.currency), money(net, one.currency));
    for (const auto& window : one.windows)
        if (window.settled_hlc == 0) say("Window {} is due: {}.\n", window.number, money(window.due_minor, one.currency));
    for (const auto& bank : one.banks) {
        if (bank.credit_minor > 0) say("{} has an overdraft limit of {}.\n", who(bank), money(bank.credit_minor, one.currency));
        if (bank.lacks_minor > 0) say("{} has a shortfall of {}.\n", who(bank), money(bank.lacks_minor, one.currency));
        if (bank.owes_fund_minor > 0) say("{} owes the guarantee fund {}.\n", who(bank), money(bank.owes_fund_minor, one.currency));
    }
    if (one.guarantee_minor != 0) say("The guarantee fund holds {}.\n", money(one.guarantee_minor, one.currency));
    if (!one.stop.empty()) say("Warning: {}.\n", one.stop);
}

void show_positions(Context& context, client::OperatorClient& client, const std::string& filter) {
    auto list = client::positions(client, filter);
    if (!context.take(list)) return;
    if (context.json)
        return context.print(with_coverage(
            {{"agent", list->agent.empty() ? Json() : Json(list->agent.name())}, {"currencies", list_of(list->currencies, currency_json)}},
            list->coverage));
    if (list->agent.empty())
        return say(
            "Settlement is not set up. `indoubtctl settle agent C` makes C the settlement agent, which keeps an account for each bank. "
            "Positions are tracked from then on.\n");
    if (list->currencies.empty() && !filter.empty()) say("No bank matches.\n");
    for (const auto& one : list->currencies) {
        const bool quiet = std::all_of(one.banks.begin(), one.banks.end(), [](const auto& bank) {
            return bank.owes_minor == 0 && bank.may_owe_minor == 0 && bank.money_minor.value_or(0) == 0 && bank.due_minor == 0 &&
                   bank.owes_fund_minor == 0 && bank.credit_minor == 0 && bank.cap_minor == 0;
        });
        if (!quiet || !one.stop.empty() || one.guarantee_minor != 0 || list->currencies.size() == 1 || !filter.empty())
            print_currency(one, list->agent.name(), filter.empty());
    }
}

// Suggests remedies for a shortfall, in the order in which a treasurer would try them.
void tell_lacking(const client::SettlementPayment& payment) {
    const base::Currency currency = payment.amount.currency;
    const auto in = currency == base::Currency::of("EUR") ? base::ShellCommand() : base::ShellCommand(" --currency {}", currency.code());
    const auto typed = [&](std::int64_t minor) {
        return base::ShellCommand("{}{}", base::decimal_text(minor, currency.minor_digits()), in);
    };
    for (const auto& bank : payment.lacking) {
        const std::string name = bank.bank.name();
        say("{} must pay {} and has a shortfall of {}. Fund its account, or grant it an overdraft against collateral:\n"
            "  {}\n"
            "  {}\n"
            "To keep its debt from growing meanwhile:\n"
            "  {}\n",
            who(bank), money(bank.due_minor, currency), money(bank.lacks_minor, currency),
            base::command_text("indoubtctl settle fund {} {}", name, typed(bank.lacks_minor)),
            base::command_text("indoubtctl settle credit {} {} --reason COLLATERAL", name,
                               typed(bank.due_minor - bank.money_minor.value_or(0))),
            base::command_text("indoubtctl settle stop {}{}", name, in));
    }
    if (payment.lacking.empty()) return;
    say("Settlement is retried every 5 minutes; `indoubtctl settle run` retries it now. With --cover, the guarantee fund pays the "
        "shortfall; `indoubtctl settle guarantee` adds money to the fund.\n");
}

void tell_payment(SettleAction action, const client::SettlementPayment& payment) {
    const std::string sum = money(payment.amount.minor, payment.amount.currency), name = payment.xid.short_text();
    if (payment.outcome == events::Outcome::none)
        return say("{} is not decided yet: `{}`.\n", sum, base::command_text("indoubtctl tx show {}", name));
    if (payment.outcome == events::Outcome::abort) {
        say("{}: {}.\n", payment.covers ? "The guarantee fund did not pay, and no money was transferred" : "No money was transferred",
            payment.text);
        return tell_lacking(payment);
    }
    if (payment.covers) {
        for (const auto& bank : payment.lacking)
            say("The guarantee fund paid {} for {}, which now owes the fund this amount.\n",
                money(bank.lacks_minor, payment.amount.currency), who(bank));
        return;
    }
    if (action == SettleAction::close_window) say("Window {} is closed; {} is due.\n", payment.window, sum);
    if (action == SettleAction::settle)
        say("Paid {}; all windows up to {} are settled: `{}`.\n", sum, payment.window, base::command_text("indoubtctl tx show {}", name));
    if (action == SettleAction::fund || action == SettleAction::guarantee) say("Deposited {}.\n", sum);
    if (action == SettleAction::repay) say("Repaid {} to the guarantee fund.\n", sum);
}

Json payment_json(const client::SettlementPayment& payment) {
    return {{"xid", payment.xid.text()},
            {"window", nullable(payment.window)},
            {"amount_minor", payment.amount.minor},
            {"currency", payment.amount.currency.code()},
            {"outcome", nullable(payment.outcome)},
            {"text", payment.text},
            {"covers", payment.covers},
            {"lacking", list_of(payment.lacking, bank_json)}};
}

void settle_once(Context& context, client::OperatorClient& client, client::SettleOrder order, const auto& print) {
    const std::string prefix = client::key_prefix_of(order.action);
    if (prefix.empty()) {
        if (const auto done = client::settle(client, order); context.take(done)) print(*done);
        return;
    }
    NotedRequest request(context, client::request_text(order));
    if (order.idempotency_key.empty()) {
        if (!request.may_pay(client, prefix)) return;
        order.idempotency_key = Context::new_key();
    }
    request.use(order.idempotency_key);
    const auto done = client::settle(client, order);
    if (!request.take(done)) return;
    print(*done);
    request.end(!std::ranges::contains(done->payments, events::Outcome::none, &client::SettlementPayment::outcome));
}

void print_adjustment(Context& context, client::OperatorClient& client, const client::SettleOrder& order,
                      const client::SettleResult& done) {
    const bool booked = std::ranges::count(done.payments, events::Outcome::commit, &client::SettlementPayment::outcome) > 0;
    if (!booked) context.fail_expectation();
    if (context.json) return context.print(with_coverage({{"payments", list_of(done.payments, payment_json)}}, done.coverage));
    for (const auto& payment : done.payments) tell_payment(SettleAction::adjust, payment);
    if (!booked) return;
    say("The adjustment of {} on {} is booked against suspense.\n", money(order.amount.minor, order.amount.currency), order.account);
    if (const auto now = client::positions(client, "currency:" + order.amount.currency.code()); now && !now->currencies.empty())
        now->currencies.front().stop.empty() ? say("The banks' books agree.\n") : say("Warning: {}.\n", now->currencies.front().stop);
}

void adjust_account(Context& context, client::OperatorClient& client, const SettleOptions& options) {
    const auto account = client::one_account(client, options.account, std::nullopt);
    if (!context.take(account)) return;
    const auto amount = base::typed_change(options.amount, account->currency);
    if (!context.take(amount)) return;
    const client::SettleOrder order{SettleAction::adjust, {}, *amount, context.actor, options.reason, options.key, false, account->account};
    settle_once(context, client, order, [&](const client::SettleResult& done) { print_adjustment(context, client, order, done); });
}

void print_settlement(Context& context, const SettleOptions& options, const client::SettleOrder& order, const client::SettleResult& done) {
    const SettleAction action = order.action;
    for (const auto& payment : done.payments)
        if (payment.outcome != events::Outcome::commit) context.fail_expectation();
    if (context.json) return context.print(with_coverage({{"payments", list_of(done.payments, payment_json)}}, done.coverage));
    if (action == SettleAction::agent)
        return say("{} is the settlement agent. Positions are tracked from now on; see `indoubtctl settle positions`.\n",
                   order.bank.name());
    if (action == SettleAction::credit)
        return say("The settlement account of {} has an overdraft limit of {}.\n", order.bank.name(),
                   money(order.amount.minor, order.amount.currency));
    if (options.stop)
        return say(
            "{} can still receive payments, but can send only as much as it is owed: its cap is {}. Change it with `indoubtctl settle "
            "cap`.\n",
            order.bank.name(), money(order.amount.minor, order.amount.currency));
    if (action == SettleAction::cap)
        return order.amount.minor == 0
                   ? say("{} has no cap. To keep it from owing anything, use `indoubtctl settle stop`.\n", order.bank.name())
                   : say("{} may owe the other banks at most {}.\n", order.bank.name(), money(order.amount.minor, order.amount.currency));
    if (done.payments.empty() && action == SettleAction::settle)
        return say("Nothing is due. `indoubtctl settle close` closes the open window.\n");
    if (done.payments.empty()) return say("There are no positions in the open window.\n");
    for (const auto& payment : done.payments) tell_payment(action, payment);
}

void order_settlement(Context& context, const SettleOptions& options, SettleAction action) {
    std::optional<base::NodeId> bank;
    if (!context.take_node(options.bank, bank)) return;
    client::SettleOrder order{action, bank.value_or(base::NodeId()), {}, context.actor, options.reason, options.key, options.cover};
    if (!options.amount.empty() || options.stop) {
        const auto currency = base::Currency::parse(options.currency);
        if (!currency) return context.fail(currency.error());
        auto amount = options.stop                  ? base::Result<base::Amount>(base::Amount{client::least_cap_minor, *currency})
                      : action == SettleAction::cap ? base::typed_limit(options.amount, *currency)
                                                    : base::parse_amount(options.amount, *currency);
        if (!context.take(amount)) return;
        order.amount = *amount;
    }
    if (auto* client = context.client())
        settle_once(context, *client, order, [&](const client::SettleResult& done) { print_settlement(context, options, order, done); });
}

}  // namespace

void add_settle_commands(CLI::App& app, Context& context) {
    auto* settle = add_group(app, "settle", "manage interbank positions and settlement");
    auto options = std::make_shared<SettleOptions>();
    const auto add = [&](const char* name, const char* help, SettleAction action) {
        auto* command = settle->add_subcommand(name, help);
        command->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
        command->callback([&context, options, action] { order_settlement(context, *options, action); });
        return command;
    };
    auto* positions = settle->add_subcommand("positions", "show what each bank owes or is owed, before and after netting");
    positions
        ->add_option("--filter", options->filter, "a filter such as 'currency:EUR amount>1000'; is:stuck matches banks that cannot pay")
        ->type_name("EXPR");
    positions->callback([&context, options] { context.connected(show_positions, options->filter); });
    auto* agent = add("agent", "set the settlement agent, the bank that keeps the settlement accounts, and start tracking positions",
                      SettleAction::agent);
    agent->add_option("node", options->bank, "the bank's node")->required()->type_name("NODE");
    const auto of_bank = [&](CLI::App* command) {
        command->add_option("node", options->bank, "the bank's node")->required()->type_name("NODE");
        return command;
    };
    const auto with_amount = [&](CLI::App* command, const char* help) {
        command->add_option("amount", options->amount, help)->required()->type_name("AMOUNT");
        command->add_option("--currency", options->currency, "the currency of the amount (default: EUR)")->type_name("CODE");
    };
    const auto paying = [&](CLI::App* command) {
        with_amount(command, "the amount");
        command->add_option("--key", options->key, "the idempotency key; a repeated key never pays twice (default: a new key)");
        add_doubt_options(*command, context, {base::DoubtKind::unfinished_request});
    };
    paying(of_bank(add("fund", "deposit external funds in a bank's settlement account", SettleAction::fund)));
    auto* credit = of_bank(add("credit", "grant an overdraft on a bank's settlement account, against collateral", SettleAction::credit));
    with_amount(credit, "the overdraft limit; 0 removes it");
    credit->get_option("--reason")->required()->description("the collateral to record in the audit log");
    with_amount(of_bank(add("cap", "limit what a bank may owe the other banks; payments above the cap are aborted", SettleAction::cap)),
                "the cap, or none to remove it");
    auto* stop = of_bank(
        add("stop", "set the lowest possible cap: the bank can receive payments, but send only as much as it is owed", SettleAction::cap));
    stop->add_option("--currency", options->currency, "the currency (default: EUR)")->type_name("CODE");
    stop->callback([&context, options] {
        options->stop = true;
        order_settlement(context, *options, SettleAction::cap);
    });
    paying(add("guarantee", "deposit external funds in the guarantee fund, which covers shortfalls", SettleAction::guarantee));
    paying(of_bank(add("repay", "repay the guarantee fund from a bank's settlement account", SettleAction::repay)));
    add("close", "close the open window, so that its positions become due", SettleAction::close_window);
    add("run", "settle all due positions atomically", SettleAction::settle)
        ->add_flag("--cover", options->cover, "cover shortfalls from the guarantee fund first; the banks then owe the fund");

    auto* adjust = add("adjust", "book a remaining difference between the banks against the bank's suspense account", SettleAction::adjust);
    adjust->add_option("account", options->account, "a clearing, due-, for- or at- account, such as A/clearing")
        ->required()
        ->type_name("ACCOUNT");
    adjust->add_option("amount", options->amount, "what to add to its balance; it may be negative")->required()->type_name("AMOUNT");
    adjust->add_option("--key", options->key, "the idempotency key; a repeated key never books twice (default: a new key)");
    add_doubt_options(*adjust, context, {base::DoubtKind::unfinished_request});
    adjust->get_option("--reason")->required();
    adjust->callback([&context, options] { context.connected(adjust_account, *options); });
}

}  // namespace indoubt::cli
