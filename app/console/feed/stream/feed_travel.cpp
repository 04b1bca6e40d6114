// SPDX-License-Identifier: GPL-3.0-or-later
// Moving in time: within the window shown, back to the live window, or to a time range loaded from the cluster.
#include <algorithm>

#include "feed/stream/feed_inside.h"
#include "feed/stream/time_marks.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {
events::EventRef refOf(const events::Position& position) { return {position.node, position.incarnation, position.seq}; }
constexpr int span_every_s = 30, indexing_every_s = 3;
constexpr std::int64_t behind_ns = 120'000'000'000;  // the index trails the commits, and this much lag is normal
}  // namespace

bool Feed::canAsk() const { return m_inside->client != nullptr && m_connection.isEmpty(); }

std::int64_t Feed::windowHlc() const { return m_attached ? std::max(m_firstHlc, m_wholeHlc) : m_firstHlc; }

bool Feed::indexing() const { return m_span.indexed_hlc != 0 && m_span.indexed_hlc + behind_ns < std::min(m_span.last_hlc, windowHlc()); }

bool Feed::inWindow(std::int64_t hlc) const { return m_far ? hlc >= m_stretch.fromHlc && hlc <= m_stretch.untilHlc : hlc >= windowHlc(); }

std::int64_t Feed::firstHlc() const {
    if (m_span.first_hlc != 0) return m_span.first_hlc;
    return m_activity.empty() ? liveHlc() : m_activity.front().second * 1'000'000'000;
}

// A paused view keeps its position under a new number. If that position has been folded away, a time range around it is loaded. If the
// cluster cannot supply one, the view moves to the earliest available state.
void Feed::takeFolded(quint64 cutPlace) {
    m_shown = std::clamp(cutPlace, m_firstCut, m_total);
    emit advanced({{}, 0, m_shown, false, true, true});
    if (m_loading) return;  // the destination is outside this window
    if (cutPlace >= m_firstCut) return seek(m_shown);
    if (canAsk()) return travel({m_cut.hlc, refOf(m_cut)});
    seek(m_shown);
    emit cutFolded({});
}

void Feed::setLive() {
    m_inside->endReplay();
    m_steps = m_loading = false;
    m_backTo.reset();
    if (isLive()) return;
    m_paused = false;
    ++m_seekNumber;
    const bool far = std::exchange(m_far, false);
    if (far) m_inside->past.forget();
    m_stretch = {};
    m_view = m_newest;
    m_shown = m_total;
    emit advanced({{}, 0, m_total, false, true, far});
    emit timeChanged();
}

void Feed::pause() {
    if (plays()) {
        m_inside->play.stop();
        m_inside->held = true;
        emit timeChanged();
    }
    if (isPast()) return;
    m_paused = true;
    m_target = m_shown;
    m_cut = lastPosition();
    m_cutHlc = liveHlc();
    aimAt(m_cutHlc);
    emit timeChanged();
}

void Feed::togglePause() {
    if (isLive() || plays()) return pause();
    if (!m_inside->held) return setLive();
    m_inside->held = false;
    aimAt(0, true);
    m_inside->play.start();
    emit timeChanged();
}

void Feed::seek(quint64 events) {
    if (!m_far) return seekLive(events);
    m_loading = false;
    m_backTo.reset();
    m_target = std::clamp(events, m_stretch.firstCut, std::max<quint64>(m_stretch.firstCut, m_stretch.rows.size()));
    m_inside->past.seek(++m_seekNumber, m_target);
}

void Feed::seekLive(quint64 events) {
    const bool was = isLive();
    m_paused = true;
    m_loading = m_far;
    m_backTo.reset();
    m_target = std::clamp(events, m_firstCut, std::max(m_firstCut, m_total));
    m_inside->engine.seek(++m_seekNumber, m_target, m_generation);
    if (was) {
        m_cutHlc = liveHlc();
        emit timeChanged();
    }
}

void Feed::travel(const PastAim& aim) {
    if (isLive()) {
        m_paused = true;
        m_target = m_shown;
        m_cut = lastPosition();
        m_cutHlc = liveHlc();
    }
    m_loading = true;
    m_backTo.reset();
    m_inside->past.load(m_inside->client, ++m_seekNumber, aim);
    emit timeChanged();
}

void Feed::arrive(PastShown&& past) {
    if (past.number != m_seekNumber || isLive()) return;
    m_loading = false;
    if (past.error) {
        m_inside->endReplay();
        emit timeChanged();
        if (!m_far) seek(m_rows.lower_bound(windowHlc()));
        emit cutFolded(errorText(*past.error));
        return;
    }
    const bool renumbered = past.anew || !m_far;
    m_far = true;
    m_stretch = std::move(past.stretch);
    m_view = std::move(past.view);
    stand(past.events, renumbered);
}

// The view has arrived, and includes the first `events` events of the window.
void Feed::stand(quint64 events, bool renumbered) {
    m_view.introduce(m_newest);
    m_shown = m_target = events;
    m_cut = lastPosition();
    // The requested time may be long after this event, but the cut must stay before the next event.
    const bool last = m_shown >= rows().size();
    const std::int64_t until = last ? m_aimHlc : rows().row(rows().at(static_cast<std::size_t>(m_shown))).hlc - 1;
    m_cutHlc = m_shown == 0 && m_aimHlc == 0 ? until : std::max(m_cut.hlc, std::min(m_aimHlc, until));
    emit advanced({{}, 0, m_shown, false, true, renumbered});
    emit timeChanged();
}

// Sets the target time. 0 means the time of an event.
void Feed::aimAt(std::int64_t hlc, bool steps) {
    m_aimHlc = hlc;
    m_steps = steps;
}

void Feed::scrubTo(quint64 events) {
    m_inside->endReplay();
    aimAt(0);
    seek(events);
}

void Feed::scrubToFirst() {
    const std::int64_t first = m_span.first_hlc;
    if (first != 0 && first < windowHlc())
        scrubToTime(first);
    else if (m_far)
        scrubToTime(windowHlc());
    else
        scrubTo(0);
}

void Feed::scrubToTime(std::int64_t hlc) {
    m_inside->endReplay();
    aimAt(hlc);
    if (inWindow(hlc) || (!m_far && !canAsk())) return seek(rows().lower_bound(hlc + 1));
    if (hlc < windowHlc()) return travel({hlc});
    seekLive(m_rows.lower_bound(hlc + 1));
    m_backTo = hlc;
}

void Feed::scrubToEvent(const events::EventRef& event, std::int64_t hlc) {
    m_inside->endReplay();
    aimAt(0);
    const view::RowId here = rows().find(event);
    if (here != view::no_row) hlc = rows().row(here).hlc;
    if (hlc != 0) standBehind({hlc, event.node, event.incarnation, event.seq});
}

void Feed::standBehind(const events::Position& event) {
    const bool away = !inWindow(event.hlc) && canAsk();
    if (away && event.hlc < windowHlc()) return travel({event.hlc, refOf(event)});
    if (!away) return seek(rows().lower_bound(event) + 1);
    seekLive(m_rows.lower_bound(event) + 1);
    m_backTo = event.hlc;
}

bool Feed::hasOlder() const {
    if (!canAsk() || m_span.first_hlc == 0) return false;
    return m_far ? !m_stretch.first : m_span.first_hlc < windowHlc();
}

void Feed::readOn(int direction) {
    if (m_loading || (direction < 0 ? !hasOlder() : !m_far)) return;
    m_inside->endReplay();
    aimAt(0);
    if (direction < 0) return travel({.hlc = m_far ? m_stretch.fromHlc : windowHlc(), .event = {}, .by = 0, .end = true});
    if (m_stretch.untilHlc < windowHlc()) return travel({.hlc = m_stretch.untilHlc, .event = {}, .by = 0, .end = true});
    setLive();
}

void Feed::stepEvents(int by) {
    pause();
    aimAt(0, true);
    if (m_loading) return;
    const qint64 wanted = static_cast<qint64>(m_target) + by, most = static_cast<qint64>(totalEvents());
    bool older = wanted < static_cast<qint64>(firstCut()) && (m_far ? !m_stretch.first : firstCut() > 0);
    if (!m_far && by < 0 && hasOlder())  // earlier positions hold a snapshot of the state, not the events that led to it
        older = older || wanted <= 0 || rows().row(rows().at(static_cast<std::size_t>(wanted - 1))).hlc < windowHlc();
    const bool newer = m_far && wanted > most;
    if (newer && m_stretch.untilHlc >= windowHlc()) {
        seekLive(m_rows.lower_bound(m_cut) + 1 + static_cast<quint64>(by));
        m_backTo = m_cut.hlc;
    } else if ((older || newer) && canAsk()) {
        travel({m_cut.hlc, refOf(m_cut), by});
    } else {
        seek(static_cast<quint64>(std::clamp<qint64>(wanted, 0, most)));
    }
}

// The cuts after each event of the payment.
std::vector<quint64> Feed::cutsOf(const base::Xid& xid) const {
    std::vector<quint64> cuts;
    for (const view::RowId id : rows().rows_of(xid)) cuts.push_back(rows().position_of(id) + 1);
    return cuts;
}

// Finds an event of the payment outside the window shown, because the payment finished before it or continues after it. Searches from
// `from` on, or before it.
std::optional<events::Position> Feed::elsewhere(const base::Xid& xid, const events::Position& from, int direction) const {
    if (!canAsk()) return std::nullopt;
    std::optional<events::Position> found;
    for (const view::RowId id : m_rows.rows_of(xid)) {
        const events::Position one = m_rows.position(m_rows.row(id));
        if (direction < 0 && one < from) found = one;
        if (direction > 0 && one > from) {
            found = one;
            break;
        }
    }
    return found && !inWindow(found->hlc) ? found : std::nullopt;
}

void Feed::play(const base::Xid& xid, int stepMs) {
    const auto cuts = cutsOf(xid);
    const auto away = elsewhere(xid, {}, 1);
    if (cuts.empty() && !away) return;
    aimAt(0, true);
    m_inside->playing = xid;
    m_inside->held = false;
    m_inside->play.start(stepMs);
    if (away)
        standBehind(*away);
    else
        seek(cuts.front());
    emit timeChanged();
}

bool Feed::plays() const { return m_inside->play.isActive(); }

base::Xid Feed::held() const { return m_inside->held ? m_inside->playing : base::Xid(); }

void Feed::playOn() {
    if (m_loading || m_shown != m_target) return;  // the last one is not shown yet
    if (const auto away = m_far ? elsewhere(m_inside->playing, m_cut, 1) : std::nullopt) return standBehind(*away);
    const auto cuts = cutsOf(m_inside->playing);
    const auto next = std::upper_bound(cuts.begin(), cuts.end(), m_target);
    if (next == cuts.end())
        setLive();
    else
        seek(*next);
}

void Feed::stepPayment(const base::Xid& xid, int by) {
    pause();
    aimAt(0, true);
    if (m_loading) return;
    if (m_shown == m_target)
        if (const auto away = elsewhere(xid, m_cut, by)) return standBehind(*away);
    const auto cuts = cutsOf(xid);
    // After the payment's last event, continue with the other events.
    if (cuts.empty() || (by > 0 && m_target >= cuts.back())) {
        stepEvents(by);
        return;
    }
    if (by > 0) {
        seek(*std::upper_bound(cuts.begin(), cuts.end(), m_target));
    } else {
        const auto here = std::lower_bound(cuts.begin(), cuts.end(), m_target);
        seek(here == cuts.begin() ? cuts.front() - 1 : *std::prev(here));
    }
}

void Feed::askSpan() {
    auto* inside = m_inside.get();
    if (!inside->client || --inside->untilSpan > 0) return;
    inside->untilSpan = indexing() ? indexing_every_s : span_every_s;
    inside->pool.start([this, client = inside->client] {
        auto span = client->history_span();
        if (!span.ok()) return;  // the bar shows what is in memory
        auto known = std::make_shared<client::HistorySpan>(std::move(*span));
        QMetaObject::invokeMethod(
            this,
            [this, client, known] {
                if (client != m_inside->client) return;
                m_span = std::move(*known);
                if (m_span.first_hlc != 0 && m_span.indexed_hlc == 0) m_inside->untilSpan = indexing_every_s;  // not resumed yet
                m_wholeHlc = std::min(m_wholeHlc, std::max(m_span.delivered_from_hlc, m_span.recent_from_hlc));
                m_oldMarks.clear();
                std::vector<base::NodeId> down;
                for (const auto& event : m_span.marks)
                    if (const auto mark = markOf(event, down)) m_oldMarks.push_back(*mark);
                emit spanChanged();
            },
            Qt::QueuedConnection);
    });
}

}  // namespace indoubt::console::feed
