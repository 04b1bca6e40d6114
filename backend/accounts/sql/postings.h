// SPDX-License-Identifier: GPL-3.0-or-later
// The contract with the two stored procedures: how legs become calls, and how errors become votes.
#pragma once
#include <string>
#include <vector>

#include "events/message.h"

namespace indoubt::sql {

struct Posting {
    std::string account;
    bool credit = false;                 // selects indoubt_credit instead of indoubt_debit
    bool check = false;                  // Its changes are rolled back, so it moves no money even if the procedure ignores the kind.
    std::vector<std::string> arguments;  // account, currency, amount, kind, branch, reference
};
// Sorted by account, so that all branches take their locks in the same order. An account's debits precede its credits.
std::vector<Posting> postings_of(const std::string& branch, const events::Payment& payment);

struct Vote {
    events::Refusal refusal = events::Refusal::none;
    Text text = {};
    bool caused_by_data = false;  // a constraint or an invalid value
};
// Refuses an account name that would not reach the database unchanged.
Vote check_names(const events::Payment& payment);
// `state` is the SQLSTATE. `posting` is null if another statement has failed.
Vote vote_after_error(const std::string& state, const Text& message, const Posting* posting);

inline constexpr const char* lock_timeout_state = "55P03";

}  // namespace indoubt::sql
