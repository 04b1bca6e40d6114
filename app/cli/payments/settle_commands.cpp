// SPDX-License-Identifier: GPL-3.0-or-later
// settle agent|fund|credit|cap|stop|guarantee|repay|positions|close|run: what banks owe each other, and paying it.
#include <algorithm>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/settlement_calls.h"

namespace indoubt::cli {

namespace {

using client::SettleAction;

struct SettleOptions {
    std::string bank, amount, currency = "EUR", reason, key, filter;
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
                 {"MAY STILL OWE", Align::right},
                 {"CAP", Align::right},
                 {"MONEY AT " + agent, Align::right}});
    for (const auto& bank : one.banks)
        table.row({who(bank), amount_if(std::max<std::int64_t>(bank.owes_minor, 0), one.currency),
                   amount_if(std::max<std::int64_t>(-bank.owes_minor, 0), one.currency), amount_if(bank.due_minor, one.currency),
                   amount_if(bank.may_owe_minor, one.currency), amount_if(bank.cap_minor, one.currency),
                   bank.money_minor ? money(*bank.money_minor, one.currency) : "?"});
    table.print();
    std::int64_t gross = 0, net = 0;
    for (const auto& flow : one.flows) gross += flow.minor;
    for (const auto& bank : one.banks) net += std::max<std::int64_t>(bank.owes_minor, 0);
    if (gross != 0 && all_banks) say("{} between banks become {} after netting.\n", money(gross, one.currency), money(net, one.currency));
    for (const auto& window : one.windows)
        if (window.settled_hlc == 0) say("Window {} is due: {}.\n", window.number, money(window.due_minor, one.currency));
    for (const auto& bank : one.banks) {
        if (bank.credit_minor > 0) say("{} has a credit line of {}.\n", who(bank), money(bank.credit_minor, one.currency));
        if (bank.lacks_minor > 0) say("{} lacks {}.\n", who(bank), money(bank.lacks_minor, one.currency));
        if (bank.owes_fund_minor > 0) say("{} owes the guarantee fund {}.\n", who(bank), money(bank.owes_fund_minor, one.currency));
    }
    if (one.guarantee_minor != 0) say("The guarantee fund holds {}.\n", money(one.guarantee_minor, one.currency));
}

void show_positions(Context& context, client::OperatorClient& client, const std::string& filter) {
    auto list = client.settlement().positions_of(filter);
    if (!context.take(list)) return;
    if (context.json)
        return context.print(with_coverage(
            {{"agent", list->agent.empty() ? Json() : Json(list->agent.name())}, {"currencies", list_of(list->currencies, currency_json)}},
            list->coverage));
    if (list->agent.empty())
        return say(
            "Nobody has set up settlement. `indoubtctl settle agent C` has C keep an account for each bank; from then on it is counted "
            "what the banks owe each other.\n");
    if (list->currencies.empty() && !filter.empty()) say("No bank fits this filter.\n");
    for (const auto& one : list->currencies) {
        const bool quiet = std::all_of(one.banks.begin(), one.banks.end(), [](const auto& bank) {
            return bank.owes_minor == 0 && bank.may_owe_minor == 0 && bank.money_minor.value_or(0) == 0 && bank.due_minor == 0 &&
                   bank.owes_fund_minor == 0 && bank.credit_minor == 0 && bank.cap_minor == 0;
        });
        if (!quiet || one.guarantee_minor != 0 || list->currencies.size() == 1 || !filter.empty())
            print_currency(one, list->agent.name(), filter.empty());
    }
}

// In the order in which a treasurer tries it.
void tell_lacking(const client::SettlementPayment& payment) {
    const base::Currency currency = payment.amount.currency;
    const std::string in = currency == base::Currency::of("EUR") ? "" : " --currency " + currency.code();
    const auto typed = [&](std::int64_t minor) { return base::decimal_text(minor, currency.minor_digits()) + in; };
    for (const auto& bank : payment.lacking) {
        const std::string name = bank.bank.name();
        say("{} has to pay {} and lacks {}. It brings in money, or gets a credit line against collateral:\n"
            "  indoubtctl settle fund {} {}\n  indoubtctl settle credit {} {} --reason COLLATERAL\n"
            "Meanwhile this keeps it from owing more:\n  indoubtctl settle stop {}{}\n",
            who(bank), money(bank.due_minor, currency), money(bank.lacks_minor, currency), name, typed(bank.lacks_minor), name,
            typed(bank.due_minor - bank.money_minor.value_or(0)), name, in);
    }
    if (payment.lacking.empty()) return;
    say("It is tried again every 5 minutes, or now by `indoubtctl settle run`. With --cover the guarantee fund pays what is lacking; "
        "`indoubtctl settle guarantee` brings money into that.\n");
}

void tell_payment(SettleAction action, const client::SettlementPayment& payment) {
    const std::string sum = money(payment.amount.minor, payment.amount.currency), name = payment.xid.short_text();
    if (payment.outcome == events::Outcome::none) return say("{} is not decided yet: `indoubtctl tx show {}`.\n", sum, name);
    if (payment.outcome == events::Outcome::abort) {
        say("{}: {}.\n", payment.covers ? "The guarantee fund did not pay, and nothing moved" : "Nothing moved", payment.text);
        return tell_lacking(payment);
    }
    if (payment.covers) {
        for (const auto& bank : payment.lacking)
            say("The guarantee fund has paid {} for {}, which owes it that now.\n", money(bank.lacks_minor, payment.amount.currency),
                who(bank));
        return;
    }
    if (action == SettleAction::close_window) say("Window {} is closed, and {} are due.\n", payment.window, sum);
    if (action == SettleAction::settle)
        say("{} are paid, and every window up to {} is settled: `indoubtctl tx show {}`.\n", sum, payment.window, name);
    if (action == SettleAction::fund || action == SettleAction::guarantee) say("{} are there.\n", sum);
    if (action == SettleAction::repay) say("The guarantee fund has got {} back.\n", sum);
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

void order_settlement(Context& context, const SettleOptions& options, SettleAction action) {
    std::optional<base::NodeId> bank;
    if (!context.take_node(options.bank, bank)) return;
    client::SettleOrder order{action, bank.value_or(base::NodeId()), {}, context.actor, options.reason, options.key, options.cover};
    if (!options.amount.empty() || options.stop) {
        const auto currency = base::Currency::parse(options.currency);
        if (!currency) return context.fail(currency.error());
        auto amount = options.stop ? base::Result<base::Amount>(base::Amount{client::least_cap_minor, *currency})
                                   : base::parse_amount(options.amount, *currency);
        if (!context.take(amount)) return;
        order.amount = *amount;
    }
    auto* client = context.client();
    if (!client) return;
    auto done = client->settlement().settle(order);
    if (!context.take(done)) return;
    for (const auto& payment : done->payments)
        if (payment.outcome != events::Outcome::commit) context.fail_expectation();
    if (context.json) return context.print(with_coverage({{"payments", list_of(done->payments, payment_json)}}, done->coverage));
    if (action == SettleAction::agent)
        return say("{} keeps the settlement accounts. What banks owe each other is counted from now on: `indoubtctl settle positions`.\n",
                   order.bank.name());
    if (action == SettleAction::credit)
        return say("The settlement account of {} may go {} below zero.\n", order.bank.name(),
                   money(order.amount.minor, order.amount.currency));
    if (options.stop)
        return say("{} can be paid, and sends only what it is owed: its cap is {}. `indoubtctl settle cap` gives it another.\n",
                   order.bank.name(), money(order.amount.minor, order.amount.currency));
    if (action == SettleAction::cap)
        return order.amount.minor == 0
                   ? say("{} may owe the others any amount. To let it owe nothing: `indoubtctl settle stop`.\n", order.bank.name())
                   : say("{} may owe the others {} at most.\n", order.bank.name(), money(order.amount.minor, order.amount.currency));
    if (done->payments.empty() && action == SettleAction::settle)
        return say("Nothing is due. `indoubtctl settle close` closes the window that is open.\n");
    if (done->payments.empty()) return say("No bank owes another anything that is not due already.\n");
    for (const auto& payment : done->payments) tell_payment(action, payment);
}

}  // namespace

void add_settle_commands(CLI::App& app, Context& context) {
    auto* settle = add_group(app, "settle", "what banks owe each other, and paying it");
    auto options = std::make_shared<SettleOptions>();
    const auto add = [&](const char* name, const char* help, SettleAction action) {
        auto* command = settle->add_subcommand(name, help);
        command->add_option("--reason", options->reason, "why, for the audit")->type_name("TEXT");
        command->callback([&context, options, action] { order_settlement(context, *options, action); });
        return command;
    };
    auto* positions = settle->add_subcommand("positions", "what each bank owes the others or is owed, before and after netting");
    positions->add_option("--filter", options->filter, "for example: currency:EUR amount>1000; is:stuck finds who cannot pay")
        ->type_name("EXPR");
    positions->callback([&context, options] { context.connected(show_positions, options->filter); });
    auto* agent = add("agent", "name the bank where the others keep money to settle with; from then on it is counted what they owe",
                      SettleAction::agent);
    agent->add_option("node", options->bank, "the bank's node")->required()->type_name("NODE");
    const auto of_bank = [&](CLI::App* command) {
        command->add_option("node", options->bank, "the bank's node")->required()->type_name("NODE");
        return command;
    };
    const auto with_amount = [&](CLI::App* command, const char* help) {
        command->add_option("amount", options->amount, help)->required()->type_name("AMOUNT");
        command->add_option("--currency", options->currency, "of the amount (default: EUR)")->type_name("CODE");
    };
    const auto paying = [&](CLI::App* command) {
        with_amount(command, "how much");
        command->add_option("--key", options->key, "idempotency key: the same key never pays twice (default: a new one)");
    };
    paying(of_bank(add("fund", "bring money from outside to a bank's settlement account", SettleAction::fund)));
    auto* credit = of_bank(add("credit", "let a bank's settlement account go below zero, against collateral", SettleAction::credit));
    with_amount(credit, "how far; 0 takes the credit line away");
    credit->get_option("--reason")->required()->description("the collateral, for the audit");
    with_amount(of_bank(add("cap", "the most that a bank may owe the others: a payment beyond it is refused", SettleAction::cap)),
                "how much; 0 takes the cap away");
    auto* stop = of_bank(add("stop", "give a bank the least cap: it can be paid, and sends only what it is owed", SettleAction::cap));
    stop->add_option("--currency", options->currency, "in which (default: EUR)")->type_name("CODE");
    stop->callback([&context, options] {
        options->stop = true;
        order_settlement(context, *options, SettleAction::cap);
    });
    paying(add("guarantee", "bring money from outside to the fund that pays for a bank which cannot", SettleAction::guarantee));
    paying(of_bank(add("repay", "pay the guarantee fund back, from a bank's settlement account", SettleAction::repay)));
    add("close", "close the open window: what is owed now falls due", SettleAction::close_window);
    add("run", "pay all that is due, at all banks or at none", SettleAction::settle)
        ->add_flag("--cover", options->cover, "the guarantee fund first pays what banks lack, and they owe it that");
}

}  // namespace indoubt::cli
