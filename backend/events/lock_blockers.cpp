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

Text text(const LockBlockers& them) {
    constexpr std::size_t named_most = 8;
    std::vector<Text> named;
    for (std::size_t i = 0; i < them.xids.size() && i < named_most; ++i) named.push_back(base::verbatim(them.xids[i].short_text()));
    const std::uint64_t more = them.count - named.size();
    return more == 0 ? base::join_and(named) : msg("%1 and %2 more", base::join(named), more);
}

}  // namespace indoubt::events
