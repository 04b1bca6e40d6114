// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the facts about loans from a cluster. view/queries/loans.h derives their state.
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
};

base::Result<LoanBook> read_loans(client::OperatorClient& client);
// Fails if there is no such loan, or if its state is unknown.
base::Result<view::Loan> read_loan(client::OperatorClient& client, const std::string& name);
base::Result<std::uint32_t> count_paid_instalments(client::OperatorClient& client, const view::Loan& loan);
// "paid", "cancelled", "overdue" or "planned", for base::term().
std::string_view instalment_state(const view::Loan& loan, std::uint32_t number, std::uint32_t paid);
std::string rate_text(const view::Loan& loan);  // "4.25 %"

}  // namespace indoubt::books
