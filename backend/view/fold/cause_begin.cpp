// SPDX-License-Identifier: GPL-3.0-or-later
// What a view knows of when a cause began. It has not seen everything: a console is told the state before the events that a service keeps,
// a past is read from some moment on, and a cluster that starts knows of earlier times only what the logs say.
#include <algorithm>

#include "view/fold/causes.h"
#include "view/fold/foreign.h"
#include "view/fold/state.h"

namespace indoubt::view {

// Records of a snapshot that the log cannot date are numbered from 1 (cluster/history/history_replay.cpp).
static bool is_a_time(std::int64_t hlc) { return hlc >= 1'000'000'000; }

std::string_view word(CauseBegin begin) {
    return begin == CauseBegin::known ? "known" : begin == CauseBegin::or_earlier ? "or-earlier" : "not-known";
}

std::int64_t View::State::lost_since(const Transaction& tx) const {
    const NodeBook* book = find_book(tx.xid.coordinator);
    if (!book) return 0;
    const auto found = std::find_if(book->lost_hlcs.begin(), book->lost_hlcs.end(), [&](std::int64_t hlc) { return hlc >= tx.begun_hlc; });
    return found != book->lost_hlcs.end() && is_a_time(*found) ? *found : 0;
}

// A node that does not start with its cluster was down before. So may a database server have been that does not answer the first questions.
CauseBegin View::State::begin_of_crash(const events::Event& crash, std::int64_t heard_hlc) const {
    constexpr std::int64_t first_questions_ns = 10'000'000'000;
    if (heard_hlc == 0 && crash.note() && crash.note()->text.starts_with("it did not start")) return CauseBegin::or_earlier;
    const bool was_down =
        std::find(cause_places.begin(), cause_places.end(), CausePlace{Cause::Kind::node_down, crash.node, {}}) != cause_places.end();
    const bool just_attached =
        shape && has_databases(*shape) && !was_down && crash.hlc - find_book(crash.node)->started_hlc < first_questions_ns;
    return just_attached ? CauseBegin::or_earlier : CauseBegin::known;
}

CauseBegin View::begin_of(const Cause& cause) const {
    using Kind = Cause::Kind;
    const State& state = *m_state;
    if (!is_a_time(cause.since_hlc)) return CauseBegin::not_known;
    switch (cause.kind) {
        case Kind::node_down:
            for (const Break& one : state.breaks)
                if (one.kind == cause.kind && one.node == cause.node && one.mended_hlc == cause.mended_hlc) return one.begin;
            return CauseBegin::known;
        case Kind::lost_records: {
            const State::NodeBook* book = state.find_book(cause.node);
            const bool dated = book && std::find(book->lost_hlcs.begin(), book->lost_hlcs.end(), cause.since_hlc) != book->lost_hlcs.end();
            return dated ? CauseBegin::known : CauseBegin::not_known;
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
