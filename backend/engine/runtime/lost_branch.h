// SPDX-License-Identifier: GPL-3.0-or-later
// A branch whose own records are lost stands again, in doubt, as another branch's log tells of it. That this node had agreed to it nobody
// knows; not even that there are accounts as its legs name them. So it holds what is known here, and no more: an account is opened by a
// decision to commit, which rests on this node's YES, or by a person.
#pragma once
#include "engine/runtime/core.h"

namespace indoubt::runtime {

// What this branch was ready for; null: it is not in doubt, or nothing of its time is lost.
events::PaymentPtr lost_branch(const Core& core, const Xid& xid);

// Nobody commits such a branch by an order, nor opens an account, so that the two contradict each other.
base::Result<> can_book(const Core& core, const commit::Order& order, const Xid& xid);
base::Result<> can_open(const Core& core, const std::vector<events::AccountLine>& lines);

}  // namespace indoubt::runtime
