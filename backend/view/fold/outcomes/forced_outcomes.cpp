// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/forced_outcomes.h"

#include <algorithm>

#include "base/text.h"
#include "view/fold/accounts/external.h"
#include "view/fold/node_names.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::view {

namespace {

Text named(const std::vector<NodeId>& nodes) { return base::join_and(names_of(nodes)); }

Text unforced(const Transaction& tx, BranchPhase phase) {
    return named(branches_where(tx, [&](const Branch& branch) {
        return branch.heuristic == Heuristic::none && branch.enrolled && branch.updater && branch.phase == phase;
    }));
}

}  // namespace

std::vector<ForcedOutcome> forced_outcomes(const Transaction& tx) {
    std::vector<ForcedOutcome> outcomes;
    for (const auto& [heuristic, outcome] : {std::pair{Heuristic::commit, Outcome::commit}, {Heuristic::rollback, Outcome::abort}}) {
        auto at = branches_where(tx, [wanted = heuristic](const Branch& branch) { return branch.heuristic == wanted; });
        if (!at.empty()) outcomes.push_back({outcome, std::move(at)});
    }
    return outcomes;
}

std::int64_t forced_since(const Transaction& tx) {
    std::int64_t since = 0;
    for (const Branch& branch : tx.branches)
        if (forced_open(tx, branch) && (since == 0 || branch.decided_hlc < since)) since = branch.decided_hlc;
    return since;
}

static Text outcomes_text(const std::vector<ForcedOutcome>& outcomes) {
    const Text first = named(outcomes.front().at);
    if (outcomes.size() > 1) return msg("COMMIT was forced at %1, and ROLLBACK at %2", first, named(outcomes.back().at));
    return outcomes.front().outcome == Outcome::commit ? msg("COMMIT was forced at %1", first) : msg("ROLLBACK was forced at %1", first);
}

// Lists each branch, because some may have been forced and others ended outside Indoubt.
static Text endings_text(const Transaction& tx) {
    std::vector<Text> endings;
    for (const Branch& branch : tx.branches) {
        if (branch.ended_externally)
            endings.push_back(msg("%1 %2", branch.node.name(), ended_externally_text(branch.heuristic)));
        else if (branch.heuristic != Heuristic::none)
            endings.push_back(outcomes_text({{branch.heuristic == Heuristic::commit ? Outcome::commit : Outcome::abort, {branch.node}}}));
    }
    return base::join(endings);
}

Text forced_text(const Transaction& tx) {
    const std::vector<ForcedOutcome> outcomes = forced_outcomes(tx);
    if (outcomes.empty()) return {};
    const Text forced = std::ranges::any_of(tx.branches, &Branch::ended_externally) ? endings_text(tx) : outcomes_text(outcomes);
    const Text committed = unforced(tx, BranchPhase::committed), undone = unforced(tx, BranchPhase::aborted);
    if (!committed.empty() && !undone.empty()) return msg("%1; %2 committed, and %3 rolled back", forced, committed, undone);
    if (!committed.empty()) return msg("%1; %2 committed", forced, committed);
    return undone.empty() ? forced : msg("%1; %2 rolled back", forced, undone);
}

}  // namespace indoubt::view
