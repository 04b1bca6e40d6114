// SPDX-License-Identifier: GPL-3.0-or-later
// The schedule of an annuity loan, in integers. A month bears a twelfth of the annual rate (30/360). The instalment and each month's
// interest are rounded half up to the minor unit, and the last instalment repays whatever is left.
#pragma once
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "events/record.h"

namespace indoubt::events {

inline constexpr std::string_view loan_payout_type = "loan-pay-out", loan_instalment_type = "loan-repay";
inline std::string loan_key(const std::string& name) { return "loan/" + name; }  // the idempotency key of the payout

inline std::string loan_account_name(NodeId node, const std::string& name) { return node.name() + "/loan-" + name; }
// Only the payout may draw on the floor of such an account. Other accounts of this kind are credit lines that a client has opened.
inline bool is_loan_account(NodeId node, std::string_view account, AccountKind kind) {
    return kind == AccountKind::loan && account.starts_with(loan_account_name(node, ""));
}
inline bool is_of_loan(const Payment& payment) { return payment.recurrence && payment.recurrence->is_loan(); }

inline constexpr std::string_view loan_payoff_type = "loan-pay-off";
// A client may choose any type, but only the service makes an exempt leg.
inline bool is_payoff(const Payment& payment) {
    return payment.type == loan_payoff_type && payment.follows.empty() && !payment.legs.empty() && payment.legs.front().exempt;
}

struct Instalment {
    std::int64_t interest_minor = 0, principal_minor = 0;
    std::int64_t remaining_minor = 0;  // the principal that is owed after it
    std::int64_t amount_minor() const { return interest_minor + principal_minor; }
};

// Returns the terms with their instalment. Fails if they exceed a limit, or if an instalment would repay no principal.
base::Result<LoanTerms> annuity_terms(std::int64_t principal_minor, std::uint32_t rate_ppm, std::uint32_t months);
// The list ends early where an instalment would repay nothing or more than is owed, which annuity_terms() rules out.
std::vector<Instalment> loan_schedule(const LoanTerms& terms, std::uint32_t months);

// The interest that a loan has earned and not yet collected.
struct EarnedInterest {
    std::int64_t due_minor = 0;      // of the instalments whose date has come
    std::int64_t accrued_minor = 0;  // a thirtieth of the next instalment's interest for each of `days`
    std::uint32_t days = 0;
    std::int64_t total_minor() const { return due_minor + accrued_minor; }
};
// `missed` has the numbers of the instalments that were closed as unpaid. `series` is that of the instalment that the schedule collects
// next, or of a missed one if it collects none. `today` has the form YYYY-MM-DD.
EarnedInterest earned_interest(const Recurrence& series, const std::string& today, const std::set<std::uint32_t>& missed);
// What cancelling a loan means if it has earned this interest.
Text write_off_text(const EarnedInterest& earned, Currency currency);

}  // namespace indoubt::events
