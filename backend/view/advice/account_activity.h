// SPDX-License-Identifier: GPL-3.0-or-later
// The activity and the holds of one account, as the console's account page and `account show` list them. Pure; any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "view/fold/accounts/account_identity.h"
#include "view/fold/rows.h"

namespace indoubt::advice {

// A filter for the payments of the account. It also matches other accounts whose numbers end alike, which the functions below leave out.
std::string payments_filter(const view::AccountId& account);

struct ActivityRow {
    std::int64_t hlc = 0;  // of the posting, or else of the payment's last attempt
    base::Xid xid;
    view::TransactionPtr payment = nullptr;  // null: only the posting is known
    // The payment is from a list. Others lack their follow-ups, and may be known from one bank only, so their status is not reliable.
    bool listed = false;
    // The posting. Without one, it is what the payment would post here, and absent if that is nothing.
    std::optional<base::Amount> amount = {};
    std::optional<std::int64_t> balance_minor = {};  // after the posting; absent: nothing was posted
    bool reversal = false;                           // the posting undoes an earlier one of the same payment
    events::Party counterparty = {};
};

struct ActivitySources {
    base::Currency currency;
    std::span<const view::Posting> postings;                          // the newest ones, oldest first
    bool all_postings = false;                                        // there are no older ones
    std::span<const view::TransactionPtr> payments;                   // the newest ones, from a list of payments
    std::function<view::TransactionPtr(const base::Xid&)> find = {};  // for postings whose payments are not among those
};
// Every posting, and every payment of the same period that posted nothing here. Newest first.
std::vector<ActivityRow> account_activity(const view::AccountId& account, const ActivitySources& sources);

struct AccountHold {
    view::TransactionPtr payment;
    base::Amount amount;
    // A reservation was already deducted from the balance. Any other hold is still part of it, and lasts until its payment is decided.
    bool reservation = false;
    std::int64_t expires_at_ns = 0;  // 0: never
};
// `payments` are the open and the authorised ones. If one occurs twice, the first counts. Oldest first.
std::vector<AccountHold> account_holds(const view::AccountId& account, std::span<const view::TransactionPtr> payments);

// What an authorisation still reserves; 0 for any other payment. The row must be from a list or a story, which add its captures.
std::int64_t reserved_minor(const view::Transaction& row);

}  // namespace indoubt::advice
