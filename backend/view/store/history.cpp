// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/store/history.h"

#include <algorithm>
#include <cstdint>

#include "base/text.h"
#include "view/fold/flow_summary.h"
#include "view/fold/history_gaps.h"
#include "view/fold/retries.h"

namespace indoubt::view {

History::History(std::size_t keyframe_events, std::size_t keyframes_max) : m_every(std::max<std::size_t>(keyframe_events, 1)), m_most(std::max<std::size_t>(keyframes_max, 2)), m_first_every(m_every) {
    m_keyframes.push_back({0, View()});
}

History::History(const std::vector<events::Event>& state, const std::vector<events::Event>& events) : History() {
    // What tells of nodes and of payments can be looked at; account lines and sums are state and nothing else.
    for (const auto& event : state) {
        m_now.fold(event);
        if (event.kind != events::EventKind::balance && !tells_flow(event)) m_store.append(event);
    }
    m_now.take_changed();
    m_keyframes.front() = {size(), m_now};
    for (const auto& event : events) append(event);
}

// The fold takes a late trace event without taking back what is newer, so the keyframes behind its place need not be folded again.
void History::fold_late(const events::Event& event, std::size_t position, bool is_new) {
    for (Keyframe& keyframe : m_keyframes) {
        if (keyframe.cut <= position) continue;
        if (is_new) ++keyframe.cut;
        keyframe.view.fold(event);
        keyframe.view.take_changed();
    }
}

bool History::append(const events::Event& event, bool again) {
    std::size_t position = 0;
    if (!m_store.append(event, &position)) {
        // Asked for and laid aside, and now the stream tells it as well: then it is part of the state.
        const RowId id = again || m_aside.empty() ? no_row : m_store.rows().find(event.ref());
        if (id == no_row || m_aside.erase(id) == 0) return false;
        std::erase(m_delivered, event.xid);
        m_now.fold(event);
        fold_late(event, m_store.rows().position_of(id), false);
        recall(m_now);
        return true;
    }
    if (again && position < first_cut()) {
        for (Keyframe& keyframe : m_keyframes) ++keyframe.cut;
        return true;
    }
    m_now.fold(event);
    if (position + 1 < size()) fold_late(event, position, true);
    if (!m_delivered.empty() && std::find(m_delivered.begin(), m_delivered.end(), event.xid) != m_delivered.end()) recall(m_now);
    if (size() - m_keyframes.back().cut >= m_every) {
        m_keyframes.push_back({size(), m_now});
        if (m_keyframes.size() > m_most) {  // twice the stretch, half the frames
            std::vector<Keyframe> kept;
            for (std::size_t i = 0; i < m_keyframes.size(); i += 2) kept.push_back(std::move(m_keyframes[i]));
            m_keyframes = std::move(kept);
            m_every *= 2;
        }
    }
    return true;
}

void History::tell(const Xid& xid, const std::vector<events::Event>& events) {
    if (events.empty()) return;
    // Records are always told as they are written: if the first one is not here, the state was without this payment, or had it already.
    const EventRows& rows = m_store.rows();
    const auto record = std::find_if(events.begin(), events.end(), [&](const events::Event& event) { return event.kind == events::EventKind::append && event.xid == xid; });
    const RowId first = record == events.end() ? no_row : rows.find(record->ref());
    const bool followed = m_now.index_of(xid) != View::npos && (record == events.end() || (first != no_row && !m_aside.contains(first)));
    if (followed) {
        for (const auto& event : events) append(event, true);
        return;
    }
    for (const auto& event : events) {
        std::size_t position = 0;
        if (!m_store.append(event, &position)) continue;
        m_aside.insert(static_cast<RowId>(size() - 1));
        for (Keyframe& keyframe : m_keyframes)
            if (keyframe.cut > position) ++keyframe.cut;
    }
    std::erase(m_delivered, xid);
    m_delivered.push_back(xid);
    if (m_delivered.size() > delivered_max) m_delivered.erase(m_delivered.begin());
    recall(m_now);
}

void History::recall(View& view) const {
    std::vector<TransactionPtr> payments;
    const EventRows& rows = m_store.rows();
    const events::Position last = view.last_position();
    for (const Xid& xid : m_delivered) {
        View alone;
        for (const RowId id : rows.rows_of(xid)) {
            events::Event event = rows.event(id);
            if (events::position(event) > last) break;
            // Its syncs passed long ago: what was written is on disk.
            events::Event sync;
            sync.kind = events::EventKind::durable;
            sync.node = event.node;
            sync.hlc = event.hlc;
            sync.lsn = event.lsn;
            if (event.lsn != 0) alone.fold(sync);
            alone.fold(event);
        }
        if (auto payment = alone.find(xid)) payments.push_back(std::move(payment));
    }
    view.recall(std::move(payments));
}

History History::after(std::size_t cut) const {
    cut = std::clamp(cut, first_cut(), size());
    History rest(m_first_every, m_most);
    if (cut == 0) return *this;
    View base = at(cut);
    const EventRows& rows = m_store.rows();
    const events::Position first_kept = cut < size() ? rows.position(rows.row(rows.at(cut))) : events::Position{INT64_MAX, {}, 0, 0};
    const auto is_before = [&](RowId id) { return id != m_gap && rows.position(rows.row(id)) < first_kept; };
    std::size_t kept = 0;
    for (const RowId id : rows.node_rows())
        if (is_before(id)) kept += rest.m_store.append(rows.event(id)) ? 1 : 0;
    std::vector<events::Event> payment_events;
    for (std::size_t i = 0; i < base.size(); ++i) {
        const Transaction& tx = base.at(i);
        if (!tx.open() && tx.heuristic == events::Heuristic::none && !tx.damage) continue;
        if (std::find(m_delivered.begin(), m_delivered.end(), tx.xid) != m_delivered.end()) continue;  // it is told again below
        payment_events.clear();
        for (const RowId id : rows.rows_of(tx.xid))
            if (is_before(id)) payment_events.push_back(rows.event(id));
        leave_out_tries(payment_events);
        for (const events::Event& event : payment_events)
            if (rest.m_store.append(event)) ++(tried_again(event).empty() ? kept : rest.m_tries);
    }
    const auto aside = static_cast<std::size_t>(std::count_if(m_aside.begin(), m_aside.end(), is_before));  // no event of the state
    rest.m_folded_away = m_folded_away + cut - aside - kept - m_tries - (m_gap != no_row ? 1 : 0);
    if (rest.m_folded_away > 0) {
        // At the last event folded, under no incarnation: before all that is kept, and no node's own.
        const auto gap = synthetic_event(events::EventKind::gap, base.last_position().node, base.last_hlc(), msg("older events are folded into the state here"), events::NoteTopic::folded, rest.m_folded_away);
        rest.m_gap = static_cast<RowId>(rest.m_store.rows().size());
        if (!rest.m_store.append(gap)) rest.m_gap = no_row;
    }
    rest.m_now = base;
    rest.m_keyframes.front() = {rest.size(), std::move(base)};
    rows.scan(cut, size(), [&](std::size_t, RowId id, const EventRow&) {
        if (!m_aside.contains(id)) rest.append(rows.event(id));
        return true;
    });
    for (const Xid& xid : m_delivered) {
        payment_events.clear();
        for (const RowId id : rows.rows_of(xid)) payment_events.push_back(rows.event(id));
        rest.tell(xid, payment_events);
    }
    return rest;
}

View History::at(std::size_t cut) const {
    if (cut >= size()) return m_now;
    if (cut <= first_cut()) {
        View first = m_keyframes.front().view;
        recall(first);
        return first;
    }
    auto after = std::upper_bound(m_keyframes.begin(), m_keyframes.end(), cut, [](std::size_t c, const Keyframe& frame) { return c < frame.cut; });
    const Keyframe& frame = *--after;
    View view = frame.view;
    const EventRows& rows = m_store.rows();
    rows.scan(frame.cut, cut, [&](std::size_t, RowId id, const EventRow&) {
        if (!m_aside.contains(id)) view.fold(rows.event(id));
        return true;
    });
    recall(view);
    view.take_changed();
    return view;
}

std::size_t History::event_bytes() const { return m_store.rows().bytes() + m_keyframes.size() * keyframe_bytes; }
std::size_t History::state_bytes() const { return m_now.size() * payment_bytes + m_now.account_count() * account_bytes; }

std::size_t History::cut_at(std::int64_t hlc) const { return m_store.rows().lower_bound(hlc + 1); }

}  // namespace indoubt::view
