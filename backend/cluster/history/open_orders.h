// SPDX-License-Identifier: GPL-3.0-or-later
// What people said of payments that are still open, before a node's snapshot: claims, notes, and what a second person was asked for. No
// machine needs it, so no snapshot holds it. Whoever starts a cluster needs it before anybody acts: a claim that is replayed late is a
// payment that two people have.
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

// In the order of the log. Through the index as far as that goes, and from the records behind it: nobody waits for the index. Where a
// damaged record keeps it far behind, only the newest `most_read` are read, about a second's work: else each start would read the whole
// log. `times`: of the other records of these payments that it came by.
std::vector<events::Event> open_orders(const Life& life, const std::set<base::Xid>& open, std::uint64_t most_read = orders_read_most,
                                       RecordTimes* times = nullptr);

}  // namespace indoubt::cluster
