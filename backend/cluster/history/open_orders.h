// SPDX-License-Identifier: GPL-3.0-or-later
// Claims, notes and approval requests of open payments that precede a node's snapshot. No state machine needs them, so snapshots omit them.
// They must be replayed before the cluster accepts actions, or two operators could claim the same payment.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "cluster/node/life.h"

namespace indoubt::cluster {

// A record from a log, as the hub gets it. It is on disk already, so the view must not wait for a sync.
inline events::Event replayed(events::Event event) {
    event.durable = false;
    return event;
}

inline constexpr std::uint64_t orders_read_most = 1'000'000;

// A snapshot has the records of open payments without their times. The log has those: by payment, kind, and whether the coordinator wrote
// it.
using RecordTimes = std::map<std::tuple<base::Xid, events::RecordKind, bool>, std::int64_t>;

// Returns the actions in log order. It uses the index as far as that reaches and scans the remaining records, so it never waits for the
// index. If a damaged record keeps the index far behind, only the newest `most_read` records are scanned (about a second's work), or each
// start would read the whole log. `times` receives the times of the other records of these payments that were read.
std::vector<events::Event> open_orders(const RecoveredLog& life, const std::set<base::Xid>& open,
                                       std::uint64_t most_read = orders_read_most, RecordTimes* times = nullptr);

}  // namespace indoubt::cluster
