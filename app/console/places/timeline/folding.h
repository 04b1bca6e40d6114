// SPDX-License-Identifier: GPL-3.0-or-later
// What the folded axis leaves out: retries of a message, and long waits.
#pragma once
#include <cstddef>
#include <vector>

#include "places/timeline/axis.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::console::timeline {

// A series is a message and its retries with the same result. It is drawn as one arrow with a count.
struct Retries {
    std::vector<int> count;    // per message: the length of the series that it starts; 0 for the other messages of a series
    std::vector<bool> hidden;  // per event: it belongs to a message that is not drawn
};
Retries findRetries(const view::TimelineModel& model);

inline constexpr std::size_t maxFolds = 3;

// The time ranges to fold, in ascending order and at most `maxFolds`. Timers, retries and lost inquiries do not interrupt a wait.
std::vector<Stretch> longWaits(const view::TimelineModel& model, const Retries& retries);

}  // namespace indoubt::console::timeline
