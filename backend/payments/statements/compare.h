// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the unmatched entries of a statement into differences. Their ids depend only on their content, so a second run finds the same.
#pragma once
#include <span>

#include "payments/statements/matching.h"

namespace indoubt::statements {

inline constexpr std::size_t stored_text_bytes_max = 490;  // of all texts of a difference, so that differences_max fit into one request

struct Comparison {
    Findings findings;
    std::size_t matched = 0;  // entries of the statement, including the probable ones
    std::vector<ProbableMatch> probable = {};
};

// Both cover the same days, with the signs of the ledger. `stored` has the account's differences, open and closed.
Comparison compare(const Statement& statement, const LedgerStatement& ledger, std::span<const DifferenceRow> stored);

// Converts a bank's statement to the signs of the account that mirrors it.
void invert(Statement& statement);

std::string difference_id(const events::Reconciliation& of, const Difference& difference);

}  // namespace indoubt::statements
