// SPDX-License-Identifier: GPL-3.0-or-later
// Is the advisor right, and does it say all that can be known? For every reachable state of a small cluster, and every set of nodes that an
// operator may reach in it, with or without what was seen of the others before: what is known goes through the view and the bridge that
// the console uses, and the advice is held against everything that may still happen in any state that looks the same.
//
//   sound     nothing that may still happen contradicts a safe verdict; and once a fence that was named is carried out, nothing commits
//             An unreachable node shows any prefix of its log, and is never said to have no record if it has prepared.
//   complete  undetermined only where both outcomes may still come
//
// Nobody forces an outcome here. "May still happen" is within the budget of the exploration, which therefore has to be complete.
#pragma once
#include <array>
#include <map>

#include "engine/commit/advisor.h"
#include "verify/simulation/explore/cluster_model.h"

namespace indoubt::simulation::explore {

using Advisor = std::function<commit::Advice(const std::vector<commit::Reading>&, const commit::Quorum&)>;

struct AdvisorFlaw {
    bool unsound = false;            // else incomplete
    std::string evidence;            // "T out of reach; A prepared; B refused"
    std::string verdict, says;       // and what contradicts it
    std::vector<std::string> steps;  // a way to a state that looks so, and goes on against the advice; a shortest one unless `reduced`
    std::uint64_t classes = 1;       // with this verdict on this ground
};

struct AdvisorReport {
    bool computed = false;
    std::string why_not;             // else
    std::uint64_t states = 0;        // searched for it
    bool reduced = false;            // as watched_cluster.h tells; else each as it is
    std::vector<std::string> assumptions;  // what this search took for granted beyond the budget
    double seconds = 0;
    std::uint64_t evidence_classes = 0;
    std::array<std::uint64_t, commit::verdict_kinds> verdicts{};  // classes, by Verdict
    std::uint64_t unsound = 0, incomplete = 0;                    // classes
    std::vector<AdvisorFlaw> flaws;  // an example of each kind
    // What the advice was held against, to compare two searches: for each evidence what may come of it (futures.h), and the orders that a
    // COMMIT may follow.
    std::map<std::vector<std::uint64_t>, int> outcomes;
    std::vector<std::string> weak_orders;
};

// Enough for every protocol with two participants, one manager, a crash and a restart.
inline constexpr std::uint64_t advisor_states_default = 5'000'000;

struct Proving {
    bool memory = true;  // also what was seen of nodes before they were lost, which multiplies the classes
    bool exact = false;  // every state as it is
    // Cores are stepped so often at most for the reductions: as they are, and then patiently. Where neither is enough the search is exact.
    std::uint64_t steps_max = 200'000, patient_steps_max = 20'000'000;
    std::function<void(events::Event&)> distort = {};  // tests only: falsifies events before the view folds them
};

AdvisorReport check_advisor(const ClusterSetup& setup, const Bounds& bounds, const Proving& how = {}, const Advisor& advisor = commit::advise, const std::function<bool(const Progress&)>& progress = {});

}  // namespace indoubt::simulation::explore
