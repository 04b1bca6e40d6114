// SPDX-License-Identifier: GPL-3.0-or-later
// What the node logs of an earlier version say about XA transactions. That version had one node for each server and one, INDOUBT, for
// itself. A server's log has PREPARED when branches were found there, and DECISION or HEURISTIC when they had ended. The log of INDOUBT has
// the decisions. Pure functions; any thread.
#pragma once
#include <map>
#include <string_view>
#include <vector>

#include "base/ids.h"
#include "events/event.h"
#include "xa/recovery/transaction.h"

namespace indoubt::recovery {

// The current daemon puts this prefix on the idempotency keys of events that it copies from the decision record.
inline constexpr std::string_view copied_mark = "xa-record:";

// Whether the event concerns a transaction and did not come from the decision record.
bool is_original(const events::Event& event);

struct EarlierTransaction {
    Transaction transaction;  // without branches if the logs of its servers are missing
    std::vector<Entry> history;
};

// `logged` is ordered by time. Transactions that the current daemon has copied from the decision record are omitted.
std::map<base::Xid, EarlierTransaction> earlier_transactions(const events::ClusterShape& shape, const std::vector<events::Event>& logged);

}  // namespace indoubt::recovery
