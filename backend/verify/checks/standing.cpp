// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/checks/standing.h"

#include <algorithm>

#include "verify/checks/rules.h"

namespace indoubt::checks {

Stand standing(const Trace& trace, const Story& story, NodeId node, std::int64_t hlc) {
    const auto written = [&](const Written& w) {  // and not lost in a crash before the cut
        if (w.node != node || trace[w.append].hlc > hlc) return false;
        const auto& restarts = trace.restarts(node);
        const bool lost = w.durable == never &&
                          std::any_of(restarts.begin(), restarts.end(), [&](Index r) { return r > w.append && trace[r].hlc <= hlc; });
        return !lost;
    };
    Stand now;
    for (const Written& w : story.prepared) {
        if (!written(w)) continue;
        now.voted = true;
        const bool durable = w.durable != never && trace[w.durable].hlc <= hlc;
        (durable ? now.prepared : now.forcing) = true;
    }
    for (const auto* list : {&story.decisions, &story.heuristics})
        for (const Written& w : *list) now.settled = now.settled || (!w.record->coordinator && written(w));
    for (const Written& w : story.stands) {
        if (w.record->coordinator || !written(w)) continue;
        if (w.durable == never || trace[w.durable].hlc > hlc) now.forcing = true;
        now.elected = now.elected || (w.record->agreement && w.record->agreement->ballot > 1);
        if (w.record->kind == RecordKind::elected) continue;
        now.pre_committed = w.record->kind == RecordKind::pre_committed;
        now.pre_aborted = !now.pre_committed;
    }
    const auto& restarts = trace.restarts(node);
    now.failed = std::any_of(restarts.begin(), restarts.end(), [&](Index r) { return r > story.events.front() && trace[r].hlc <= hlc; });
    for (const Written& w : story.refused)
        if (written(w)) now.settled = now.voted = true;
    return now;
}

bool tied(const Trace& trace, const Story& story) {
    if (rules_of(story.protocol).termination != Rules::quorum || trace.size() == 0) return false;
    std::size_t pre_committed = 0, pre_aborted = 0;
    for (const Enrolled& peer : story.enrolled) {
        if (!peer.updater) continue;
        const Stand last = standing(trace, story, peer.node, trace[trace.size() - 1].hlc);
        pre_committed += last.pre_committed ? 1 : 0;
        pre_aborted += last.pre_aborted ? 1 : 0;
    }
    const std::size_t most_other = story.updaters() - (story.updaters() / 2 + 1);
    return pre_committed > most_other && pre_aborted > most_other;
}

}  // namespace indoubt::checks
