// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/loans.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <utility>

#include "events/loan.h"
#include "events/series.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"

namespace indoubt::view {
namespace {

// Sets the figures that follow from the schedule of a loan that is being collected.
void collect_from(Loan& loan, std::uint32_t next, const std::string& today) {
    const events::Recurrence& series = loan.series();
    const auto schedule = events::loan_schedule(series.loan, series.count);
    loan.next = next;
    for (std::uint32_t number = next; number <= schedule.size(); ++number) loan.outstanding_minor += schedule[number - 1].principal_minor;
    for (std::uint32_t number = next; number <= schedule.size() && events::date_in_series(series, number) < today; ++number) {
        ++loan.overdue_instalments;
        loan.arrears_minor += schedule[number - 1].amount_minor();
    }
    loan.state = loan.overdue_instalments == 0 ? LoanState::active : LoanState::overdue;
}

}  // namespace

std::string_view word(LoanState state) {
    constexpr std::array names{translatable("quoted"),  translatable("scheduled"), translatable("failed"), translatable("active"),
                               translatable("overdue"), translatable("stopped"),   translatable("repaid"), translatable("unknown")};
    return names.at(static_cast<std::size_t>(state));
}

std::string Loan::next_due() const { return next == 0 ? std::string() : events::date_in_series(series(), next); }

std::string Loan::overdue_since() const {
    return state != LoanState::overdue ? std::string() : events::date_in_series(series(), missed.empty() ? next : *missed.begin());
}

bool is_missed_instalment(const Transaction& attempt) {
    return attempt.payment && events::is_instalment(*attempt.payment) && !is_paid(attempt) &&
           booked_result(attempt) != BookedResult::as_decided;
}

void LoanFacts::add_forced(const Transaction& forced) {
    const std::uint32_t number = forced.payment->recurrence->number;
    if (!latest) latest = forced.payment;
    if (number != 0 && is_pending(forced)) repayment_pending = true;
    if (number == 0 && is_pending(forced))
        payout_pending = true;
    else if (!is_paid(forced) && booked_result(forced) != BookedResult::as_decided)
        unpaid.insert(number);
    if (forced.written_off) written_off.insert(number);
}

Loan loan_of(const LoanFacts& facts, const std::string& today) {
    Loan loan{facts.latest, LoanState::unknown, facts.reason};
    const std::uint32_t number = loan.series().number;
    if (facts.payout_pending) {
        loan.reason = msg("an outcome of its payout was forced, and the case is not closed yet");
        loan.has_open_case = true;
        return loan;
    }
    if (facts.unpaid.contains(0)) {
        loan.state = LoanState::failed;
        loan.reason = msg("the loan was not paid out");
        return loan;
    }
    if (number == 0 && !facts.paid) {
        if (facts.waits || facts.schedule_known) loan.state = facts.waits ? LoanState::scheduled : LoanState::failed;
        return loan;
    }
    loan.unpaid = facts.unpaid;
    // A payout that has committed is on hold until it is posted. The refund of an overpayment never holds more than is posted.
    const std::int64_t owed = facts.account ? facts.account->held_minor - facts.account->posted_minor : 0;
    if (facts.account && owed <= 0 && facts.repayment_pending) {
        loan.reason = msg("an outcome of its last payment was forced, and the case is not closed yet");
        loan.has_open_case = true;
        return loan;
    }
    if (facts.account && owed <= 0) {
        loan.state = LoanState::repaid;
        loan.overpaid_minor = facts.account->posted_minor;
        return loan;
    }
    // The last instalment leaves the schedule when it commits, which is before it is posted.
    const auto repays_rest = [&](const events::Leg& leg) { return leg.account == loan.account() && leg.amount.minor == owed; };
    const bool ending = facts.paid && number == loan.series().count && !facts.unpaid.contains(number) &&
                        std::ranges::any_of(facts.latest->legs, repays_rest);
    if (facts.waits || ending)
        collect_from(loan, std::max(number, 1U), today);
    else if (facts.account && facts.schedule_known)
        loan.state = LoanState::stopped;
    if (facts.account) loan.outstanding_minor = owed;
    if (loan.next != 0) std::erase_if(loan.unpaid, [&](std::uint32_t one) { return one >= loan.next; });  // It is still collected.
    std::ranges::set_difference(loan.unpaid, facts.written_off, std::inserter(loan.missed, loan.missed.end()));
    if (loan.missed.empty() || loan.state == LoanState::unknown) return loan;
    const auto schedule = events::loan_schedule(loan.series().loan, loan.series().count);
    for (const std::uint32_t missed : loan.missed) loan.arrears_minor += schedule.at(missed - 1).amount_minor();
    loan.overdue_instalments += static_cast<std::uint32_t>(loan.missed.size());
    loan.state = LoanState::overdue;
    return loan;
}

std::vector<Loan> overdue_loans(const View& view, const std::vector<TransactionPtr>& missed, const std::string& today) {
    std::map<std::string, LoanFacts> loans;  // by name
    for (const TransactionPtr& attempt : missed) loans[attempt->payment->refs.reference].add_forced(*attempt);
    for (const ScheduledRow& row : view.scheduled()) {
        const events::Payment& payment = *row.payment();
        if (row.over || !events::is_instalment(payment) || payment.legs.empty()) continue;
        if (row.due() >= today && !loans.contains(payment.refs.reference)) continue;
        LoanFacts& facts = loans[payment.refs.reference];
        facts.latest = row.payment();
        facts.waits = true;
    }
    std::vector<Loan> overdue;
    for (auto& [name, facts] : loans) {
        const auto account = view.account(facts.latest->legs.front().node, facts.latest->creditor.account);
        if (account && !account->unopened) facts.account = account;
        if (Loan loan = loan_of(facts, today); loan.state == LoanState::overdue) overdue.push_back(std::move(loan));
    }
    std::ranges::stable_sort(overdue, {}, &Loan::overdue_since);
    return overdue;
}

}  // namespace indoubt::view
