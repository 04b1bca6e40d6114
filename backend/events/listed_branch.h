// SPDX-License-Identifier: GPL-3.0-or-later
// The branches at a database server that a PREPARED record stands for. They are stored in the record, so they are known after a restart and
// after the server has forgotten them.
#pragma once
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::events {

struct ListedBranch {
    std::string server;  // distinguishes this server from another one at the same address
    std::string database, owner, transaction;
    std::string id;  // as the server lists it; may contain any character except NUL
};

inline std::string bytes_of(const ListedBranch& branch) {
    return branch.server + '\t' + branch.database + '\t' + branch.owner + '\t' + branch.transaction + '\t' + branch.id + '\0';
}

inline std::vector<ListedBranch> listed_branches(std::string_view bytes) {
    const auto take = [](std::string_view& from, char end) {
        const std::string_view part = from.substr(0, from.find(end));
        from.remove_prefix(std::min(part.size() + 1, from.size()));
        return part;
    };
    std::vector<ListedBranch> branches;
    while (!bytes.empty()) {
        std::string_view line = take(bytes, '\0');
        ListedBranch& branch = branches.emplace_back();
        for (std::string* part : {&branch.server, &branch.database, &branch.owner, &branch.transaction}) *part = take(line, '\t');
        branch.id = line;
    }
    return branches;
}

}  // namespace indoubt::events
