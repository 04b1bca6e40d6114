// SPDX-License-Identifier: GPL-3.0-or-later
// Nobody wrote down how a node stood: whether it was up, and which faults there were. Such a time begins with an event that says so, and
// ends with the node's next recorded start. Only a past that was read from disks has such events.
#pragma once
#include "base/text.h"
#include "events/event.h"

namespace indoubt::view {

bool begins_gap(const events::Event& event);
events::Event gap_from(base::NodeId node, std::int64_t hlc);

// An event about a node that the node did not emit, so it has no incarnation and no sequence number.
events::Event synthetic_event(events::EventKind kind, base::NodeId node, std::int64_t hlc, Text text, events::NoteTopic topic = {},
                              std::uint64_t count = 0);

}  // namespace indoubt::view
