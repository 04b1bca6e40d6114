// SPDX-License-Identifier: GPL-3.0-or-later
// What a view knows of when a cause began. It has not seen everything: a console is told the state before the events that a service keeps,
// a past is read from some moment on, and a cluster that starts knows of earlier times only what the logs say.
#include <algorithm>

#include "view/fold/causes.h"
#include "view/fold/state.h"

namespace indoubt::view {

std::string_view word(CauseBegin begin) {
    return begin == CauseBegin::known ? "known" : begin == CauseBegin::or_earlier ? "or-earlier" : "not-known";
}

CauseBegin View::begin_of(const Cause& cause) const {
    using Kind = Cause::Kind;
    const State& state = *m_state;
    if (!is_a_time(cause.since_hlc)) return CauseBegin::not_known;
    switch (cause.kind) {
        case Kind::node_down:
            for (const Outage& one : state.causes.outages())
                if (one.kind == cause.kind && one.node == cause.node && one.mended_hlc == cause.mended_hlc) return one.begin;
            return CauseBegin::known;
        case Kind::lost_records: {
            const auto& times = state.logs.loss_times(cause.node);
            return std::find(times.begin(), times.end(), cause.since_hlc) != times.end() ? CauseBegin::known : CauseBegin::not_known;
        }
        case Kind::no_answer:
        case Kind::not_delivered:
        case Kind::held_message:
        case Kind::lock_wait:
        case Kind::not_known:  // only payments tell of these, and those that were over when the state was told may have waited, too
            if (state.watermark_hlc == 0) return CauseBegin::known;
            return cause.since_hlc <= state.watermark_hlc + quiet_ns ? CauseBegin::or_earlier : CauseBegin::known;
        case Kind::node_suspended:
        case Kind::cut_link:
        case Kind::heuristic:
        case Kind::damage:
        case Kind::rule:
            break;
    }
    return CauseBegin::known;
}

}  // namespace indoubt::view
