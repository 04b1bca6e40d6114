// SPDX-License-Identifier: GPL-3.0-or-later
// The outages of the whole history: unavailable nodes, cut links, and times in which the daemon did not run. Pure; any thread.
#pragma once
#include <vector>

#include "view/fold/history_gaps.h"
#include "view/fold/view.h"
#include "view/summary/past_cause.h"

namespace indoubt::summary {

// The node changes, faults and outages of the daemon among the node events of the journal.
std::vector<events::Event> marks_in(std::vector<events::Event> node_events);

struct Cluster {
    // `node_events`: all that the journal has, oldest first.
    Cluster(const events::ClusterShape& shape, std::vector<events::Event> node_events);

    view::View nodes;                  // only their names and roles
    std::vector<events::Event> marks;  // marks_in()
    std::vector<PastCause> breaks;     // ordered by start time
};

Text outage_text(const view::DaemonOutage& outage);

// Whether the outage delayed the payment. A cut link between two participants delays nothing, because only the deciding node sends to them.
bool waited_for(const view::Transaction& payment, const PastCause& broken, std::int64_t now_hlc);

}  // namespace indoubt::summary
