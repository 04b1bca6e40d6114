// SPDX-License-Identifier: GPL-3.0-or-later
// One seed: a whole life of a small cluster, decided by one number. At least 20 payments on contended accounts, at least 5
// faults, sometimes an operator; then everything heals and every transaction must end. All checkers look at the trace.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "verify/checks/check.h"
#include "verify/simulation/coverage.h"
#include "verify/simulation/world.h"

namespace indoubt::simulation {

struct SeedOptions {
    std::string protocol = "2pc-pa";
    bool faults = true;                               // false: the same payments in a healthy cluster
    int lost_disks = 0;                               // nodes that come back with an older disk or an empty one; 2: one is the coordinator.
                                                      // No protocol promises anything then; this cluster does
    bool external_accounts = false;                   // every second participant has them
    bool check_determinism = false;                   // runs the seed twice
    bool keep_trace = false;                          // else only a failing seed keeps it
    std::function<bool(bool shown)> distort_label;    // tests only: a liar that the blocked checker must catch
    bool clerks_ignore_numbers = false;               // tests only: they continue payments under keys of their own, which a checker must catch
    std::function<void(World&)> plan_more;            // tests only: schedules further inputs before the faults begin
    std::function<void(World&)> at_end;               // looks at the cluster after its last event
};

struct SeedReport {
    std::uint64_t seed = 0;
    std::string protocol;
    bool external_accounts = false;
    std::vector<checks::CheckResult> checks;
    Coverage coverage;
    std::uint64_t trace_hash = 0, events = 0, payments = 0, faults = 0, committed = 0, aborted = 0;
    std::int64_t troubled_ns = 0;                     // virtual time until all was healed; the quiet after that costs nothing and is no measure
    std::string problem;                              // the cluster could not even recover
    std::vector<events::Event> trace;

    bool good() const;
    // What broke, and the exact command that replays it; empty for a good seed.
    std::string failure() const;
};

SeedReport run_seed(std::uint64_t seed, const SeedOptions& options = {});
std::uint64_t trace_hash(const std::vector<events::Event>& trace);

}  // namespace indoubt::simulation
