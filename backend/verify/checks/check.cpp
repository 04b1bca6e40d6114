// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/checks/check.h"

#include <algorithm>
#include <array>

#include "verify/checks/checkers.h"

namespace indoubt::checks {

namespace {

struct Checker {
    int number;  // in the list of DESIGN.md
    std::string_view name;
    Check* run;
};

constexpr std::array checkers = {
    Checker{1, "TCConsistent", check_consistency},
    Checker{2, "Stability", check_stability},
    Checker{3, "Commit validity", check_commit_validity},
    Checker{4, "Abort validity", check_abort_validity},
    Checker{5, "Non-triviality", check_non_triviality},
    Checker{6, "Log before send", check_log_before_send},
    Checker{7, "No unilateral exit", check_no_unilateral_exit},
    Checker{8, "PA forgetting", check_forgetting},
    Checker{8, "PC forgetting", check_abort_forgetting},
    Checker{9, "Locks", check_locks},
    Checker{10, "Exactly once", check_exactly_once},
    Checker{11, "Conservation", check_conservation},
    Checker{12, "Skeen", check_skeen},
    Checker{13, "Quorum 3PC", check_quorum_three_phase},
    Checker{14, "Paxos", check_paxos},
    Checker{15, "Raft", check_raft},
    Checker{16, "Blocked label", check_blocked_label},
    Checker{17, "Heuristic accounting", check_heuristics},
    Checker{18, "Liveness", check_liveness},
    Checker{19, "Determinism", check_determinism},
    Checker{20, "Parked payments", check_scheduled},
    Checker{21, "Account bounds", check_bounds},
    Checker{22, "Positions", check_positions},
    Checker{23, "Windows", check_windows},
    Checker{24, "Money at the agent", check_agent},
    Checker{25, "Follow-ups", check_follow_ups},
};
static_assert(checkers.back().number == invariants);

}  // namespace

std::vector<CheckResult> check_all(const std::vector<Event>& events, const CheckContext& context) {
    const Trace trace(events, context.parts ? Trace::Holds::parts : Trace::Holds::everything);
    std::vector<CheckResult> results;
    for (const Checker& checker : checkers) {
        Finding finding(trace, checker.name);
        checker.run(trace, context, finding);
        results.push_back(finding.take());
    }
    return results;
}

std::vector<std::string_view> check_names() {
    std::vector<std::string_view> names;
    for (const Checker& checker : checkers) names.push_back(checker.name);
    return names;
}

int check_number(std::string_view name) {
    const auto* found = std::find_if(checkers.begin(), checkers.end(), [&](const Checker& checker) { return checker.name == name; });
    return found == checkers.end() ? 0 : found->number;
}

}  // namespace indoubt::checks
