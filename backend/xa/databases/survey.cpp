// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/survey.h"

#include <future>
#include <mutex>
#include <set>

namespace indoubt::databases {

std::vector<Surveyed> survey(const std::vector<AttachedServer>& servers, const Password& password) {
    std::mutex asking;
    Password in_turn;
    if (password)
        in_turn = [&](const std::string& whose) {
            const std::lock_guard lock(asking);
            return password(whose);
        };
    std::vector<std::future<Surveyed>> under_way;
    for (const AttachedServer& attached : servers)
        under_way.push_back(std::async(std::launch::async, [&attached, &in_turn] {
            auto opened = open({.uri = attached.uri, .password = in_turn});
            if (!opened) return Surveyed{attached, nullptr, opened.error()};
            auto look = (*opened)->look();
            return Surveyed{attached, std::move(*opened), std::move(look)};
        }));
    std::vector<Surveyed> all;
    for (auto& one : under_way) all.push_back(one.get());
    return all;
}

std::vector<Global> together(const std::vector<Surveyed>& surveyed) {
    std::vector<Place> places;
    std::set<std::string> seen;
    for (const Surveyed& one : surveyed) {
        if (!one.look || one.look->replica) continue;
        if (const std::string& running = one.server->about().running; !running.empty() && !seen.insert(running).second) continue;
        for (const Branch& branch : one.look->branches) places.push_back({one.attached.name, one.server->about().engine, branch});
    }
    return together(std::move(places));
}

}  // namespace indoubt::databases
