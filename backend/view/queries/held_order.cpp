// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/held_order.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "view/fold/causes/cause_order.h"

namespace indoubt::view {

namespace {

// Whether only their numbers of payments decide the order of two causes.
bool go_by_count(const View& view, const Cause& a, const Cause& b) {
    return !a.payments.empty() && !b.payments.empty() && harm_of(view, a) == harm_of(view, b);
}

bool is_clear(std::size_t more, std::size_t fewer) { return more >= fewer + std::max<std::size_t>(2, fewer / 4); }

}  // namespace

void hold_order(const View& view, std::vector<Cause>& causes, const std::vector<Cause>& before) {
    if (causes.size() < 2 || before.empty()) return;
    std::map<std::string, std::size_t> places;
    for (std::size_t i = 0; i < before.size(); ++i) places.emplace(before[i].id(), i);
    std::vector<std::size_t> was;
    for (const Cause& cause : causes) {
        const auto known = places.find(cause.id());
        was.push_back(known == places.end() ? before.size() : known->second);
    }
    for (std::size_t i = 1; i < causes.size(); ++i)
        for (std::size_t at = i; at > 0; --at) {
            const Cause &above = causes[at - 1], &below = causes[at];
            const bool stood_above = was[at] < was[at - 1];  // or the other one is new
            if (!stood_above || !go_by_count(view, above, below) || is_clear(above.payments.size(), below.payments.size())) break;
            std::swap(causes[at - 1], causes[at]);
            std::swap(was[at - 1], was[at]);
        }
}

}  // namespace indoubt::view
