// SPDX-License-Identifier: GPL-3.0-or-later
// One exploration from options to findings: the search, the ways to its violations in words, and who is blocked where.
#pragma once
#include "base/result.h"
#include "verify/simulation/explore/advisor_check.h"
#include "verify/simulation/explore/blocking.h"
#include "verify/simulation/explore/reduced_model.h"
#include "verify/simulation/explore/walk.h"
#include "verify/simulation/saga.h"

namespace indoubt::simulation::explore {

struct ExploreOptions {
    ClusterSetup setup;
    Bounds bounds;
    bool exact = false;        // every state as it is, without the reductions of reduced_model.h
    // Likely ways are searched beside the complete search, over at most so many states. Where one of them breaks an invariant, the nearest
    // `near_states_max` states are searched for a shortest way; if it lies beyond them, the likely one is told.
    std::uint64_t likely_states_max = 200'000, near_states_max = 500'000;
    bool shortest = false;     // no likely ways: the search goes on to a shortest way, however long that takes
    bool symmetry = true;      // among those
    // Cores are stepped so often at most for what reductions need to know; where that is not enough the search is exact.
    std::uint64_t closure_steps_max = 40'000'000;
    WalkBounds walks = {.walks = 0, .judged = 100};  // after the search; 0: none
    bool partitions = false;   // asked for; see assumptions for what the model makes of it
    bool classify = true;      // also say who is blocked: takes several times as long as the search
    bool ways = false;         // also a shortest way to each kind of blocking: often takes longer than the search
    std::uint64_t advisor_states_max = 0;  // also prove the advisor, in a search of its own of at most so many states; 0: do not
    std::optional<SagaVariant> saga = {};  // Search this saga instead of a protocol. Only `setup.crashes` and `bounds` apply to it.
};

struct Violation {
    Text invariant;
    std::vector<Text> steps;         // a way to it, in words; none: it is known that there is one, and it was not found within the bounds
    std::vector<std::uint32_t> actions;
    std::string scenario;            // that `indoubtctl simulate` takes; empty: the way was not found
    bool shortest = false;           // no way to any violation is shorter; else that is not known
};
Violation violation_of(ClusterModel& model, const Text& invariant, const std::vector<std::uint32_t>& way);

struct Exploration {
    Report report;
    double seconds = 0;                    // in all: what single nodes can do, the search, who is blocked, walks
    std::uint64_t likely_states = 0;       // looked at along likely ways, if the violation is told by one of those; else 0
    bool reduced = false;
    std::vector<Text> reductions;          // what was taken together, or why nothing was, in words
    std::uint64_t states_unrenamed = 0;    // what `report.states` stand for without symmetry; 0: there is none
    std::vector<Violation> violations;
    std::vector<Text> assumptions;         // what this run took for granted, in words
    bool classified = false;               // only a complete search can be; blocked states are counted without symmetry
    std::uint64_t blocked_states = 0;      // with at least one blocked branch
    std::uint64_t beyond_states = 0;       // where nobody is, and somebody's decision takes a ballot above the largest that is begun
    std::vector<Blocking> blocking;
    Walks walks;
    AdvisorReport advisor;
};

// Errors: options that do not fit each other or the protocol. `progress` may cancel by returning false.
base::Result<Exploration> explore(const ExploreOptions& options, const Teller& progress = {});

}  // namespace indoubt::simulation::explore
