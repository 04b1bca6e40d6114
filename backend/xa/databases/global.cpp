// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/global.h"

#include <algorithm>
#include <limits>
#include <map>

#include "base/encoding.h"
#include "base/hash.h"

namespace indoubt::databases {

namespace {

std::string short_id(const std::string& group) { return base::hex_lowest_first(base::Hasher().add(group).value(), 10); }

}  // namespace

std::string group_of(const std::string& server, const Branch& branch) {
    return branch.maker.group + (branch.maker.alone ? '\0' + server + '\0' + branch.listed : "");
}

std::vector<Global> together(std::vector<Place> places) {
    std::map<std::string, Global> groups;
    for (Place& place : places) {
        const std::string group = group_of(place.server, place.branch);
        Global& global = groups[group];
        if (global.id.empty()) global.id = short_id(group);
        const std::int64_t time = place.branch.prepared_ms;
        if (time != 0 && (global.since_ms == 0 || time < global.since_ms)) global.since_ms = time;
        global.places.push_back(std::move(place));
    }
    std::vector<Global> all;
    all.reserve(groups.size());
    for (auto& [group, global] : groups) {
        if (global.since_ms == 0) global.since_ms = global.maker().made_ms;  // no server reports a prepare time, so use the start time
        std::sort(global.places.begin(), global.places.end(), [](const Place& a, const Place& b) {
            return std::tie(a.server, a.branch.database, a.branch.listed) < std::tie(b.server, b.branch.database, b.branch.listed);
        });
        all.push_back(std::move(global));
    }
    std::stable_sort(all.begin(), all.end(), [](const Global& a, const Global& b) {
        const auto key = [](const Global& global) {
            return global.since_ms == 0 ? std::numeric_limits<std::int64_t>::max() : global.since_ms;
        };
        return key(a) < key(b);
    });
    return all;
}

}  // namespace indoubt::databases
