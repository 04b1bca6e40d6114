// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the facts about loans from a cluster. view/queries/loans.h derives their state.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "client/api/operator_client.h"
#include "view/queries/loans.h"

namespace indoubt::cli {

struct LoanBook {
    std::vector<view::Loan> loans;  // by name
    std::string today;
    std::string missing;  // names the nodes that could not be asked
    view::CompleteUntil complete_until;
};

base::Result<LoanBook> read_loans(client::OperatorClient& client);
// Fails if there is no such loan, or if its state is unknown.
base::Result<view::Loan> read_loan(client::OperatorClient& client, const std::string& name);
base::Result<std::uint32_t> count_paid_instalments(client::OperatorClient& client, const view::Loan& loan);

}  // namespace indoubt::cli
