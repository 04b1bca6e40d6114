// SPDX-License-Identifier: GPL-3.0-or-later
// A branch whose records are lost is restored as in doubt from another branch's log. It is unknown whether this node voted YES, or even
// whether the accounts in its legs exist. So the branch places holds only on accounts that are known here. A missing account is opened only
// by a commit decision, which implies this node's YES vote, or by an operator.
#pragma once
#include "engine/runtime/core.h"

namespace indoubt::runtime {

// The payment that the branch has prepared. Null if the branch is not in doubt, or if no loss of records covers it.
events::PaymentPtr lost_branch(const Core& core, const Xid& xid);

// These reject an operator's commit of such a branch, or a new account, if the currencies of the leg and the account would conflict.
base::Result<> can_book(const Core& core, const commit::Order& order, const Xid& xid);
base::Result<> can_open(const Core& core, const std::vector<events::AccountLine>& lines);

Text awaits_controls_text(NodeId bank);  // why it refuses new payments

}  // namespace indoubt::runtime
