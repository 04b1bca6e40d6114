// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/transaction.h"

#include <algorithm>

namespace indoubt::recovery {

bool Transaction::open() const {
    return std::ranges::any_of(
        branches, [](const Branch& branch) { return branch.state != BranchState::committed && branch.state != BranchState::rolled_back; });
}

std::vector<std::string> Transaction::against() const {
    std::vector<std::string> servers;
    if (!decision) return servers;
    const BranchState opposite = decision->resolution == Resolution::commit ? BranchState::rolled_back : BranchState::committed;
    for (const Branch& branch : branches)
        if (branch.state == opposite && (servers.empty() || servers.back() != branch.server)) servers.push_back(branch.server);
    return servers;
}

}  // namespace indoubt::recovery
