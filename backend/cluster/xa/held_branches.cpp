// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/held_branches.h"

#include <algorithm>
#include <charconv>

#include "events/listed_branch.h"

namespace indoubt::cluster {

namespace {

bool same(const databases::Branch& a, const databases::Branch& b) {
    return a.listed == b.listed && a.database == b.database && (a.transaction == b.transaction || a.transaction == 0);
}

bool is_among(const databases::Branch& branch, const std::vector<databases::Branch>& all) {
    return std::any_of(all.begin(), all.end(), [&](const auto& one) { return same(branch, one); });
}

}  // namespace

std::vector<GoneBranch> take_listed(HeldByXid& held, HeldByXid listed) {
    std::vector<GoneBranch> gone;
    for (auto& [xid, before] : held) {
        const auto now = listed.find(xid);
        if (now == listed.end() && !before.stands) continue;
        HeldBranches& one = now == listed.end() ? listed[xid] : now->second;
        if (before.stands)
            for (const auto& branch : before.branches)
                if (!is_among(branch, one.branches)) gone.push_back({xid, branch, before.identity});
        // Once a branch has ended, its id is free for another transaction. A new branch waits until this one is over, and is then named
        // anew.
        if (before.begun || (!gone.empty() && gone.back().xid == xid))
            std::erase_if(one.branches, [&](const databases::Branch& branch) {
                const bool may_be_other = branch.transaction != 0 || !databases::has_unique_ids(branch.maker.manager);
                return may_be_other && !is_among(branch, before.branches) && !is_among(branch, before.hidden);
            });
        std::erase_if(before.hidden, [&](const auto& branch) { return is_among(branch, one.branches); });
        std::swap(before.branches, one.branches);  // and everything else is as it was
        if (!one.identity.empty()) before.identity = one.identity;
        one = std::move(before);
    }
    held = std::move(listed);
    return gone;
}

std::string branches_as_bytes(const HeldBranches& held) {
    std::string bytes;
    for (const auto& branch : held.branches)
        bytes +=
            bytes_of(events::ListedBranch{held.identity, branch.database, branch.owner, std::to_string(branch.transaction), branch.listed});
    return bytes;
}

void branches_from_bytes(std::string_view bytes, HeldBranches& held) {
    held.branches.clear();
    for (const events::ListedBranch& kept : events::listed_branches(bytes)) {
        databases::Branch& branch = held.branches.emplace_back();
        held.identity = kept.server;
        branch.database = kept.database;
        branch.owner = kept.owner;
        std::from_chars(kept.transaction.data(), kept.transaction.data() + kept.transaction.size(), branch.transaction);
        branch.listed = kept.id;
    }
}

}  // namespace indoubt::cluster
