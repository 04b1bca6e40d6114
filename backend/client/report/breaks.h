// SPDX-License-Identifier: GPL-3.0-or-later
// Nodes that were away and links that were cut. What befell the nodes has its times, so no look into the logs is needed, and each has its
// true begin and end. Pure; any thread.
#pragma once
#include "client/report/past_cause.h"

namespace indoubt::report {

// Out of all that the history has (client::HistorySpan::marks), as they began. `nodes`: who they are, and nothing of what befell them.
std::vector<PastCause> breaks_of(const std::vector<events::Event>& marks, view::View nodes);

// Whether the payment had to wait for it. Of two branches neither has anything to tell the other: a link between them keeps nobody waiting.
bool waited_for(const view::Transaction& payment, const PastCause& broken, std::int64_t now_hlc);

}  // namespace indoubt::report
