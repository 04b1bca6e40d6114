// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/suggested.h"

#include <algorithm>

#include "base/text.h"

namespace indoubt::rules {

namespace {

bool stands_for(const Rule& kept, const Rule& offered) {
    const auto of = read_limit(kept.when), wanted = read_limit(offered.when);
    return kept.name == offered.name || (kept.filter == offered.filter && of && wanted && of->measure == wanted->measure);
}

}  // namespace

std::vector<Rule> suggested() {
    return {{translatable("High abort rate"), {}, "refused>20%", 300, {}},
            {translatable("Long-running payment"), {}, "age>2m", 300, {}},  // in doubt, not delivered or waiting
            {translatable("Slow payments"), {}, "took>2s", 300, {}}};
}

std::vector<Rule> suggested_beside(const std::vector<Rule>& kept) {
    std::vector<Rule> left = suggested();
    std::erase_if(left,
                  [&](const Rule& one) { return std::ranges::any_of(kept, [&](const Rule& rule) { return stands_for(rule, one); }); });
    return left;
}

}  // namespace indoubt::rules
