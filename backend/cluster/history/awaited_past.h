// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that were over before a start, and of which people have something left to do (view/fold/awaited.h): whoever has claimed one has
// it until its customer knows, and a customer who was informed before its end that it is not settled waits for word. No machine needs them,
// so no snapshot holds them. The index of people's orders names them: no log is searched.
#pragma once
#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/history/recent_history.h"
#include "storage/history/order_index.h"

namespace indoubt::cluster {

// Where the index has the last orders of each log (OrderIndex::last_said); a log that it could not tell of is not there.
using SaidPlaces = std::map<base::NodeId, std::vector<storage::OrderPlace>>;
SaidPlaces said_places(const Members& members, storage::OrderIndex& index);

struct AwaitedPast {
    Xids xids;
    std::map<base::NodeId, std::vector<events::Event>> before;  // what each log has of them up to its snapshot, in its order
    bool all = true;  // false: a log was not there, or has more orders than could be read in that time
};

// The payments that somebody has claimed, has handed over, has spoken of with the customer or wants to look at again, as far as these
// orders tell. The value is when the customer was last informed, or 0. The orders come from all logs, in any order.
std::map<base::Xid, std::int64_t> awaited_by(std::vector<events::Event> orders);

// However old the orders are; but for those that are still `open`. Of the nodes that have begun and do not run yet. It costs as much as
// there is to do, and as people have settled since the last start. `most`: so long a start waits for an index that is behind.
AwaitedPast awaited_past(const Members& members, const std::string& orders_file, const std::set<base::Xid>& open,
                         std::chrono::milliseconds most);

// Claims that were not found at startup, read once the index has all operator actions; payments that wait in `delivered` are left out. The
// balances already include these payments, and folding their records would book them again. So the branches come first, without accounts,
// followed by the records of the coordinator and the operators, with the whole payment. If `delivered` knows a payment but lacks the
// records of a node that was down, its branches are already there.
struct LateClaims {
    std::vector<events::Event> branches, others;
    bool all = true;  // false: a log cannot be read now, or has not all records of some yet
};
LateClaims late_claims(const Members& members, const SaidPlaces& said, const view::View& delivered);

}  // namespace indoubt::cluster
