// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/loans.h"

#include <algorithm>
#include <array>
#include <utility>

#include "events/loan.h"
#include "events/series.h"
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

Loan loan_of(const LoanFacts& facts, const std::string& today) {
    Loan loan{facts.latest, LoanState::unknown, facts.reason};
    const std::uint32_t number = loan.series().number;
    if (facts.payout_pending) {
        loan.reason = msg("an outcome of its payout was forced, and the case is not closed yet");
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
    // A payout that has committed is on hold until it is posted. The refund of an overpayment never holds more than is posted.
    const std::int64_t owed = facts.account ? facts.account->held_minor - facts.account->posted_minor : 0;
    if (facts.account && owed <= 0) {
        loan.state = LoanState::repaid;
        loan.overpaid_minor = facts.account->posted_minor;
        return loan;
    }
    // The last instalment leaves the schedule when it commits, which is before it is posted.
    const auto repays_rest = [&](const events::Leg& leg) { return leg.account == loan.account() && leg.amount.minor == owed; };
    const bool ending = facts.paid && number == loan.series().count && std::ranges::any_of(facts.latest->legs, repays_rest);
    if (facts.waits || ending)
        collect_from(loan, std::max(number, 1U), today);
    else if (facts.account && facts.schedule_known)
        loan.state = LoanState::stopped;
    if (facts.account) loan.outstanding_minor = owed;
    if (facts.unpaid.empty() || loan.state == LoanState::repaid) return loan;
    loan.unpaid = facts.unpaid;
    const auto schedule = events::loan_schedule(loan.series().loan, loan.series().count);
    for (const std::uint32_t missed : loan.unpaid) loan.arrears_minor += schedule.at(missed - 1).amount_minor();
    loan.overdue_instalments += static_cast<std::uint32_t>(loan.unpaid.size());
    if (loan.state == LoanState::active) loan.state = LoanState::overdue;
    return loan;
}

std::vector<Loan> overdue_loans(const View& view, const std::string& today) {
    std::vector<Loan> overdue;
    for (const ScheduledRow& row : view.scheduled()) {
        const events::Payment& payment = *row.payment();
        if (row.over || row.due() >= today || !events::is_instalment(payment) || payment.legs.empty()) continue;
        const auto account = view.account(payment.legs.front().node, payment.creditor.account);
        Loan loan =
            loan_of({.latest = row.payment(), .waits = true, .account = account && !account->unopened ? account : std::nullopt}, today);
        if (loan.state == LoanState::overdue) overdue.push_back(std::move(loan));
    }
    return overdue;
}

}  // namespace indoubt::view
