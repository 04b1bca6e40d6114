// SPDX-License-Identifier: GPL-3.0-or-later
// The loan commands. A loan is a series of scheduled payments, and each of them carries its terms.
#include <limits>

#include "base/limits.h"
#include "base/written_amount.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/business_commands.h"
#include "events/likeness.h"
#include "events/loan.h"
#include "events/series.h"
#include "payments/files/text.h"

namespace indoubt::cli {
namespace {

struct LoanOptions {
    std::string name, account, amount, currency, rate, date;
    std::uint32_t months = 0;
    bool check = false;
};

struct LoanStatus {
    events::PaymentPtr payout;
    std::string state;       // quoted, scheduled, failed, active, overdue, stopped or repaid
    std::uint32_t made = 0;  // the payments of the series that have committed, including the payout
    Text reason = {};
};

// Reads a percentage such as "4.25", "4,25" or "4.25 %" as millionths.
base::Result<std::uint32_t> annual_rate_ppm(const std::string& typed) {
    std::string_view rest = typed;
    const auto take = [&rest](std::string_view characters) {
        std::string taken(rest.substr(0, rest.find_first_not_of(characters)));
        rest.remove_prefix(taken.size());
        return taken;
    };
    take(" \t");
    const std::string whole = take("0123456789"), mark = take(".,"), decimals = take("0123456789");
    take(" \t\r\n%");
    if (!rest.empty() || (whole.empty() && decimals.empty()) || whole.size() > 3 || mark.size() > 1 || decimals.size() > 4)
        return base::invalid_argument("--rate: \"" + typed +
                                      "\" is not a percentage from 0 to 100 with at most four decimals, such as 4.25");
    return static_cast<std::uint32_t>(std::stoul(whole + decimals + std::string(4 - decimals.size(), '0')));
}

base::Result<events::PaymentPtr> loan_request(const Context& context, client::OperatorClient& client, const LoanOptions& options) {
    const auto rate = annual_rate_ppm(options.rate);
    if (!rate) return rate.error();
    const auto found = client.history(options.account);
    if (!found) return found.error();
    const auto currency = options.currency.empty() ? found->account.currency : base::Currency::parse_any(options.currency);
    if (!currency) return base::invalid_argument("--currency: " + currency.error().message);
    const auto amount = base::typed_amount(options.amount, *currency);
    if (!amount) return base::invalid_argument("--amount: " + amount.error().message);
    const auto terms = events::annuity_terms(amount->minor, *rate, options.months);
    if (!terms) return terms.error();
    const std::string today = workload::date_of_ns(now_ns()), date = options.date.empty() ? today : options.date;
    if (!events::day_of(date) || date < today)
        return base::invalid_argument("--execution-date: specify today or a later date as YYYY-MM-DD, such as " + today);
    auto payout = std::make_shared<events::Payment>();
    payout->idempotency_key = events::loan_key(options.name);
    payout->refs.reference = options.name;
    payout->type = events::loan_payout_type;
    payout->creditor = {found->account.holder, found->account.account, {}};
    payout->amount = *amount;
    payout->execution_date = date;
    payout->by = workload::fitted(context.actor, base::limits::text_bytes_max);
    payout->recurrence =
        std::make_shared<const events::Recurrence>(events::Recurrence{events::Period::month, options.months, 0, date, *terms});
    return events::PaymentPtr(payout);
}

// Null if no payment has committed under the key.
base::Result<events::PaymentPtr> committed_loan_payment(client::OperatorClient& client, const std::string& key) {
    const auto xids = client.exact_matches(key);
    if (!xids && xids.error().code != base::ErrorCode::not_found) return xids.error();
    for (const base::Xid& xid : xids ? *xids : std::vector<base::Xid>()) {
        const auto found = client.show(xid);
        if (!found) return found.error();
        const view::Transaction& made = **found;
        const bool committed = made.state == view::PaymentState::committed || made.state == view::PaymentState::committing;
        if (committed && made.payment && made.payment->idempotency_key == key && made.payment->recurrence &&
            made.payment->recurrence->is_loan())
            return made.payment;
    }
    return events::PaymentPtr();
}

// A loan that has left the schedule is found in the history. Its instalments were paid in order.
base::Result<std::uint32_t> count_loan_payments(client::OperatorClient& client, const events::PaymentPtr& payout) {
    std::vector<std::string> keys;
    for (events::PaymentPtr next = payout; next; next = events::next_in_series(*next)) keys.push_back(next->idempotency_key);
    std::size_t low = 1, high = keys.size();
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        const auto made = committed_loan_payment(client, keys[middle]);
        if (!made) return made.error();
        if (*made)
            low = middle + 1;
        else
            high = middle;
    }
    return static_cast<std::uint32_t>(low);
}

base::Result<LoanStatus> loan_status(client::OperatorClient& client, const std::string& name) {
    const std::string key = events::loan_key(name);
    const auto listed = client.scheduled("type:loan-pay-out,loan-repay", std::numeric_limits<std::size_t>::max());
    if (!listed) return listed.error();
    const client::ParkedPayment* last = nullptr;  // The list is sorted by date.
    for (const auto& row : listed->payments)
        if (events::series_key(row.payment->idempotency_key) == key && row.payment->recurrence && row.payment->recurrence->is_loan())
            last = &row;
    const bool waits = last && last->state == "waiting";
    if (const auto missing = missing_coverage(listed->coverage); !waits && !missing.empty()) return base::unavailable(missing);
    const auto payout = committed_loan_payment(client, key);
    if (!payout) return payout.error();
    if (!*payout && last && !events::is_instalment(*last->payment))
        return LoanStatus{last->payment, waits ? "scheduled" : "failed", 0, last->reason};
    if (!*payout)
        return base::not_found("there is no loan \"" + name + "\"; `indoubtctl account list --filter kind:loan` lists the loans' accounts");
    if (waits)
        return LoanStatus{*payout, last->due < workload::date_of_ns(now_ns()) ? "overdue" : "active",
                          std::max(last->payment->recurrence->number, 1U)};
    const auto made = count_loan_payments(client, *payout);
    if (!made) return made.error();
    return LoanStatus{*payout, *made > (*payout)->recurrence->count ? "repaid" : "stopped", *made, last ? last->reason : Text()};
}

void print_loan(const Context& context, const LoanStatus& loan) {
    const events::Payment& payout = *loan.payout;
    const events::Recurrence& series = *payout.recurrence;
    const base::Currency currency = payout.amount.currency;
    const auto decimal = [&](std::int64_t minor) { return base::decimal_text(minor, currency.minor_digits(), true); };
    const std::string today = workload::date_of_ns(now_ns());
    Table table({{"NO", Align::right},
                 {"DATE"},
                 {"INSTALMENT", Align::right},
                 {"INTEREST", Align::right},
                 {"PRINCIPAL", Align::right},
                 {"REMAINING", Align::right},
                 {"STATE"}});
    Json rows = Json::array();
    std::int64_t interest = 0, outstanding = loan.made == 0 ? 0 : series.loan.principal_minor;
    std::uint32_t number = 0;
    for (const events::Instalment& one : events::loan_schedule(series.loan, series.count)) {
        const std::string date = events::date_in_series(series, ++number);
        const char* state = number < loan.made                                  ? "paid"
                            : loan.state == "stopped" || loan.state == "failed" ? "cancelled"
                            : date < today                                      ? "overdue"
                                                                                : "planned";
        interest += one.interest_minor;
        if (number < loan.made) outstanding = one.remaining_minor;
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
    if (context.json)
        return context.print({{"name", payout.refs.reference},
                              {"state", loan.state},
                              {"reason", loan.reason},
                              {"account", payout.creditor.account},
                              {"loan_account", payout.debtor.account},
                              {"currency", currency.code()},
                              {"principal_minor", series.loan.principal_minor},
                              {"rate_ppm", series.loan.rate_ppm},
                              {"months", series.count},
                              {"payout_date", series.first_date},
                              {"interest_minor", interest},
                              {"outstanding_minor", outstanding},
                              {"instalments", rows}});
    std::string rate = base::decimal_text(series.loan.rate_ppm, 4);
    if (rate.ends_with("00")) rate.resize(rate.size() - 2);
    say("{}  {} to {} at {} % a year  {}\n", payout.refs.reference, money(series.loan.principal_minor, currency),
        party_name(payout.creditor), rate, loan.state);
    if (!loan.reason.empty()) say("{}\n", loan.reason);
    table.print();
    say("Payout on {}. Scheduled interest: {}.\n", series.first_date, money(interest, currency));
    if (loan.made > 0) say("Principal not repaid by instalments: {} (account {}).\n", money(outstanding, currency), payout.debtor.account);
    if (loan.made > 0 && loan.state == "stopped")
        say("This omits other repayments; `indoubtctl account show {}` shows the debt.\n", payout.debtor.account);
}

void show_loan(Context& context, client::OperatorClient& client, const LoanOptions& options) {
    const auto loan = loan_status(client, options.name);
    if (!context.take(loan)) return;
    if (loan->state == "failed") context.fail_expectation();
    print_loan(context, *loan);
}

void open_loan(Context& context, client::OperatorClient& client, const LoanOptions& options) {
    const auto payout = loan_request(context, client, options);
    if (!context.take(payout)) return;
    if (options.check) return print_loan(context, {*payout, "quoted"});
    if (!context.take(require_series(client))) return;
    const auto reply = client.submit(**payout, std::nullopt, client::Wait::applied);
    if (!context.take(reply)) return;
    if (reply->outcome == events::Outcome::abort) return context.fail(base::failed_precondition(reply->text));
    if (reply->duplicate)
        context.message(reply->parked_until.empty() ? "This loan is already open; nothing was paid again."
                                                    : "This loan is already scheduled.");
    if (!reply->parked_until.empty()) {
        if (await_outcome(
                client,
                {.payment = *payout, .why = {}, .due = reply->parked_until, .state = "waiting", .xid = {}, .actor = {}, .reason = {}})
                .state == "waiting")
            return print_loan(context, {*payout, "scheduled"});
    }
    show_loan(context, client, options);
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
    open->add_flag("--check", options->check, "print the schedule without opening the loan");
    open->callback([&context, options] { context.connected(open_loan, *options); });

    auto* show = loan->add_subcommand("show", "show a loan's schedule and which instalments are paid");
    show->add_option("name", options->name, "the name of the loan")->required();
    show->callback([&context, options] { context.connected(show_loan, *options); });
}

}  // namespace indoubt::cli
