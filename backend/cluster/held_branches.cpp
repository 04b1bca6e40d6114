// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/held_branches.h"

#include <algorithm>
#include <array>
#include <charconv>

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
        bytes += held.identity + '\t' + branch.database + '\t' + branch.owner + '\t' + std::to_string(branch.transaction) + '\t' +
                 branch.listed + '\0';
    return bytes;
}

void branches_from_bytes(std::string_view bytes, HeldBranches& held) {
    held.branches.clear();
    while (!bytes.empty()) {
        const std::string_view line = bytes.substr(0, bytes.find('\0'));
        bytes.remove_prefix(std::min(line.size() + 1, bytes.size()));
        std::array<std::string, 5> parts;  // the last one, the id, may hold anything
        std::size_t from = 0;
        for (std::size_t at = 0; at < parts.size() && from <= line.size(); ++at) {
            const std::size_t to = at + 1 < parts.size() ? std::min(line.find('\t', from), line.size()) : line.size();
            parts[at] = line.substr(from, to - from);
            from = to + 1;
        }
        databases::Branch& branch = held.branches.emplace_back();
        held.identity = parts[0];
        branch.database = parts[1];
        branch.owner = parts[2];
        std::from_chars(parts[3].data(), parts[3].data() + parts[3].size(), branch.transaction);
        branch.listed = parts[4];
    }
}

}  // namespace indoubt::cluster
