// SPDX-License-Identifier: GPL-3.0-or-later
// The schedule of an annuity loan, in integers. A month bears a twelfth of the annual rate (30/360). The instalment and each month's
// interest are rounded half up to the minor unit, and the last instalment repays whatever is left.
#pragma once
#include <cstdint>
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

struct Instalment {
    std::int64_t interest_minor = 0, principal_minor = 0;
    std::int64_t remaining_minor = 0;  // the principal that is owed after it
    std::int64_t amount_minor() const { return interest_minor + principal_minor; }
};

// Returns the terms with their instalment. Fails if they exceed a limit, or if an instalment would repay no principal.
base::Result<LoanTerms> annuity_terms(std::int64_t principal_minor, std::uint32_t rate_ppm, std::uint32_t months);
// The list ends early where an instalment would repay nothing or more than is owed, which annuity_terms() rules out.
std::vector<Instalment> loan_schedule(const LoanTerms& terms, std::uint32_t months);

}  // namespace indoubt::events
