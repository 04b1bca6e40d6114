// SPDX-License-Identifier: GPL-3.0-or-later
// Why a branch says NO, in words for a person: they reach the customer's bank through the vote.
#pragma once
#include <string>

#include "engine/ledger/ledger.h"

namespace indoubt::ledger::wording {

// The tail a person reads out: the last two groups of an IBAN ("4711 08"), any other account whole.
std::string tail(const std::string& account);

Verdict unknown_account(const std::string& account);
Verdict bank_unclear(const std::string& number, const std::string& banks);
Verdict wrong_currency(const std::string& account, Currency kept, Currency asked);
Verdict over_limit(const std::string& account, std::int64_t limit_minor, std::int64_t asked_minor, Currency currency);
Verdict insufficient_funds(const std::string& account, std::int64_t available_minor, std::int64_t asked_minor, Currency currency);
Verdict account_closed(const std::string& account, bool closing);
Verdict loan_repaid(const std::string& account);  // final, like a closed account
Verdict loan_changing(const std::string& account);  // a retry may succeed
Verdict closing_abandoned(const std::string& account);
Verdict account_frozen(const std::string& account, bool only_out);
Verdict over_ceiling(const std::string& account, std::int64_t ceiling_minor, std::int64_t there_minor, std::int64_t asked_minor, Currency currency);
Verdict over_cap(const std::string& account, std::int64_t cap_minor, std::int64_t owed_minor, std::int64_t asked_minor, Currency currency);
Verdict over_day_limit(const std::string& account, std::int64_t limit_minor, std::int64_t spent_minor, std::int64_t asked_minor, Currency currency);
Verdict balance_overflow(const std::string& account);
// Of waiters that gave up: what they waited for.
Verdict no_lock(std::int64_t ms);
Verdict not_its_turn(const std::string& account, std::int64_t ms);
Verdict money_on_hold(const std::string& account, std::int64_t available_minor, std::int64_t asked_minor, std::int64_t held_minor, Currency currency, std::int64_t ms);
Verdict too_many_waiters(const std::string& account, std::size_t waiters);

}  // namespace indoubt::ledger::wording
