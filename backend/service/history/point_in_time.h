// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster at any past time, from the nodes' logs: the state before a range of records, and those records. On a worker.
#pragma once
#include <atomic>
#include <cstdint>
#include <vector>

#include "base/text.h"
#include "service/history/keyframes.h"
#include "service/history/last_fold.h"

namespace indoubt::operators {

struct PastState {
    std::vector<events::Event> state;   // from StateCopy::restate()
    std::vector<events::Event> events;  // in the global order
    std::int64_t from_hlc = 0, until_hlc = 0;
    bool first = false, last = false;  // no older, or no newer, record is on disk
    Text missing;                      // describes what could not be read
};
// Returns at most `most` events, about half of them before `at_hlc`. Fails with CANCELLED soon after `gone` is set. `last` is the fold of
// the previous call, which this call continues if possible and then updates.
Result<PastState> moment_at(Host& host, const Keyframes& keyframes, std::int64_t at_hlc, std::size_t most, const std::atomic<bool>& gone,
                            LastFold* last = nullptr);

struct PastSpan {
    std::int64_t first_hlc = 0, last_hlc = 0, indexed_hlc = 0;
    std::vector<std::pair<std::int64_t, std::uint64_t>> activity;  // minute since 1970, records in it
    std::vector<events::Event> marks;
};
PastSpan span_of_history(Host& host, const Keyframes& keyframes);

}  // namespace indoubt::operators
