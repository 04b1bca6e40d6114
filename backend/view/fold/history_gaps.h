// SPDX-License-Identifier: GPL-3.0-or-later
// Periods in which it was not recorded whether a node was up or which faults were active. Such a period begins with an event that marks it,
// and ends with the node's next recorded start. Only history that was read from disk has such events.
#pragma once
#include <optional>

#include "base/text.h"
#include "events/event.h"

namespace indoubt::view {

bool begins_gap(const events::Event& event);
events::Event gap_from(base::NodeId node, std::int64_t hlc);

// A time in which the daemon did not run, so that no payment could be submitted or make progress.
struct DaemonOutage {
    std::int64_t from_hlc = 0, until_hlc = 0;
    bool clean = false;  // it was stopped; otherwise it was killed or crashed, and `from_hlc` is when it was last known to run
};
// The event is a note at `from_hlc`. Every event needs a node, which has no meaning here.
events::Event outage_event(base::NodeId node, const DaemonOutage& outage);
std::optional<DaemonOutage> daemon_outage(const events::Event& event);

// An event about a node that the node did not emit, so it has no incarnation and no sequence number.
events::Event synthetic_event(events::EventKind kind, base::NodeId node, std::int64_t hlc, Text text, events::NoteTopic topic = {},
                              std::uint64_t count = 0);

}  // namespace indoubt::view
