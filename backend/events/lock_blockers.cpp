// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/lock_blockers.h"

#include <algorithm>

namespace indoubt::events {

LockBlockers lock_blockers(const Note& wait) {
    LockBlockers them;
    them.xids = wait.others;
    if (them.xids.empty() && !wait.other.empty()) them.xids.push_back(wait.other);
    them.count = std::max<std::uint64_t>(wait.count, them.xids.size());
    return them;
}

std::string text(const LockBlockers& them) {
    constexpr std::size_t named = 8;
    const std::size_t shown = std::min(them.xids.size(), named);
    const std::uint64_t more = them.count - shown;
    std::string line;
    for (std::size_t i = 0; i < shown; ++i) {
        if (i > 0) line += i + 1 == shown && more == 0 ? " and " : ", ";
        line += them.xids[i].short_text();
    }
    return more == 0 ? line : line + " and " + std::to_string(more) + " more";
}

}  // namespace indoubt::events
