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
    std::vector<events::Event> state;   // as Folded::restate() tells it
    std::vector<events::Event> events;  // in the one order
    std::int64_t from_hlc = 0, until_hlc = 0;
    bool first = false, last = false;  // nothing older, nothing newer is on disk
    Text missing;                      // in words
};
// At most `most` events, about half of them before `at_hlc`. Gives up soon once `gone` is set: CANCELLED. `last`: of the moment that was
// asked for before; this one goes on from there where it can, and leaves its own.
Result<PastState> moment_at(Host& host, const Keyframes& keyframes, std::int64_t at_hlc, std::size_t most, const std::atomic<bool>& gone,
                            LastFold* last = nullptr);

struct PastSpan {
    std::int64_t first_hlc = 0, last_hlc = 0, indexed_hlc = 0;
    std::vector<std::pair<std::int64_t, std::uint64_t>> activity;  // minute since 1970, records in it
    std::vector<events::Event> marks;
};
PastSpan span_of_history(Host& host, const Keyframes& keyframes);

}  // namespace indoubt::operators
