// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the unmatched entries of a statement into differences. Their ids depend only on their content, so a second run finds the same.
#pragma once
#include <span>

#include "payments/statements/statement.h"

namespace indoubt::statements {

struct Comparison {
    Findings findings;
    std::size_t matched = 0;  // entries of the statement
};

// Both cover the same days, with the signs of the ledger. `open` has the account's open differences.
Comparison compare(const Statement& statement, const LedgerStatement& ledger, std::span<const DifferenceRow> open);

// Converts a bank's statement to the signs of the account that mirrors it.
void invert(Statement& statement);

std::string difference_id(const events::Reconciliation& of, const Difference& difference);

}  // namespace indoubt::statements
