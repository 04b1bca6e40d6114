// SPDX-License-Identifier: GPL-3.0-or-later
// Damage at a cut: which forced branches did the opposite of the decision, whether that is made good, and what is still to be booked.
#pragma once
#include <string>

#include "base/text.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

// It books since then what was decided (events/compensation.h); by whom and why the payment's orders tell.
bool compensated(const Transaction& tx, const Branch& branch);
bool compensated(const Transaction& tx);  // there was damage, and it is so at every branch that had any
// An operator forced it, and it is neither compensated nor forgotten: its node still keeps it.
bool forced_open(const Transaction& tx, const Branch& branch);
// One of those contradicts the decision.
bool damage_open(const Transaction& tx, const Branch& branch);
// It was forced against the decision and still stands so, whether or not its node has heard the decision and written the damage down.
bool contradicts(const Transaction& tx, const Branch& branch);
// Open damage, including a contradiction of a durable decision that has not reached the branch, as when the coordinator is down.
bool damage_known(const Transaction& tx, const Branch& branch);
bool damage_known(const Transaction& tx);
events::Sums known_damage_sums(const Transaction& tx);
// The branch's legs are in the balances of its accounts: by the decision, by force, or by what made damage good.
bool posted(const Branch& branch);
// Of every branch that did the opposite of `stands`, what it would have to book so that its accounts say that.
std::vector<events::Leg> wrong_if(const Transaction& tx, Outcome stands);
// What damaged branches have to book so that every account says what was decided.
std::vector<events::Leg> owed(const Transaction& tx);
// The same for every branch that contradicts the decision and is not forgotten: what its accounts are wrong by, also before it is on record.
std::vector<events::Leg> missing_legs(const Transaction& tx);

// "120.00 EUR too much". `amount` is without a sign, written as its reader writes amounts.
inline Text off_by(const std::string& amount, bool has_too_much) {
    return has_too_much ? msg("%1 too much", amount) : msg("%1 too little", amount);
}

}  // namespace indoubt::view
