// SPDX-License-Identifier: GPL-3.0-or-later
// After a restart of the daemon, only its journal knows the crashes and restarts that a payment went through.
#pragma once
#include <algorithm>
#include <vector>

#include "events/event.h"

namespace indoubt::view {

// Adds those of the journal's `marks` that are missing from the timeline, and happened to its nodes while the payment ran.
inline void add_outage_marks(std::vector<events::Event>& timeline, const base::Xid& xid, const std::vector<events::Event>& marks) {
    using events::Event;
    using events::EventKind;
    const auto is_own = [&xid](const Event& event) { return event.xid == xid; };
    for (const Event& mark : marks) {
        if (mark.kind != EventKind::crash && mark.kind != EventKind::restart) continue;
        const auto any = [&timeline](const auto& test) { return std::ranges::any_of(timeline, test); };
        if (any([&](const Event& one) { return is_own(one) && one.hlc <= mark.hlc; }) &&
            any([&](const Event& one) { return is_own(one) && one.hlc >= mark.hlc; }) &&
            any([&](const Event& one) { return is_own(one) && one.node == mark.node; }) &&
            !any([&](const Event& one) { return one.node == mark.node && one.kind == mark.kind && one.incarnation == mark.incarnation; }))
            timeline.push_back(mark);
    }
}

}  // namespace indoubt::view
