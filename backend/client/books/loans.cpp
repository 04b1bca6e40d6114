// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/books/loans.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <map>
#include <utility>

#include "base/limits.h"
#include "base/written_amount.h"
#include "client/api/operator_client.h"
#include "events/likeness.h"
#include "events/loan.h"
#include "events/series.h"
#include "payments/files/text.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::books {
namespace {

using TakePayout = std::function<void(const events::PaymentPtr&)>;
using FindPayouts = std::function<base::Result<view::CompleteUntil>(const TakePayout&)>;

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
        return base::invalid_argument(msg("\"%1\" is not a percentage from 0 to 100 with at most four decimals, such as 4.25", typed));
    return static_cast<std::uint32_t>(std::stoul(whole + decimals + std::string(4 - decimals.size(), '0')));
}

// Null if no payment of a loan has paid or spent the key, or is pending under it.
base::Result<events::PaymentPtr> made_loan_payment(client::OperatorClient& client, const std::string& key) {
    const auto xids = client.exact_matches(key);
    if (!xids && xids.error().code != base::ErrorCode::not_found) return xids.error();
    for (const base::Xid& xid : xids ? *xids : std::vector<base::Xid>()) {
        const auto found = client.show(xid);
        if (!found) return found.error();
        const view::Transaction& made = **found;
        const bool spent = view::is_paid(made) || view::booked_result(made) != view::BookedResult::as_decided;
        if (spent && made.payment && made.payment->idempotency_key == key && made.payment->recurrence &&
            made.payment->recurrence->is_loan())
            return made.payment;
    }
    return events::PaymentPtr();
}

// The schedule forgets a loan some weeks after its end, so the history supplies the payouts. The balances are read last, so that they
// include the payments that were seen.
base::Result<LoanBook> read_loan_book(client::OperatorClient& client, const FindPayouts& find_payouts) {
    constexpr auto all = std::numeric_limits<std::size_t>::max();
    std::map<std::string, view::LoanFacts> loans;
    const auto complete_until = find_payouts([&](const events::PaymentPtr& payout) {
        if (payout && events::is_of_loan(*payout)) loans[payout->refs.reference] = {.latest = payout, .paid = true};
    });
    if (!complete_until) return complete_until.error();
    std::vector<view::TransactionPtr> forced_rows;
    std::set<std::string> pending_payoffs;  // by the account of the loan
    const auto forced = client.export_payments({.filter = "type:loan-pay-out,loan-repay,loan-pay-off is:heuristic"}, [&](const auto& rows) {
        for (const view::TransactionPtr& row : rows) {
            if (!row->payment) continue;
            if (events::is_of_loan(*row->payment)) forced_rows.push_back(row);
            if (events::is_payoff(*row->payment) && view::is_pending(*row)) pending_payoffs.insert(row->payment->creditor.account);
        }
        return true;
    });
    if (!forced) return forced.error();
    const auto listed = client.scheduled("type:loan-pay-out,loan-repay", all);
    if (!listed) return listed.error();
    for (const client::ParkedPayment& row : listed->payments) {  // The list is sorted by date.
        if (!events::is_of_loan(*row.payment)) continue;
        view::LoanFacts& facts = loans[row.payment->refs.reference];
        const bool paid = row.state == "started" || (facts.paid && !events::is_instalment(*row.payment));
        facts = {.latest = row.payment, .waits = row.state == "waiting", .paid = paid, .reason = row.reason};
    }
    for (const view::TransactionPtr& row : forced_rows)
        if (view::booked_result(*row) != view::BookedResult::as_decided) loans[row->payment->refs.reference].add_forced(*row);
    const auto accounts = client.accounts("kind:loan", all);
    if (!accounts) return accounts.error();
    const auto info = client.info();
    if (!info) return info.error();
    const auto reached = [](const client::Coverages& coverage, base::NodeId node) {
        return std::ranges::none_of(coverage, [&](const client::Coverage& one) { return one.node == node && !one.reached; });
    };
    std::map<std::string, const view::AccountRow*> balances;
    for (const view::AccountRow& row : accounts->accounts)
        if (events::is_loan_account(row.node, row.account, row.kind) && reached(accounts->coverage, row.node)) balances[row.account] = &row;
    const bool schedule_known =
        std::ranges::all_of(info->nodes, [&](const auto& one) { return !one.coordinator || reached(listed->coverage, one.node); });

    LoanBook book{{}, listed->today, listed->coverage, *complete_until};
    for (auto& [name, facts] : loans) {
        facts.schedule_known = schedule_known;
        if (pending_payoffs.contains(view::Loan{facts.latest}.account())) facts.repayment_pending = true;
        if (const auto found = balances.find(view::Loan{facts.latest}.account()); found != balances.end()) facts.account = *found->second;
        book.loans.push_back(view::loan_of(facts, book.today));
    }
    return book;
}

}  // namespace

bool LoanBook::complete() const { return complete_until.exact() && std::ranges::all_of(coverage, &client::Coverage::reached); }

base::Result<events::PaymentPtr> plan_loan(client::OperatorClient& client, const LoanOrder& order, const std::string& actor,
                                           const LoanFields& fields) {
    const auto invalid = [](const Text& field, const Text& why) { return base::invalid_argument(msg("%1: %2", field, why)); };
    const auto rate = annual_rate_ppm(order.rate);
    if (!rate) return invalid(fields.rate, rate.error().message);
    const auto found = client.history(order.account, 1);
    if (!found) return found.error();
    const auto currency = order.currency.empty() ? found->account.currency : base::Currency::parse_any(order.currency);
    if (!currency) return invalid(fields.currency, currency.error().message);
    const auto amount = base::typed_amount(order.amount, *currency);
    if (!amount) return invalid(fields.amount, amount.error().message);
    const auto terms = events::annuity_terms(amount->minor, *rate, order.months);
    if (!terms) return terms.error();
    const auto listed = client.scheduled("", 1);
    if (!listed) return listed.error();
    const std::string today = listed->today, date = order.date.empty() ? today : order.date;
    if (!events::day_of(date) || date < today)
        return invalid(fields.date, msg("specify today or a later date as YYYY-MM-DD, such as %1", today));
    auto payout = std::make_shared<events::Payment>();
    payout->idempotency_key = events::loan_key(order.name);
    payout->refs.reference = order.name;
    payout->type = events::loan_payout_type;
    payout->creditor = {found->account.holder, found->account.account, {}};
    payout->amount = *amount;
    payout->execution_date = date;
    payout->by = workload::fitted(actor, base::limits::text_bytes_max);
    payout->recurrence =
        std::make_shared<const events::Recurrence>(events::Recurrence{events::Period::month, order.months, 0, date, *terms});
    return events::PaymentPtr(payout);
}

base::Result<client::SubmitReply> open_loan(client::OperatorClient& client, const events::Payment& payout) {
    auto reply = client.submit(payout, std::nullopt, client::Wait::applied);
    if (reply && reply->outcome == events::Outcome::abort) return base::failed_precondition(reply->text);
    return reply;
}

base::Result<LoanBook> read_loans(client::OperatorClient& client) {
    return read_loan_book(client, [&](const TakePayout& take) -> base::Result<view::CompleteUntil> {
        const auto found = client.export_payments({.filter = "type:loan-pay-out"}, [&](const auto& rows) {
            for (const view::TransactionPtr& row : rows)
                if (view::is_paid(*row)) take(row->payment);
            return true;
        });
        if (!found) return found.error();
        return found->complete_until;
    });
}

base::Result<view::Loan> read_loan(client::OperatorClient& client, const std::string& name) {
    const auto book = read_loan_book(client, [&](const TakePayout& take) -> base::Result<view::CompleteUntil> {
        const auto payout = made_loan_payment(client, events::loan_key(name));
        if (!payout) return payout.error();
        take(*payout);
        return view::CompleteUntil{};
    });
    if (!book) return book.error();
    const auto loan = std::ranges::find(book->loans, name, &view::Loan::name);
    if (loan != book->loans.end() && loan->state != view::LoanState::unknown) return *loan;
    if (loan != book->loans.end() && loan->has_open_case)
        return base::unavailable(msg("the state of the loan is unknown: %1", loan->reason));
    for (const client::Coverage& one : book->coverage)
        if (!one.reached) return base::unavailable(msg("the state of the loan is unknown, because %1 is unreachable", one.node.name()));
    if (loan != book->loans.end()) return base::unavailable(msg("the balance of the account %1 is unknown", loan->account()));
    return base::not_found(msg("there is no loan \"%1\"; `indoubtctl loan list` shows all loans", name));
}

// Instalments are paid in order, so those of a loan that has ended are found in the history by bisection.
base::Result<std::uint32_t> count_paid_instalments(client::OperatorClient& client, const view::Loan& loan) {
    using enum view::LoanState;
    if (loan.next != 0 || (loan.state != stopped && loan.state != repaid && loan.state != overdue)) return std::max(loan.next, 1U) - 1;
    std::vector<events::PaymentPtr> candidates;
    for (events::PaymentPtr next = loan.payment; next; next = events::next_in_series(*next))
        if (events::is_instalment(*next)) candidates.push_back(next);
    std::size_t low = 0, high = candidates.size();
    while (low < high) {
        const std::size_t middle = (low + high) / 2;
        const auto made = made_loan_payment(client, candidates[middle]->idempotency_key);
        if (!made) return made.error();
        if (*made)
            low = middle + 1;
        else
            high = middle;
    }
    return std::max(loan.series().number, 1U) - 1 + static_cast<std::uint32_t>(low);
}

std::string_view instalment_state(const view::Loan& loan, std::uint32_t number, std::uint32_t paid) {
    using view::LoanState;
    if (loan.missed.contains(number)) return translatable("overdue");
    if (number <= paid && !loan.unpaid.contains(number)) return translatable("paid");
    const bool has_ended = loan.state == LoanState::stopped || loan.state == LoanState::failed || loan.state == LoanState::repaid;
    if (has_ended || loan.unpaid.contains(number) || (loan.state == LoanState::overdue && loan.next == 0)) return translatable("cancelled");
    return number < loan.next + loan.overdue_instalments - loan.missed.size() ? translatable("overdue") : translatable("planned");
}

std::string rate_text(const view::Loan& loan) {
    std::string rate = base::decimal_text(loan.series().loan.rate_ppm, 4);
    if (rate.ends_with("00")) rate.resize(rate.size() - 2);
    return rate + " %";
}

}  // namespace indoubt::books
