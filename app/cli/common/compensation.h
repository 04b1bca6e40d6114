// SPDX-License-Identifier: GPL-3.0-or-later
// Damage in numbers: which accounts are wrong by how much, and what would be booked to make it good.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "cli/common/context.h"

namespace indoubt::cli {

struct Owed {
    events::Leg leg;                     // what is to be booked
    std::optional<view::AccountRow> account;  // as it is now; nothing: not known
};
std::vector<Owed> owed_of(client::OperatorClient& client, const view::Transaction& tx);
void print_owed_table(const std::vector<Owed>& owed);
Json to_json(const std::vector<Owed>& owed);
void print_owed(client::OperatorClient& client, const view::Transaction& tx);  // nothing where nothing is owed
// Explains how to repair the damage in external accounts. Returns whether other damage is left, which can be compensated.
bool print_corrections(const events::ClusterShape* shape, const view::Transaction& tx);
bool print_corrections(client::OperatorClient& client, const view::Transaction& tx);
std::string damage_word(const view::Transaction& tx);  // " DAMAGE", " damage compensated"; empty: none

inline const std::string overdraft_hint =
    "If an account has already spent that money, first pay money in or grant it an overdraft (in the built-in ledger: indoubtctl account set ACCOUNT --overdraft AMOUNT).";

}  // namespace indoubt::cli
