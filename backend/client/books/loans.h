// SPDX-License-Identifier: GPL-3.0-or-later
// Opens loans, and reads the facts about them from a cluster. view/queries/loans.h derives their state.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "client/api/replies.h"
#include "view/queries/loans.h"

namespace indoubt::books {

struct LoanBook {
    std::vector<view::Loan> loans;  // by name
    std::string today;
    client::Coverages coverage;  // of the schedule
    view::CompleteUntil complete_until;

    bool complete() const;
};

// A new loan, as the user typed it. An empty currency is that of the account, and an empty date is today.
struct LoanOrder {
    std::string name, account, amount, currency, rate, date;
    std::uint32_t months = 0;
};
// What an error calls each field.
struct LoanFields {
    Text amount = msg("amount"), currency = msg("currency"), rate = msg("annual rate"), date = msg("payout date");
};

// Returns the payout, which carries the terms. It changes nothing.
base::Result<events::PaymentPtr> plan_loan(client::OperatorClient& client, const LoanOrder& order, const std::string& actor,
                                           const LoanFields& fields = {});
// The name of the loan is the idempotency key, so a retry pays nothing again. An aborted payout is an error.
base::Result<client::SubmitReply> open_loan(client::OperatorClient& client, const events::Payment& payout);

base::Result<LoanBook> read_loans(client::OperatorClient& client);
// Fails if there is no such loan, or if its state is unknown.
base::Result<view::Loan> read_loan(client::OperatorClient& client, const std::string& name);
base::Result<std::uint32_t> count_paid_instalments(client::OperatorClient& client, const view::Loan& loan);
// "paid", "cancelled", "overdue" or "planned", for base::term().
std::string_view instalment_state(const view::Loan& loan, std::uint32_t number, std::uint32_t paid);
std::string rate_text(const view::Loan& loan);  // "4.25 %"

}  // namespace indoubt::books
