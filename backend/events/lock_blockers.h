// SPDX-License-Identifier: GPL-3.0-or-later
// Whom a branch waits for that cannot have its lock: read from its event (EventKind::wait), and said in words.
#pragma once
#include <vector>

#include "events/event.h"

namespace indoubt::events {

struct LockBlockers {
    std::vector<Xid> xids;    // of very many the first
    std::uint64_t count = 0;  // how many there are
    bool empty() const { return xids.empty(); }
    friend bool operator==(const LockBlockers&, const LockBlockers&) = default;
};
LockBlockers lock_blockers(const Note& wait);
// "7f3a..91c2", "7f3a..91c2 and 11aa..0921", "7f3a..91c2, 11aa..0921 and 812 more": the first eight by name.
Text text(const LockBlockers& them);

}  // namespace indoubt::events
