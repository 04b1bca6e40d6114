// SPDX-License-Identifier: GPL-3.0-or-later
// A state holds only open payments, but a chart also needs the payments of the preceding minutes. Code that folds logs into a state
// therefore adds summary events, each covering one or more seconds. Only history that was read from disk has such events.
#pragma once
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

bool tells_flow(const events::Event& event);
// Summarises flow() of a view that has every payment from the second `since` on. Older buckets are wider, as in the chart of a day. `begun`
// is the number of payments that the state omits because they have ended. `refolded` is the same view after it has folded the
// state's payments once more. The summary leaves out what they add, because its reader will count them.
std::vector<events::Event> flow_summary(const View& view, std::int64_t since, std::uint64_t begun, const View* refolded = nullptr);

struct FlowSummary {
    FlowBucket bucket;
    std::uint64_t begun_before = 0;    // set only in the first event
    std::int64_t last_commit_hlc = 0;  // if it falls in this bucket
};
FlowSummary bucket_of(const events::Event& event);  // the event must satisfy tells_flow()

}  // namespace indoubt::view
