// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a loan. It is not stored, but follows from the loan's scheduled payments and from the balance of its account.
#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

enum class LoanState : std::uint8_t { quoted, scheduled, failed, active, overdue, stopped, repaid, unknown };
std::string_view word(LoanState state);

struct LoanFacts {
    events::PaymentPtr latest;               // the last payment that the schedule lists, or else the payout
    bool waits = false;                      // `latest` is still scheduled
    bool paid = false;                       // `latest` has committed
    bool schedule_known = true;              // false if a coordinator that may hold a later payment cannot be asked
    std::optional<AccountRow> account = {};  // empty if its balance is unknown
    Text reason = {};                        // why `latest` was cancelled or has failed
    // The numbers of the payments whose bookings do not stand although the schedule will not repeat them. The payout has the number 0.
    std::set<std::uint32_t> unpaid = {};
    std::set<std::uint32_t> written_off = {};  // those of them after which the loan was cancelled
    bool payout_pending = false;               // the payout was forced, and its case is not closed
    bool repayment_pending = false;            // the same for an instalment or a payoff

    void add_forced(const Transaction& forced);  // any payment of the loan
};

struct Loan {
    events::PaymentPtr payment;  // any of its payments, because each carries the terms
    LoanState state = LoanState::quoted;
    Text reason = {};
    bool has_open_case = false;                              // which makes its state unknown
    std::uint32_t next = 0;                                  // the number of the first unpaid instalment; 0: none is collected
    std::int64_t outstanding_minor = 0, overpaid_minor = 0;  // of the principal
    std::uint32_t overdue_instalments = 0;
    std::int64_t arrears_minor = 0;       // their sum, including interest
    std::set<std::uint32_t> unpaid = {};  // as in LoanFacts
    std::set<std::uint32_t> missed = {};  // those of them that are overdue

    const std::string& name() const { return payment->refs.reference; }
    const events::Recurrence& series() const { return *payment->recurrence; }
    Currency currency() const { return payment->amount.currency; }
    const events::Party& borrower() const { return series().number == 0 ? payment->creditor : payment->debtor; }
    const std::string& account() const { return (series().number == 0 ? payment->debtor : payment->creditor).account; }
    std::string next_due() const;       // empty if no instalment is collected
    std::string overdue_since() const;  // empty if it is not overdue
};

// `today` is the cluster's date, as YYYY-MM-DD. An instalment is overdue from the day after its date.
Loan loan_of(const LoanFacts& facts, const std::string& today);
// An instalment that is not paid, and that the schedule has given up or may give up because of a forced outcome.
bool is_missed_instalment(const Transaction& attempt);

// The loan with the oldest overdue instalment comes first. `missed` has all missed instalments, because the view may lack them.
std::vector<Loan> overdue_loans(const View& view, const std::vector<TransactionPtr>& missed, const std::string& today);

}  // namespace indoubt::view
