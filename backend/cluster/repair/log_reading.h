// SPDX-License-Identifier: GPL-3.0-or-later
// What the repairs need to read another node's log.
#pragma once
#include <cstdint>
#include <functional>
#include <map>

#include "cluster/config/found_log.h"
#include "cluster/node/members.h"

namespace indoubt::cluster {

// Branches that were asked at the same time may have prepared up to this far apart.
inline constexpr std::int64_t prepared_apart_ns = 60'000'000'000;

using ReadableLogs = std::map<base::NodeId, LogRecords>;
// The logs of the nodes that run or are being opened. Call it on the thread that starts nodes.
ReadableLogs readable_logs(const Members& members);

// Returns the first record that is not before `hlc`. A log is ordered by time.
std::uint64_t first_record_from(const LogRecords& log, std::int64_t hlc);
std::uint64_t first_record_from(Member& node, std::int64_t hlc);
// Passes the records from `first_lsn` on to `take`, until that returns false or a record cannot be read.
void read_from(const LogRecords& log, std::uint64_t first_lsn, const std::function<bool(const events::Event&)>& take);
// Waits briefly until the log is synced, because a lazy record may be the proof of a payment.
bool await_synced(const storage::SqliteLog& log);

}  // namespace indoubt::cluster
