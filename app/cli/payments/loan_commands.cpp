// SPDX-License-Identifier: GPL-3.0-or-later
// The loan commands. A loan is a series of scheduled payments, and each of them carries its terms.
#include <algorithm>

#include "base/limits.h"
#include "base/written_amount.h"
#include "cli/common/completeness.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/business_commands.h"
#include "client/api/closing_calls.h"
#include "client/books/loans.h"
#include "events/loan.h"
#include "events/series.h"

namespace indoubt::cli {
namespace {

struct LoanOptions : books::LoanOrder {
    std::string reason;
    bool check = false, overdue = false;
};

using view::LoanState;

Json loan_json(const view::Loan& loan) {
    const events::Recurrence& series = loan.series();
    const auto if_known = [&](std::int64_t value) { return loan.state == LoanState::unknown ? Json() : Json(value); };
    return {{"name", loan.name()},
            {"state", view::word(loan.state)},
            {"reason", loan.reason},
            {"account", loan.borrower().account},
            {"loan_account", loan.account()},
            {"currency", loan.currency().code()},
            {"principal_minor", series.loan.principal_minor},
            {"rate_ppm", series.loan.rate_ppm},
            {"months", series.count},
            {"payout_date", series.first_date},
            {"outstanding_minor", if_known(loan.outstanding_minor)},
            {"overpaid_minor", if_known(loan.overpaid_minor)},
            {"arrears_minor", if_known(loan.arrears_minor)},
            {"overdue_instalments", if_known(loan.overdue_instalments)},
            {"overdue_since", loan.state == LoanState::overdue ? Json(loan.overdue_since()) : Json()},
            {"next_due", loan.next != 0 ? Json(loan.next_due()) : Json()}};
}

void print_loan(const Context& context, const view::Loan& loan, std::uint32_t paid = 0) {
    const events::Recurrence& series = loan.series();
    const base::Currency currency = loan.currency();
    const auto decimal = [&](std::int64_t minor) { return base::decimal_text(minor, currency.minor_digits(), true); };
    Table table({{"NO", Align::right},
                 {"DATE"},
                 {"INSTALMENT", Align::right},
                 {"INTEREST", Align::right},
                 {"PRINCIPAL", Align::right},
                 {"REMAINING", Align::right},
                 {"STATE"}});
    Json rows = Json::array();
    std::int64_t interest = 0;
    std::uint32_t number = 0;
    for (const events::Instalment& one : events::loan_schedule(series.loan, series.count)) {
        const std::string date = events::date_in_series(series, ++number);
        const std::string state(books::instalment_state(loan, number, paid));
        interest += one.interest_minor;
        rows.push_back({{"number", number},
                        {"date", date},
                        {"amount_minor", one.amount_minor()},
                        {"interest_minor", one.interest_minor},
                        {"principal_minor", one.principal_minor},
                        {"remaining_minor", one.remaining_minor},
                        {"state", state}});
        table.row({std::to_string(number), date, decimal(one.amount_minor()), decimal(one.interest_minor), decimal(one.principal_minor),
                   decimal(one.remaining_minor), state});
    }
    if (context.json) {
        Json document = loan_json(loan);
        document["interest_minor"] = interest;
        document["instalments"] = std::move(rows);
        return context.print(document);
    }
    say("{}  {} to {} at {} a year  {}\n", loan.name(), money(series.loan.principal_minor, currency), party_name(loan.borrower()),
        books::rate_text(loan), view::word(loan.state));
    if (!loan.reason.empty()) say("{}\n", loan.reason);
    table.print();
    say("Payout on {}. Scheduled interest: {}.\n", series.first_date, money(interest, currency));
    if (loan.outstanding_minor != 0 || loan.state == LoanState::repaid)
        say("Outstanding principal: {} (account {}).\n", money(loan.outstanding_minor, currency), loan.account());
    if (loan.arrears_minor != 0) say("Arrears: {} since {}.\n", money(loan.arrears_minor, currency), loan.overdue_since());
    if (loan.overpaid_minor != 0) say("Overpaid by {}, which can be transferred back.\n", money(loan.overpaid_minor, currency));
}

void show_loan(Context& context, client::OperatorClient& client, const LoanOptions& options) {
    const auto loan = books::read_loan(client, options.name);
    if (!context.take(loan)) return;
    const auto paid = books::count_paid_instalments(client, *loan);
    if (!context.take(paid)) return;
    if (loan->state == LoanState::failed) context.fail_expectation();
    print_loan(context, *loan, *paid);
}

void list_loans(Context& context, client::OperatorClient& client, const LoanOptions& options) {
    auto book = books::read_loans(client);
    if (!context.take(book)) return;
    if (options.overdue)
        std::erase_if(book->loans,
                      [](const view::Loan& loan) { return loan.state != LoanState::overdue && loan.state != LoanState::unknown; });
    warn_if_incomplete(context, book->complete_until);
    const std::string missing = missing_coverage(book->coverage);
    const bool complete = missing.empty() && book->complete_until.exact();
    if (context.json) {
        Json rows = Json::array();
        for (const view::Loan& loan : book->loans) rows.push_back(loan_json(loan));
        return context.print({{"today", book->today}, {"complete", complete}, {"loans", std::move(rows)}});
    }
    Table table({{"NAME"},
                 {"BORROWER"},
                 {"PRINCIPAL", Align::right},
                 {"RATE", Align::right},
                 {"OUTSTANDING", Align::right},
                 {"ARREARS", Align::right},
                 {"DUE"},
                 {"STATE"}});
    for (const view::Loan& loan : book->loans) {
        const auto if_known = [&](std::int64_t minor) {
            return loan.state == LoanState::unknown ? "unknown" : money(minor, loan.currency());
        };
        table.row({loan.name(), party_name(loan.borrower()), money(loan.series().loan.principal_minor, loan.currency()),
                   books::rate_text(loan), if_known(loan.outstanding_minor), if_known(loan.arrears_minor),
                   loan.state == LoanState::overdue ? loan.overdue_since()
                   : loan.next == 0                 ? "-"
                                                    : loan.next_due(),
                   std::string(view::word(loan.state))});
    }
    if (!table.empty())
        table.print();
    else if (!complete)
        say("No loan was found, but the search is incomplete.\n");
    else
        say("{}\n", options.overdue ? "No loan is in arrears." : "There are no loans. `indoubtctl loan open` pays one out.");
    if (!missing.empty()) say("{}\n", missing);
}

void open_loan(Context& context, client::OperatorClient& client, const LoanOptions& options) {
    const auto payout = books::plan_loan(
        client, options, context.actor,
        {base::verbatim("--amount"), base::verbatim("--currency"), base::verbatim("--rate"), base::verbatim("--execution-date")});
    if (!context.take(payout)) return;
    if (options.check) return print_loan(context, {*payout, LoanState::quoted});
    const auto reply = books::open_loan(client, **payout);
    if (!context.take(reply)) return;
    if (reply->duplicate)
        context.message(reply->parked_until.empty() ? "This loan is already open; nothing was paid again."
                                                    : "This loan is already scheduled.");
    if (!reply->parked_until.empty()) {
        if (await_outcome(
                client,
                {.payment = *payout, .why = {}, .due = reply->parked_until, .state = "waiting", .xid = {}, .actor = {}, .reason = {}})
                .state == "waiting")
            return print_loan(context, {*payout, LoanState::scheduled});
    }
    show_loan(context, client, options);
}

base::Result<rpcs::Payoff> payoff_of(const Context& context, client::OperatorClient& client, const LoanOptions& options) {
    auto quote = client::quote_payoff(client, {options.name});
    if (!quote || options.check) return quote;
    const auto agreed = options.amount.empty() ? base::Amount{} : base::typed_amount(options.amount, quote->currency);
    if (!agreed) return base::invalid_argument("--amount: " + agreed.error().message);
    if (!options.amount.empty() && agreed->minor == 0) return base::invalid_argument("--amount: must be greater than zero");
    return client::pay_off_loan(client, {options.name, agreed->minor, context.actor, options.reason});
}

void pay_off(Context& context, client::OperatorClient& client, const LoanOptions& options) {
    const auto payoff = payoff_of(context, client, options);
    if (!context.take(payoff)) return;
    if (context.json)
        return context.print({{"name", options.name},
                              {"account", payoff->account},
                              {"currency", payoff->currency.code()},
                              {"day", payoff->day},
                              {"principal_minor", payoff->principal_minor},
                              {"due_interest_minor", payoff->due_interest_minor},
                              {"accrued_interest_minor", payoff->accrued_interest_minor},
                              {"accrued_days", payoff->accrued_days},
                              {"total_minor", payoff->total_minor()},
                              {"xid", nullable(payoff->xid)}});
    if (payoff->total_minor() == 0) return say("{} is already repaid; nothing was paid.\n", options.name);
    Table table({{"PAYOFF ON " + payoff->day}, {"AMOUNT", Align::right}});
    table.row({"Principal", money(payoff->principal_minor, payoff->currency)});
    table.row({"Interest of due instalments", money(payoff->due_interest_minor, payoff->currency)});
    table.row({"Interest for " + counted(payoff->accrued_days, "day"), money(payoff->accrued_interest_minor, payoff->currency)});
    table.row({"Total", money(payoff->total_minor(), payoff->currency)});
    table.print();
    if (options.check) return say("Nothing was paid. The total would be debited from {}.\n", payoff->account);
    say("{} was paid off from {} as {}.\n", options.name, payoff->account, payoff->xid.short_text());
}

}  // namespace

void add_loan_commands(CLI::App& app, Context& context) {
    auto* loan = add_group(app, "loan", "pay out loans that are repaid in monthly instalments");
    auto options = std::make_shared<LoanOptions>();

    auto* open = loan->add_subcommand("open", "pay out an annuity loan and schedule its instalments");
    open->add_option("name", options->name, "a unique name for the loan, such as CAR-7; a repeated name never pays twice")->required();
    open->add_option("--account", options->account, "the account that receives the loan and pays the instalments")
        ->type_name("ACCOUNT")
        ->required();
    open->add_option("--amount", options->amount, "the principal, such as 1000.00")->type_name("DECIMAL")->required();
    open->add_option("--currency", options->currency, "the ISO 4217 currency code (default: the account's)");
    open->add_option("--rate", options->rate, "the nominal annual interest rate, such as 4.25")->type_name("PERCENT")->required();
    open->add_option("--months", options->months, "the number of monthly instalments")
        ->required()
        ->check(CLI::Range(1U, base::limits::loan_months_max));
    open->add_option("--execution-date", options->date,
                     "the date of the payout; the first instalment is due a month later (default: today)")
        ->type_name("DATE");
    open->add_flag("--dry-run", options->check, "print the schedule without opening the loan");
    open->callback([&context, options] { context.connected(open_loan, *options); });

    auto* payoff = loan->add_subcommand("payoff", "repay a loan today from the borrower's account, with the interest that it has earned");
    payoff->add_option("name", options->name, "the name of the loan")->required();
    payoff->add_flag("--dry-run", options->check, "print the quote without paying");
    payoff->add_option("--amount", options->amount, "pay only if this is the total")->type_name("DECIMAL");
    payoff->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
    payoff->callback([&context, options] { context.connected(pay_off, *options); });

    auto* list = loan->add_subcommand("list", "list loans with their outstanding principal and their arrears");
    list->add_flag("--overdue", options->overdue, "list only the loans in arrears, and those whose state is unknown");
    list->callback([&context, options] { context.connected(list_loans, *options); });

    auto* show = loan->add_subcommand("show", "show a loan's schedule and which instalments are paid");
    show->add_option("name", options->name, "the name of the loan")->required();
    show->callback([&context, options] { context.connected(show_loan, *options); });
}

}  // namespace indoubt::cli
