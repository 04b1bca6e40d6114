// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/log_follower.h"

#include "cluster/history/open_orders.h"
#include "view/fold/history_gaps.h"

namespace indoubt::cluster {

events::Event sync_after(const events::Event& record) {
    events::Event sync;
    sync.kind = events::EventKind::sync;
    sync.node = record.node;
    sync.incarnation = record.incarnation;
    sync.lsn = record.lsn;
    sync.hlc = sync.at_ns = record.hlc + 1;
    return sync;
}

LogFollower::LogFollower(const events::Event& last)
    : m_last(std::make_shared<const events::Event>(last)),
      m_reported_lsn(last.lsn),
      m_incarnation(last.incarnation),
      m_hlc(last.hlc),
      m_running(last.lsn > 0) {}

bool LogFollower::confirm(std::uint64_t lsn, Output& out) {
    if (lsn > appended_lsn()) return false;
    for (; m_last->lsn < lsn; m_unsynced.pop_front()) out.mirror.push_back(m_last = m_unsynced.front());
    return true;
}

void LogFollower::end_page(Output& out) {
    if (std::exchange(m_reported_lsn, m_last->lsn) < m_last->lsn) out.view.push_back(sync_after(*m_last));
}

// The time of the crash is unknown, so it is placed just after the last sign of life.
void LogFollower::infer_crash(std::int64_t before_hlc, Output& out) {
    if (!std::exchange(m_running, false)) return;
    out.view.push_back(view::synthetic_event(events::EventKind::crash, m_last->node,
                                             std::min(std::max(m_hlc, m_contact_hlc) + 2, before_hlc - 1),
                                             msg("it stopped while the gateway had no contact with its host")));
    out.view.back().incarnation = m_incarnation;
}

bool LogFollower::stored(events::Event&& record, Output& out) {
    if (record.lsn != m_last->lsn + 1 || !record.record()) return false;
    if (!m_unsynced.empty() && events::position(*m_unsynced.front()) == events::position(record)) {
        confirm(record.lsn, out);
        // A forced record takes effect in the view with its sync, which must precede the later records.
        if (m_unsynced.empty()) {
            end_page(out);
            out.view.back().hlc = out.view.back().at_ns = m_hlc + 1;
        }
        return true;
    }
    // A node that crashes before its INCARNATION record is durable uses the same number again.
    if (record.incarnation != m_incarnation || !m_running || !m_unsynced.empty()) {
        infer_crash(record.hlc - 1, out);
        events::Event restart = view::synthetic_event(
            events::EventKind::restart, record.node, record.hlc - 1,
            record.lsn == 1 ? msg("first start") : msg("it restarted while the gateway had no contact with its host"));
        restart.incarnation = m_incarnation = record.incarnation;
        restart.seq = 1;
        restart.lsn = m_reported_lsn = m_last->lsn;
        out.view.push_back(std::move(restart));
        m_running = true;
    }
    m_unsynced.clear();
    m_hlc = std::max(m_hlc, record.hlc);
    out.view.push_back(replayed(record));
    out.mirror.push_back(m_last = std::make_shared<const events::Event>(std::move(record)));
    return true;
}

bool LogFollower::resume(NodePosition&& position, Output& out) {
    m_diverged = position.diverged || !position.unreadable.empty();
    if (!m_diverged && position.synced_lsn != m_last->lsn) return false;
    if (!position.started) {
        m_unsynced.clear();
        infer_crash(INT64_MAX, out);
    }
    const std::int64_t seen_hlc = m_live_hlc;
    for (events::Event& event : position.events) {
        // stored() has already reported a restart after which a record became durable.
        const bool restarts = event.kind == events::EventKind::restart;
        if (event.hlc <= seen_hlc || (restarts && event.lsn < m_last->lsn)) continue;
        if (restarts && !m_diverged) infer_crash(event.hlc, out);
        if (!live(std::move(event), out)) return false;
    }
    return true;
}

bool LogFollower::live(events::Event&& event, Output& out) {
    using events::EventKind;
    if (m_diverged && event.kind != EventKind::crash) return true;
    if (event.kind == EventKind::append) {
        if (event.lsn != appended_lsn() + 1) return false;
        m_unsynced.push_back(std::make_shared<const events::Event>(event));
    } else if (event.kind == EventKind::sync || event.kind == EventKind::restart) {
        if (!confirm(event.lsn, out)) return false;
        m_reported_lsn = m_last->lsn;
    }
    if (event.kind == EventKind::restart) {
        m_unsynced.clear();
        m_incarnation = event.incarnation;
    }
    if (event.kind == EventKind::restart || event.kind == EventKind::crash) m_running = event.kind == EventKind::restart;
    m_live_hlc = std::max(m_live_hlc, event.hlc);
    m_hlc = std::max(m_hlc, event.hlc);
    out.view.push_back(std::move(event));
    return true;
}

}  // namespace indoubt::cluster
