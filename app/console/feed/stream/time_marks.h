// SPDX-License-Identifier: GPL-3.0-or-later
// The labelled marks on the time bar: crashes, restarts and faults.
#pragma once
#include <optional>
#include <vector>

#include "feed/stream/feed.h"

namespace indoubt::console::feed {

// Returns nothing if the event gets no mark. `down` tracks the nodes seen to go down, in the order of the calls, so that a restart is
// marked but a node's first start is not.
std::optional<TimeBarMark> markOf(const events::Event& event, std::vector<base::NodeId>& down);

}  // namespace indoubt::console::feed
