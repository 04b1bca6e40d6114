// SPDX-License-Identifier: GPL-3.0-or-later
// The read model's `minute` table, and the scans from which a time range is summarised.
// A payment is notable if it is open, slow or forced, and otherwise ordinary. A minute holds the tally of the ordinary payments that began
// in it. A tally is never adjusted: a change drops it, and a later commit computes it from the rows again. Until then, readers do that.
#pragma once
#include <cstdint>
#include <set>

#include "storage/read_model/snapshot.h"
#include "view/summary/source.h"

namespace indoubt::read_model {

inline constexpr const char* minute_schema =
    "CREATE TABLE minute(minute INTEGER PRIMARY KEY, tally BLOB, checksum INTEGER);"
    "CREATE INDEX minute_stale ON minute(minute) WHERE tally IS NULL;";

// Adds the minute whose tally includes this state of a payment, if there is one.
void add_minute_of(const view::Transaction& payment, std::set<std::int64_t>& minutes);
// Runs inside the writer's transaction, after the rows of the batch are written. It drops the `changed` tallies, and computes a bounded
// number of others whose minute has passed. Returns true if it had to stop at that bound.
Result<bool> update_minutes(storage::Connection& connection, const std::set<std::int64_t>& changed, const Batch& batch);
// Fills an empty table with the minutes of all rows, without their tallies.
Result<> list_minutes(storage::Connection& connection);

// As in summary::Source. They skip the snapshot's excluded payments. Only the tallies and scan_requests() include requests.
Result<> scan_notable(Snapshot& snapshot, summary::Span begun, std::int64_t active_hlc, const summary::VisitPayment& visit);
Result<> scan_requests(Snapshot& snapshot, summary::Span begun, const summary::VisitPayment& visit);
Result<> scan_ordinary(Snapshot& snapshot, summary::Span begun, const summary::VisitPayment& visit);
Result<> scan_tallies(Snapshot& snapshot, summary::Span begun, const summary::VisitTally& visit);

}  // namespace indoubt::read_model
