// SPDX-License-Identifier: GPL-3.0-or-later
// Reads, once, the initial state that a cluster sends to a new watcher. Any thread.
#pragma once
#include <functional>
#include <vector>

#include "client/api/replies.h"
#include "view/fold/view.h"

namespace indoubt::client {

// Passes the newest `tail` events (0: all) to `take`, until the state at the time of the call is complete. Before that, finished payments
// may look open. `take` runs on another thread, and is not called after this returns.
base::Result<> read_state(OperatorClient& client, std::uint64_t tail, const std::function<void(events::Event&&)>& take);

// The cluster as it was at a time that lies within `moment`.
view::View view_at(const PointInTime& moment, std::int64_t at_hlc);

// Returns the events of read_state() that satisfy `wanted`.
std::vector<events::Event> recent_events(OperatorClient& client, std::uint64_t tail,
                                         const std::function<bool(const events::Event&)>& wanted);

}  // namespace indoubt::client
