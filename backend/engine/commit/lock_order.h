// SPDX-License-Identifier: GPL-3.0-or-later
// A payment with external accounts takes its locks in one fixed order, so that two such payments cannot deadlock, whichever rows the
// accounts lock. Its branches are asked one after another: first those with external accounts, then those that may wait in the built-in
// ledger, each kind by the name of its node. The ledger comes last, so that its accounts never wait for a slow database. A branch that
// only credits the ledger waits for nothing, and is asked together with the last of the others.
#pragma once
#include <algorithm>
#include <vector>

#include "events/record.h"

namespace indoubt::commit {

// Sorts `enrolled` into that order, and returns how many branches take turns. Without external accounts it changes nothing and returns 0.
std::size_t sort_by_lock_order(const events::ClusterShape& shape, const events::Payment& payment, std::vector<events::Enrolled>& enrolled);

// Whether the branch at `index` may be asked. `branches` are in lock order, and each has a `vote`.
template <class Branches>
bool has_its_turn(const Branches& branches, std::size_t ordered, std::size_t index) {
    const auto earlier = static_cast<std::ptrdiff_t>(ordered == 0 ? 0 : std::min(index, ordered - 1));
    return std::all_of(branches.begin(), branches.begin() + earlier,
                       [](const auto& branch) { return branch.vote == events::Vote::yes || branch.vote == events::Vote::read_only; });
}

}  // namespace indoubt::commit
