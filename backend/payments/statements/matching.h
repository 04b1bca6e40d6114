// SPDX-License-Identifier: GPL-3.0-or-later
// Pairs the entries of a bank's statement with those of the ledger. Each entry is used once. The rules are in
// resources/docs/reference/statement-files.md.
#pragma once
#include <functional>
#include <span>
#include <utility>
#include <vector>

#include "payments/statements/statement.h"

namespace indoubt::statements {

// A match that rests on the amount and day alone, or whose counterparty cannot be confirmed.
struct ProbableMatch {
    std::size_t statement;
    std::vector<std::size_t> ledger;  // several for a batch
    bool other_account = false;       // The bank has paid an account that cannot be tied to that of the posting.
};

struct Matching {
    std::vector<bool> statement, ledger;                             // whether each entry has a counterpart with its amount
    std::vector<std::pair<std::size_t, std::size_t>> other_amounts;  // a statement entry and a ledger entry that share only an identifier
    std::vector<ProbableMatch> probable;
};

struct MatchOptions {
    bool mirror = false;  // the ledger's account stands for money held elsewhere
    // Set when stored differences are matched. Their texts are shortened, so two that a reconciliation has already told apart stay apart.
    // The amount and day alone do not match them either, because no operator would see that match.
    std::function<bool(std::size_t statement, std::size_t ledger)> were_compared = {};
};

Matching match_entries(std::span<const Entry> statement, std::span<const Entry> ledger, const MatchOptions& options);

}  // namespace indoubt::statements
