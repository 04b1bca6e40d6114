// SPDX-License-Identifier: GPL-3.0-or-later
// Payments whose XIDs have the same short form as released versions printed it.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/ids.h"

namespace indoubt::tests {

inline std::string released_short_text(const base::Xid& xid) {
    const std::string full = xid.text();
    return full.substr(0, 4) + ".." + full.substr(full.size() - 4);
}

// Returns the counters of `count` such XIDs in T's first incarnation.
inline std::vector<std::uint64_t> alike_when_short(std::size_t count) {
    std::map<std::string, std::vector<std::uint64_t>> by_text;
    for (std::uint64_t counter = 1;; ++counter) {
        auto& alike = by_text[released_short_text({base::NodeId::of("T"), 1, counter})];
        alike.push_back(counter);
        if (alike.size() == count) return alike;
    }
}

}  // namespace indoubt::tests
