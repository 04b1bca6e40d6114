// SPDX-License-Identifier: GPL-3.0-or-later
// All that a cluster tells a new watcher, read once. Any thread.
#pragma once
#include <functional>
#include <vector>

#include "client/api/operator_client.h"

namespace indoubt::client {

// Hands over the newest `tail` events that the cluster still has (0: all), in the order they come, until everything is delivered that was
// so when it was asked. From a part of that, payments look as if nobody had ended them. `take` runs on another thread, and no more once
// this returns.
base::Result<> read_state(OperatorClient& client, std::uint64_t tail, const std::function<void(events::Event&&)>& take);

// The cluster as it was at a time that lies within `moment`.
view::View view_at(const PointInTime& moment, std::int64_t at_hlc);

// Those wanted among the events of read_state().
std::vector<events::Event> recent_events(OperatorClient& client, std::uint64_t tail,
                                         const std::function<bool(const events::Event&)>& wanted);

}  // namespace indoubt::client
