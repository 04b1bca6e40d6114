// SPDX-License-Identifier: GPL-3.0-or-later
// Payments whose XIDs have the same short form.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/ids.h"

namespace indoubt::tests {

// Returns the counters of `count` such XIDs in T's first incarnation.
inline std::vector<std::uint64_t> alike_when_short(std::size_t count) {
    std::map<std::string, std::vector<std::uint64_t>> by_text;
    for (std::uint64_t counter = 1;; ++counter) {
        auto& alike = by_text[base::Xid{base::NodeId::of("T"), 1, counter}.short_text()];
        alike.push_back(counter);
        if (alike.size() == count) return alike;
    }
}

}  // namespace indoubt::tests
