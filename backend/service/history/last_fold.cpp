// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/last_fold.h"

#include <algorithm>

#include "base/text.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

constexpr std::uint64_t look_up_every = 4096;  // records between checks for cancellation

}  // namespace

LastFold::NodeIncarnations LastFold::incarnations_of(const Host& host) {
    NodeIncarnations lives;
    for (const auto& node : host.logs()) lives.emplace_back(node.node, node.incarnation);
    return lives;
}

bool LastFold::leads_to(const LogPlaces& begin, const LogPlaces& keyframe, const std::vector<events::Event>& marks, std::int64_t since_hlc,
                        LogCursor& cursor, const Host& host) const {
    if (!m_state || m_places.size() != begin.size() || m_lives != incarnations_of(host)) return false;
    for (const LogPlace& place : m_places) {
        const bool known = std::ranges::any_of(begin, [&](const LogPlace& one) { return one.node == place.node; });
        if (!known || place.lsn > lsn_at(begin, place.node) || place.lsn < lsn_at(keyframe, place.node)) return false;
    }
    std::vector<events::Position> folded, known;
    for (const auto& mark : m_marks)
        if (mark.hlc >= since_hlc) folded.push_back(mark);
    for (const auto& mark : marks)
        if (events::position(mark) < m_next) known.push_back(events::position(mark));
    if (folded != known) return false;
    cursor.go_to(m_places);
    const events::Event* next = cursor.peek();
    return !next || m_next <= events::position(*next);
}

Result<> LastFold::begin(const std::optional<storage::Keyframe>& keyframe) {
    m_state.reset();
    m_marks.clear();
    if (!keyframe) {
        m_state.emplace();
        return base::Ok{};
    }
    auto state = wire::decode_events(keyframe->state, wire::Origin::own);
    if (!state) return state.error();
    m_state.emplace(std::move(*state));
    return base::Ok{};
}

void LastFold::go_on(std::vector<events::Event>& marks) const {
    std::erase_if(marks, [this](const auto& mark) { return events::position(mark) < m_next; });
}

Result<> LastFold::fold(const LogPlaces& begin, std::vector<events::Event>&& marks, const events::Position& next_one, LogCursor& cursor,
                        const Host& host, const std::atomic<bool>& gone) {
    m_lives = incarnations_of(host);
    for (const auto& mark : marks) m_marks.push_back(events::position(mark));
    auto mark = marks.begin();
    for (std::uint64_t count = 0;; ++count) {
        if (count % look_up_every == 0 && gone.load()) {
            forget();
            return base::Error{base::ErrorCode::aborted, msg("the query was cancelled")};
        }
        const events::Event* next = cursor.peek();
        const bool over = !next || next->lsn >= lsn_at(begin, next->node);
        for (; mark != marks.end() && (over || mark->hlc <= next->hlc); ++mark) m_state->fold(std::move(*mark));
        if (over) break;
        m_state->fold(std::move(*cursor.next()));
    }
    m_places = begin;
    m_next = next_one;
    return base::Ok{};
}

}  // namespace indoubt::operators
