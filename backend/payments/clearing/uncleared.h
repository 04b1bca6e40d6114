// SPDX-License-Identifier: GPL-3.0-or-later
// Versions up to 0.6.0 paid some interbank payments without clearing legs although a settlement agent was named, so these are in no
// position. An operator answers for all of them in one currency. The answer is a single payment, so it is durable and atomic, and the
// coordinator accepts only one under its key. Pure functions.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "payments/clearing/corrections.h"

namespace indoubt::clearing {

// What one payment lacks in one currency.
struct UnclearedPayment {
    base::Xid xid;
    std::string key, reference;
    Currency currency;
    Positions positions;
    std::int64_t begun_hlc = 0, changed_hlc = 0;
    bool may_change = false;  // It is not known yet whether it is paid.
};

// Empty if the payment is cleared, stays within one bank, or has ended without being paid.
std::vector<UnclearedPayment> uncleared_parts(const view::Transaction& tx);

// The uncleared payments in one currency for which no operator has answered.
struct Backlog {
    Currency currency;
    std::vector<UnclearedPayment> paid = {};  // oldest first
    std::vector<base::Xid> unresolved = {};   // An answer must wait for their results.
    Positions positions = {};                 // of `paid`
    std::int64_t total_minor = 0;             // what `paid` has moved between banks, before netting

    // The missing clearing legs, each against its bank's suspense account. Empty if the positions net to zero.
    Postings booking() const;
    // A debit and a credit that cancel out. An answer that changes no balance needs them, because a read-only commit is not durable.
    Postings memo(NodeId agent) const;
    events::Payment answer(const Postings& postings, bool settled_elsewhere) const;  // without its key
    std::string key() const;                                                         // of the first answer
};

// One backlog for each currency that has a paid payment without an answer. `corrections` must include all answers.
base::Result<std::vector<Backlog>> backlogs(std::vector<UnclearedPayment> uncleared, const std::vector<view::TransactionPtr>& corrections);

inline constexpr std::string_view uncleared_key_prefix = "correction/uncleared/";

}  // namespace indoubt::clearing
