// SPDX-License-Identifier: GPL-3.0-or-later
// Who did what, when and why: one order of a person as a node's log keeps it. Of a payment, of an account, of a node or of faults; or a
// payment that a person made by hand ("pay").
#pragma once
#include <cstdint>
#include <string>

#include "base/ids.h"
#include "base/money.h"
#include "base/text.h"
#include "events/note_facts.h"

namespace indoubt::view {

struct GivenOrder {
    base::NodeId node;      // in whose log it stands
    std::uint64_t lsn = 0;  // as which record
    std::int64_t hlc = 0;   // when; orders of several nodes stand in this order
    Text action;            // "abort", "note", "restart node T", "add fault: cut A and T"
    std::string actor;
    Text reason;
    std::string ticket;
    base::Xid xid;                   // of which payment; empty: of none, or of one that had not begun
    std::string payment;             // what people call it: its reference, else another name
    std::string account;             // whose settings it changed, or which it opened
    Text outcome;                    // what has become of the payment since, or what was set; empty: the order says it all
    std::int64_t look_again_ns = 0;  // a remark: when somebody should look at the payment again; 0: it says nothing of that, -1: never
    Text result = {};                // what became of the order itself (view/audit/order_result.h); empty: an older service has not said
    std::string press = {};    // the same for all payments that one press was for (view/audit/bulk_actions.h); empty: it was for this alone
    base::Amount amount = {};  // of the payment, where it is known
    events::NoteFacts facts = {};
    friend bool operator==(const GivenOrder&, const GivenOrder&) = default;
};

}  // namespace indoubt::view
