// SPDX-License-Identifier: GPL-3.0-or-later
// One operator action as a node's log records it: who did what, when and why. It concerns a payment, an account, a node or faults, or it is
// a manually submitted payment ("pay").
#pragma once
#include <cstdint>
#include <string>

#include "base/ids.h"
#include "base/money.h"
#include "base/text.h"
#include "events/note_facts.h"

namespace indoubt::view {

struct GivenOrder {
    base::NodeId node;      // the node that logged it
    std::uint64_t lsn = 0;  // its record
    std::int64_t hlc = 0;   // also orders the actions of different nodes
    Text action;            // "abort", "note", "restart node T", "add fault: cut A and T"
    std::string actor;
    Text reason;
    std::string ticket;
    base::Xid xid;                   // empty: no payment, or one that had not begun
    std::string payment;             // its display name: the reference, or else another name
    std::string account;             // the account that it changed or opened
    Text outcome;                    // the payment's later outcome, or what was set; empty: nothing to add
    std::int64_t look_again_ns = 0;  // the reminder that a remark sets; 0: unchanged, -1: cleared
    Text result = {};                // the result of the action itself (view/audit/order_result.h)
    std::string press = {};          // the key of its bulk action (view/audit/bulk_actions.h); empty for a single action
    base::Amount amount = {};        // of the payment, where it is known
    events::NoteFacts facts = {};
    friend bool operator==(const GivenOrder&, const GivenOrder&) = default;
};

}  // namespace indoubt::view
