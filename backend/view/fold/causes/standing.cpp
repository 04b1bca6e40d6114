// SPDX-License-Identifier: GPL-3.0-or-later
// When a cause began, and whether it still lasts. A view may not have seen the beginning: a console starts from a summary, history is read
// from some point in time, and a restarted cluster knows only what the logs contain.
#include <algorithm>

#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/causes.h"
#include "view/fold/tables/state.h"
#include "view/fold/text_match.h"

namespace indoubt::view {

namespace {

// "cut-link.T.B", "cut-link.T", "cut-link.T.B.1700000000000000000": an id, or a prefix of one.
bool names(std::string_view written, const std::string& id) {
    return same_but_for_case(written, id.substr(0, written.size())) && (written.size() == id.size() || id[written.size()] == '.');
}

Cause place_of(Cause::Kind kind, NodeId node, NodeId peer, std::int64_t since_hlc) {
    Cause cause;
    cause.kind = kind;
    cause.node = node;
    cause.peer = peer;
    cause.since_hlc = since_hlc;
    return cause;
}

}  // namespace

Standing View::standing(std::string_view written, std::int64_t now_hlc) const {
    const std::string id = cause_id(written);
    const State& state = *m_state;
    const std::int64_t since = cause_time(id.substr(id.rfind('.') + 1));
    if (since > now_hlc) return Standing::not_begun;
    for (const Cause& cause : causes(now_hlc))
        if (names(id, cause.id())) return Standing::lasts;
    // A repaired outage affects only the payments that began before the repair.
    for (const Outage& one : state.causes.outages()) {
        if (!names(id, place_of(one.kind, one.node, one.peer, one.since_hlc).id())) continue;
        const auto left = [&](Slot slot) { return state.payments.get(slot)->begun_hlc <= one.repaired_hlc; };
        const auto open = state.payments.open_slots();
        if (one.lasts() || (now_hlc - one.repaired_hlc <= catch_up_ns && std::ranges::any_of(open, left))) return Standing::lasts;
    }
    for (const Episode& one : state.causes.episodes()) {
        if (now_hlc - one.until_hlc <= quiet_ns && names(id, place_of(one.kind, one.node, {}, one.since_hlc).id())) return Standing::lasts;
    }
    const std::string_view place = std::string_view(id).substr(0, since == 0 ? id.size() : id.rfind('.'));
    const auto was = [&](const CausePlace& one) { return names(place, place_of(one.kind, one.node, one.peer, 0).place()); };
    const auto fired = [&](const auto& one) { return names(place, "rule." + one.first); };
    const bool known = std::ranges::any_of(state.causes.places(), was) || std::ranges::any_of(state.alerts.resolved(), fired);
    if (since == 0) return known ? Standing::over : Standing::not_begun;
    // A payment waits for a while before that is a cause. A view that began with a summary does not know all earlier causes.
    return now_hlc - since <= (known ? stuck_after_ns : quiet_ns) ? Standing::not_begun : Standing::over;
}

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
                if (one.kind == cause.kind && one.node == cause.node && one.repaired_hlc == cause.repaired_hlc) return one.begin;
            return CauseBegin::known;
        case Kind::lost_records: {
            const auto& times = state.logs.loss_times(cause.node);
            return std::find(times.begin(), times.end(), cause.since_hlc) != times.end() ? CauseBegin::known : CauseBegin::not_known;
        }
        case Kind::no_answer:
        case Kind::not_delivered:
        case Kind::held_message:
        case Kind::lock_wait:
        case Kind::not_known:  // only payments reveal these, and those that ended before the summary may have waited too
            if (state.watermark_hlc == 0) return CauseBegin::known;
            return cause.since_hlc <= state.watermark_hlc + quiet_ns ? CauseBegin::or_earlier : CauseBegin::known;
        case Kind::node_suspended:
        case Kind::node_unreachable:
        case Kind::external_accounts:
        case Kind::cut_link:
        case Kind::heuristic:
        case Kind::damage:
        case Kind::rule:
            break;
    }
    return CauseBegin::known;
}

}  // namespace indoubt::view
