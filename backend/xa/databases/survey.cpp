// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/survey.h"

#include <future>
#include <mutex>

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

}  // namespace indoubt::databases
