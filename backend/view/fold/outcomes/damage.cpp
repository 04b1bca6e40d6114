// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/damage.h"

#include <algorithm>

#include "events/compensation.h"

namespace indoubt::view {

bool compensated(const Transaction& tx, const Branch& branch) {
    return branch.damage && tx.decision != Outcome::none && branch.phase == (tx.decision == Outcome::commit ? BranchPhase::committed : BranchPhase::aborted);
}

bool compensated(const Transaction& tx) {
    return tx.damage && std::all_of(tx.branches.begin(), tx.branches.end(), [&](const Branch& branch) { return !branch.damage || compensated(tx, branch); });
}

bool forced_open(const Transaction& tx, const Branch& branch) { return branch.heuristic != Heuristic::none && branch.phase != BranchPhase::forgotten && !compensated(tx, branch); }

bool damage_open(const Transaction& tx, const Branch& branch) { return branch.damage && forced_open(tx, branch); }

bool posted(const Branch& branch) { return branch.phase == BranchPhase::forgotten ? branch.heuristic == Heuristic::commit : branch.phase == BranchPhase::committed; }

bool contradicts(const Transaction& tx, const Branch& branch) {
    return branch.heuristic != Heuristic::none && tx.decision != Outcome::none && posted(branch) != (tx.decision == Outcome::commit);
}

bool damage_known(const Transaction& tx, const Branch& branch) {
    const bool contrary = (tx.decision == Outcome::commit && branch.heuristic == Heuristic::rollback) ||
                          (tx.decision == Outcome::abort && branch.heuristic == Heuristic::commit);
    return forced_open(tx, branch) && (branch.damage || (tx.decision_durable && contrary));
}

bool damage_known(const Transaction& tx) {
    return std::ranges::any_of(tx.branches, [&](const Branch& branch) { return damage_known(tx, branch); });
}

events::Sums known_damage_sums(const Transaction& tx) {
    events::Stake stake;
    for (const Branch& branch : tx.branches)
        if (tx.payment && (branch.damage || damage_known(tx, branch))) stake.add_branch(*tx.payment, branch.node);
    return stake.sums();
}

namespace {

template <class Which>
std::vector<events::Leg> legs_of(const Transaction& tx, Outcome stands, Which&& which) {
    std::vector<events::Leg> legs;
    if (!tx.payment || stands == Outcome::none) return legs;
    for (const Branch& branch : tx.branches) {
        if (!which(branch)) continue;
        const auto own = events::compensation_of(*tx.payment, branch.node, stands).legs;
        legs.insert(legs.end(), own.begin(), own.end());
    }
    return legs;
}

}  // namespace

std::vector<events::Leg> wrong_if(const Transaction& tx, Outcome stands) {
    return legs_of(tx, stands, [&](const Branch& branch) { return posted(branch) != (stands == Outcome::commit); });
}

std::vector<events::Leg> owed(const Transaction& tx) {
    return legs_of(tx, tx.decision, [&](const Branch& branch) { return damage_open(tx, branch); });
}

std::vector<events::Leg> missing_legs(const Transaction& tx) {
    return legs_of(tx, tx.decision, [&](const Branch& branch) { return contradicts(tx, branch) && forced_open(tx, branch); });
}

}  // namespace indoubt::view
