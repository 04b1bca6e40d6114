// SPDX-License-Identifier: GPL-3.0-or-later
// The transactions that block a branch's lock request, as read from its event (EventKind::wait), and their description.
#pragma once
#include <vector>

#include "events/event.h"

namespace indoubt::events {

struct LockBlockers {
    std::vector<Xid> xids;    // only the first ones if there are many
    std::uint64_t count = 0;  // the total number
    bool empty() const { return xids.empty(); }
    friend bool operator==(const LockBlockers&, const LockBlockers&) = default;
};
LockBlockers lock_blockers(const Note& wait);
// "7f3a..91c2", "7f3a..91c2 and 11aa..0921", "7f3a..91c2, 11aa..0921 and 812 more". It lists at most eight XIDs.
Text text(const LockBlockers& them);

}  // namespace indoubt::events
