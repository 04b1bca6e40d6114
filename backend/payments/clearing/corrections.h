// SPDX-License-Identifier: GPL-3.0-or-later
// A dismissed payment is booked at only some of its banks, so their settlement accounts no longer agree. Its correction is an ordinary
// payment at each bank that contradicts the chosen result. That payment books the missing or reversed legs on the settlement accounts, and
// the bank's suspense account takes the place of all others. No customer's balance changes. Pure functions.
#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "payments/clearing/netting.h"
#include "view/fold/rows.h"

namespace indoubt::clearing {

struct Posting {
    NodeId bank;
    std::string account;
    events::Amount change;  // negative for a debit
};
using Postings = std::vector<Posting>;

// Appends what the bank's suspense accounts must book so that its postings sum to zero in each currency.
Postings with_suspense(Postings of_one_bank);

// A payment of the type events::adjustment_type or events::correction_type. Caps and maximum balances do not refuse it.
events::Payment repair_payment(std::string_view type, const std::string& reference, const Postings& postings);

struct Dismissal {
    view::TransactionPtr payment;
    std::map<NodeId, bool> booked;  // whether each bank's settlement accounts show the payment, after the corrections so far

    bool concerns(Currency currency) const;
    // What each bank has to book, so that all banks settle the payment as paid, or all as unpaid.
    std::map<NodeId, Postings> corrections(bool as_paid) const;
    events::Payment correction(const Postings& postings) const;  // without its key
    std::string key(NodeId bank) const;                          // of the first correction at that bank
};

// The dismissed payments that leave the banks' books inconsistent. `payments` must include all dismissed ones and all corrections.
std::vector<Dismissal> uncorrected_dismissals(const std::vector<view::TransactionPtr>& payments);

inline constexpr std::string_view correction_key_prefix = "correction/";

}  // namespace indoubt::clearing
