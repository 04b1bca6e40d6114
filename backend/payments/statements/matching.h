// SPDX-License-Identifier: GPL-3.0-or-later
// Pairs the entries of a bank's statement with those of the ledger. Each entry is used once. The rules are in
// resources/docs/reference/statement-files.md.
#pragma once
#include <span>
#include <utility>
#include <vector>

#include "payments/statements/statement.h"

namespace indoubt::statements {

struct Matching {
    std::vector<bool> statement, ledger;                             // whether each entry has a counterpart with its amount
    std::vector<std::pair<std::size_t, std::size_t>> other_amounts;  // a statement entry and a ledger entry that share only an identifier
};

Matching match_entries(std::span<const Entry> statement, std::span<const Entry> ledger);

// A reference without the case, accents and spaces that banks change, cut to `bytes_max` bytes.
std::string comparable(std::string_view text, std::size_t bytes_max);

}  // namespace indoubt::statements
