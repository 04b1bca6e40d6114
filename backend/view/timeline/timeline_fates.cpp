// SPDX-License-Identifier: GPL-3.0-or-later
// What became of a decision to commit that a crash overtook. Only in two-phase commit is it nowhere but in the coordinator's own record;
// in the other protocols somebody else holds on disk what it rests on.
#include <algorithm>

#include "base/text.h"
#include "view/timeline/timeline_parts.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;

CommitFate commit_fate(const TimelineModel& model, int decide) {
    const auto decided = model.events.begin() + decide;
    const auto others_hold_it = [&](const Event& event) {
        return event.xid == model.xid && event.record() && event.record()->kind >= events::RecordKind::pre_committed;
    };
    if (std::any_of(model.events.begin(), decided, others_hold_it)) return CommitFate::stands;
    const auto next = [&](auto from, EventKind kind) {
        return std::find_if(from, model.events.end(),
                            [&](const Event& event) { return event.kind == kind && event.node == decided->node; });
    };
    const auto crash = next(decided, EventKind::crash);
    if (crash == model.events.end()) return CommitFate::stands;
    // A node tells of every record before it tells of its crash.
    const auto written = std::find_if(model.writes.begin(), model.writes.end(), [&](const TimelineWrite& write) {
        if (write.append < decide) return false;
        const Event& append = model.events[static_cast<std::size_t>(write.append)];
        const events::Record& record = *append.record();
        return append.ref().node == decided->node && append.incarnation == decided->incarnation && record.coordinator &&
               record.kind == events::RecordKind::decision;
    });
    if (written == model.writes.end()) return CommitFate::unwritten;
    if (written->durable >= 0) return CommitFate::stands;
    return next(crash, EventKind::restart) == model.events.end() ? CommitFate::unknown : CommitFate::lost;
}

Text commit_text(CommitFate fate) {
    if (fate == CommitFate::unwritten) return msg("about to decide %1", "COMMIT");
    if (fate == CommitFate::stands) return msg("decides %1", "COMMIT");
    return msg("decides %1, %2", "COMMIT", fate == CommitFate::lost ? msg("lost") : msg("perhaps lost"));
}

}  // namespace indoubt::view
