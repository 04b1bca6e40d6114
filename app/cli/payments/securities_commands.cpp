// SPDX-License-Identifier: GPL-3.0-or-later
// The commands for instruments, trades and variation margin.
#include "base/instrument.h"
#include "cli/common/confirm.h"
#include "cli/common/doubts.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "cli/payments/business_commands.h"
#include "client/api/instrument_calls.h"
#include "client/securities/margin_run.h"
#include "client/securities/trades.h"

namespace indoubt::cli {
namespace {

struct InstrumentOptions {
    std::string code, name;
    int decimals = 0;
};

struct TradeOptions {
    securities::TradeOrder order;
    workload::TableFile file;
    bool dry_run = false, yes = false;
};

struct MarginOptions {
    std::string house, positions, prices;
    workload::TableAnswers answers;
    base::Rounding rounding = base::Rounding::none;
    bool dry_run = false, yes = false, correct = false;
};

void register_instrument(Context& context, client::OperatorClient& client, const InstrumentOptions& options) {
    const auto added = client::add_instrument(client, options.code, options.name, options.decimals, context.actor);
    if (!context.take(added)) return;
    const std::string code = base::normal_code(options.code);
    if (context.json) return context.print({{"code", code}, {"added", *added}});
    say("{} {}.\n", code, *added ? "is registered" : "was already registered");
}

void print_instruments(Context& context, client::OperatorClient& client) {
    const auto instruments = client::list_instruments(client);
    if (!context.take(instruments)) return;
    Table table({{"CODE"}, {"NAME"}, {"DECIMALS", Align::right}});
    Json rows = Json::array();
    for (const auto& [code, name, unit] : *instruments) {
        table.row({code, name, std::to_string(unit.minor_digits())});
        rows.push_back({{"code", code}, {"name", name}, {"decimals", unit.minor_digits()}});
    }
    if (context.json) return context.print({{"instruments", std::move(rows)}});
    table.empty() ? say("There are no instruments. `indoubtctl instrument add` registers one.\n") : table.print();
}

Json trade_json(const securities::Trade& trade) {
    const events::Payment& payment = trade.payment;
    return {{"id", payment.refs.reference},
            {"idempotency_key", payment.idempotency_key},
            {"date", payment.execution_date},
            {"buyer", payment.debtor.account},
            {"seller", payment.creditor.account},
            {"instrument", trade.quantity().currency.code()},
            {"quantity_minor", trade.quantity().minor},
            {"amount_minor", payment.amount.minor},
            {"currency", payment.amount.currency.code()},
            {"state", securities::word(trade.state)},
            {"detail", trade.detail},
            {"xid", nullable(trade.xid)}};
}

void print_trades(const Context& context, const securities::Trades& trades, const workload::TableFile& file) {
    if (context.json) return context.print({{"trades", list_of(trades, trade_json)}, {"warnings", file.notes}});
    Table table({{"TRADE"}, {"DATE"}, {"BUYER"}, {"SELLER"}, {"QUANTITY", Align::right}, {"AMOUNT", Align::right}, {"STATE"}});
    for (const securities::Trade& trade : trades)
        table.row({trade.payment.refs.reference, trade.payment.execution_date, party_name(trade.payment.debtor),
                   party_name(trade.payment.creditor), base::text(trade.quantity(), true), base::text(trade.payment.amount, true),
                   std::string(securities::word(trade.state))});
    table.print();
    for (const securities::Trade& trade : trades)
        if (!trade.detail.empty()) say("{}: {}\n", trade.payment.refs.reference, trade.detail);
}

void submit_trades(Context& context, client::OperatorClient& client, const TradeOptions& options, bool from_file) {
    workload::TableFile file = options.file;
    const auto plan = read_tables(context, {&file}, [&] {
        return from_file ? securities::plan_trade_file(client, file) : securities::plan_trade(client, options.order, file);
    });
    if (!plan) return;
    print_notes(context, file.notes);
    if (options.dry_run) return print_trades(context, *plan, file);
    if (from_file && !options.yes) print_trades(context, *plan, file);
    if (from_file && !confirmed(context, options.yes, "Settle " + counted(plan->size(), "trade"))) return;
    const auto trades = securities::settle_trades(client, *plan, context.actor);
    if (!context.take(trades)) return;
    if (std::ranges::any_of(*trades, &securities::Trade::needs_attention)) context.fail_expectation();
    print_trades(context, *trades, file);
}

Json margin_line_json(const securities::MarginLine& line) {
    return {{"account", line.member.account},
            {"holder", line.member.holder},
            {"due_minor", line.due_minor},
            {"settled_minor", line.settled_minor},
            {"state", securities::word(line.state())},
            {"detail", line.detail}};
}

void print_margin(const Context& context, const securities::MarginRun& run) {
    const base::Currency currency = run.day.house.currency;
    if (context.json)
        return context.print({{"date", run.day.date},
                              {"currency", currency.code()},
                              {"settled", run.is_settled()},
                              {"corrects", run.corrects},
                              {"lacking_minor", wide_sum_json(run.lacking_minor)},
                              {"remainder_minor", run.day.remainder_minor},
                              {"warnings", run.day.notes},
                              {"members", list_of(run.lines, margin_line_json)}});
    Table table({{"MEMBER"}, {"ACCOUNT"}, {"MARGIN", Align::right}, {"OPEN", Align::right}, {"STATE"}});
    for (const securities::MarginLine& line : run.lines)
        table.row({line.member.holder, line.member.account, money(line.due_minor, currency),
                   line.open_minor() == 0 ? "-" : money(line.open_minor(), currency), std::string(securities::word(line.state()))});
    table.print();
    for (const securities::MarginLine& line : run.lines)
        if (!line.detail.empty()) say("{}: {}\n", party_name(view::party_of(line.member)), line.detail);
    say("{}\n", run.summary());
}

void settle_margin(Context& context, client::OperatorClient& client, const MarginOptions& options) {
    workload::TableFile positions{options.positions, options.answers}, prices{options.prices, options.answers};
    const auto plan = read_tables(context, {&positions, &prices},
                                  [&] { return securities::plan_margin(client, options.house, positions, prices, options.rounding); });
    if (!plan) return;
    print_notes(context, plan->day.notes);
    if (options.dry_run || plan->is_settled()) return print_margin(context, *plan);
    const bool will_be_refused = plan->corrects && !options.correct;
    if (will_be_refused ? !context.json : !options.yes) print_margin(context, *plan);
    if (!will_be_refused && !confirmed(context, options.yes, "Collect and pay the open amounts")) return;
    const auto run = securities::run_margin(client, plan->day, options.correct, context.actor);
    if (!context.take(run)) return;
    if (!run->is_settled()) context.fail_expectation();
    print_margin(context, *run);
}

void add_instrument_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "instrument", "register the securities that accounts can hold");
    auto options = std::make_shared<InstrumentOptions>();
    auto* add = group->add_subcommand("add", "register an instrument");
    add->add_option("code", options->code, "its ISIN, or an exchange's code of up to 11 characters")->required();
    add->add_option("--name", options->name, "its name")->required();
    add->add_option("--decimals", options->decimals, "the decimals of a quantity, which cannot be changed later")->capture_default_str();
    add->callback([&context, options] { context.connected(register_instrument, *options); });
    group->add_subcommand("list", "list the instruments")->callback([&context] { context.connected(print_instruments); });
}

void add_trade_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "trade", "settle trades in securities by delivery versus payment");
    auto options = std::make_shared<TradeOptions>();
    securities::TradeOrder& order = options->order;
    auto* settle = group->add_subcommand("settle", "move the securities and the cash of a trade in one transaction");
    const auto add = [settle](const char* name, std::string& value, const char* type, const char* help) {
        return settle->add_option(name, value, help)->type_name(type)->check([](const std::string& text) {
            return std::string(text.empty() ? "the value is empty" : "");
        });
    };
    add("id", order.id, "TEXT", "a unique ID for the trade, such as T-1; a repeated ID never settles twice")->required();
    add("--instrument", order.terms.instrument, "CODE", "the ISIN or code")->required();
    add("--quantity", order.terms.quantity, "DECIMAL", "the quantity to deliver; for a bond, its face value")->required();
    add("--price", order.terms.price, "DECIMAL",
        "the price of one unit, in the currency of the cash accounts; for a bond, a percentage of the face value such as 99.875%");
    add("--amount", order.amount, "DECIMAL", "the cash amount, instead of the price");
    add("--buyer", order.buyer, "ACCOUNT", "the account that pays")->required();
    add("--buyer-securities", order.terms.buyer_securities, "ACCOUNT", "the account that receives the securities")->required();
    add("--seller", order.seller, "ACCOUNT", "the account that is paid")->required();
    add("--seller-securities", order.terms.seller_securities, "ACCOUNT", "the account that delivers the securities")->required();
    add("--date", order.date, "DATE", "the settlement date (default: today)");
    settle->add_flag("--yes", options->yes, "has no effect, because a single trade needs no confirmation");
    settle->callback([&context, options] { context.connected(submit_trades, *options, false); });
    auto* list = group->add_subcommand("import", "settle the trades of a CSV file or a workbook");
    list->add_option("file", options->file.path, "a file whose columns are named like the options of `trade settle`")
        ->type_name("FILE")
        ->required();
    list->add_flag("--yes", options->yes, "do not ask for confirmation");
    add_table_options(*list, context, options->file.answers, true);
    list->callback([&context, options] { context.connected(submit_trades, *options, true); });
    for (CLI::App* command : {settle, list}) {
        command->add_flag("--dry-run", options->dry_run, "only check the terms and show the amounts");
        add_doubt_options(*command, context, {base::DoubtKind::other_holder, base::DoubtKind::large_move});
    }
}

void add_margin_commands(CLI::App& app, Context& context) {
    auto options = std::make_shared<MarginOptions>();
    auto* run = add_group(app, "margin", "settle the variation margin of futures")
                    ->add_subcommand("run", "collect a day's losses, and then pay its gains; a repeated run pays only what is open");
    run->add_option("--house", options->house, "the account of the clearing house")->type_name("ACCOUNT")->required();
    run->add_option("--positions", options->positions, "a table with the columns member, contract, quantity and optionally trade_price")
        ->type_name("FILE")
        ->required();
    run->add_option("--prices", options->prices, "a table with the columns date, contract, currency, multiplier, previous_price and price")
        ->type_name("FILE")
        ->required();
    const std::map<std::string, base::Rounding> rules{
        {"half-up", base::Rounding::half_up}, {"half-even", base::Rounding::half_even}, {"down", base::Rounding::down}};
    run->add_option_function<std::string>(
           "--round", [options, rules](const std::string& rule) { options->rounding = rules.at(rule); },
           "round each member's amount; the clearing house bears the remainder")
        ->type_name("RULE")
        ->check(CLI::IsMember(rules));
    add_doubt_options(*run, context, {base::DoubtKind::zero_price, base::DoubtKind::large_move, base::DoubtKind::repeated_prices});
    add_table_options(*run, context, options->answers, true);
    run->add_flag("--correct", options->correct, "pay the differences if the day was already run with other figures");
    run->add_flag("--dry-run", options->dry_run, "only show what each member pays or receives");
    run->add_flag("--yes", options->yes, "do not ask for confirmation; it answers no doubt");
    run->callback([&context, options] { context.connected(settle_margin, *options); });
}

}  // namespace

void add_securities_commands(CLI::App& app, Context& context) {
    add_instrument_commands(app, context);
    add_trade_commands(app, context);
    add_margin_commands(app, context);
}

}  // namespace indoubt::cli
