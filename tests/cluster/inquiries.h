// SPDX-License-Identifier: GPL-3.0-or-later
// A barrier for tests that assert that a payment stays in doubt. It counts the inquiries of the branches instead of sleeping.
#pragma once
#include <algorithm>

#include "support/live_cluster.h"

namespace indoubt::tests {

// Waits until every branch that is in doubt now has made two more inquiries, so that it has also waited for the answer to one.
// Returns false if no branch is in doubt, or if one stops asking.
inline bool until_branches_ask_again(LiveCluster& live, const base::Xid& xid) {
    const view::TransactionPtr before = live.show(xid);
    if (!before || std::ranges::none_of(before->branches, &view::Branch::in_doubt)) return false;
    const auto have_asked = [&](const view::Transaction& now) {
        return std::ranges::all_of(before->branches, [&](const view::Branch& earlier) {
            const view::Branch* branch = now.branch(earlier.node);
            return !earlier.in_doubt() || (branch && branch->asks >= earlier.asks + 2);
        });
    };
    return live.until(xid, have_asked, 60'000);
}

}  // namespace indoubt::tests
