// SPDX-License-Identifier: GPL-3.0-or-later
// A state says what is open, and a chart asks what was paid in the minutes before it. Whoever folds logs into a state tells that with it:
// a second, or several, as one event. Only a past that was read from disks has such events.
#pragma once
#include <vector>

#include "view/fold/view.h"

namespace indoubt::view {

bool tells_flow(const events::Event& event);
// flow() of a view that has every payment from the second `since` on; the longer ago, the coarser, as charts of a day draw it. `begun`: so
// many payments the state itself does not tell, for they are over.
std::vector<events::Event> flow_summary(const View& view, std::int64_t since, std::uint64_t begun);

struct FlowSummary {
    FlowBucket bucket;
    std::uint64_t begun_before = 0;    // the first one has them all
    std::int64_t last_commit_hlc = 0;  // if it lies in this one
};
FlowSummary bucket_of(const events::Event& event);  // that tells_flow()

}  // namespace indoubt::view
