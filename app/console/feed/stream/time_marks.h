// SPDX-License-Identifier: GPL-3.0-or-later
// What the time bar marks: crashes, returns and faults, in words.
#pragma once
#include <optional>
#include <vector>

#include "feed/stream/feed.h"

namespace indoubt::console::feed {

// Nothing: the event is none. `down`: nodes that were seen to go down, in the order in which events are asked for; the first start of a
// node is not worth a mark, its return is.
std::optional<TimeBarMark> markOf(const events::Event& event, std::vector<base::NodeId>& down);

}  // namespace indoubt::console::feed
