// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/forced_outcomes.h"

#include <algorithm>

#include "base/text.h"
#include "view/fold/damage.h"

namespace indoubt::view {

namespace {

std::string named(const std::vector<NodeId>& nodes) {
    std::string names;
    for (std::size_t i = 0; i < nodes.size(); ++i) names += (i == 0 ? "" : i + 1 == nodes.size() ? " and " : ", ") + nodes[i].name();
    return names;
}

std::vector<NodeId> unforced(const Transaction& tx, BranchPhase phase) {
    std::vector<NodeId> nodes;
    for (const Branch& branch : tx.branches)
        if (branch.heuristic == Heuristic::none && branch.enrolled && branch.updater && branch.phase == phase) nodes.push_back(branch.node);
    return nodes;
}

}  // namespace

std::vector<ForcedOutcome> forced_outcomes(const Transaction& tx) {
    std::vector<ForcedOutcome> outcomes;
    for (const auto& [heuristic, outcome] : {std::pair{Heuristic::commit, Outcome::commit}, {Heuristic::rollback, Outcome::abort}}) {
        ForcedOutcome forced_outcome{outcome, {}};
        for (const Branch& branch : tx.branches)
            if (branch.heuristic == heuristic) forced_outcome.at.push_back(branch.node);
        if (!forced_outcome.at.empty()) outcomes.push_back(std::move(forced_outcome));
    }
    return outcomes;
}

std::int64_t forced_since(const Transaction& tx) {
    std::int64_t since = 0;
    for (const Branch& branch : tx.branches)
        if (forced_open(tx, branch) && (since == 0 || branch.decided_hlc < since)) since = branch.decided_hlc;
    return since;
}

static std::string outcomes_text(const std::vector<ForcedOutcome>& outcomes) {
    const std::string first = named(outcomes.front().at);
    if (outcomes.size() > 1) return "COMMIT was forced at " + first + ", and ROLLBACK at " + named(outcomes.back().at);
    return outcomes.front().outcome == Outcome::commit ? "COMMIT was forced at " + first : "ROLLBACK was forced at " + first;
}

Text forced_text(const Transaction& tx) {
    const std::vector<ForcedOutcome> outcomes = forced_outcomes(tx);
    if (outcomes.empty()) return {};
    const std::string forced = outcomes_text(outcomes), committed = named(unforced(tx, BranchPhase::committed)),
                      undone = named(unforced(tx, BranchPhase::aborted));
    if (!committed.empty() && !undone.empty()) return forced + "; " + committed + " committed, and " + undone + " rolled back";
    if (!committed.empty()) return forced + "; " + committed + " committed";
    return undone.empty() ? forced : forced + "; " + undone + " rolled back";
}

}  // namespace indoubt::view
