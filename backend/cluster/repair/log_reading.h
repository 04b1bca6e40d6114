// SPDX-License-Identifier: GPL-3.0-or-later
// What the repairs need to read another node's log.
#pragma once
#include <cstdint>

#include "cluster/node/member.h"

namespace indoubt::cluster {

// Returns the first record that is not before `hlc`. A log is ordered by time.
std::uint64_t first_record_from(Member& node, std::int64_t hlc);
// Waits briefly until the log is synced, because a lazy record may be the proof of a payment.
bool await_synced(const storage::SqliteLog& log);

}  // namespace indoubt::cluster
