// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/watermark_clock.h"

#include <algorithm>

namespace indoubt::view {

void WatermarkClock::reach(std::int64_t hlc, std::int64_t at) {
    if (hlc < m_watermark) return;
    m_watermark = hlc;
    m_watermark_at = at;
}

// A view that has the newest event is complete up to the watermark. Otherwise events are in transit and time stops; it never goes back.
void WatermarkClock::compare(std::int64_t at) {
    const bool waits = m_heard < m_clock.newest_hlc;
    if (waits && !m_waits && m_watermark != 0) reach(hlc(at), at);
    if (!waits) reach(m_clock.watermark_hlc, at);
    m_waits = waits;
}

void WatermarkClock::heard(std::int64_t newest_hlc, std::int64_t at) {
    if (newest_hlc <= m_heard) return;
    m_heard = newest_hlc;
    reach(newest_hlc, at);
    if (m_waits) compare(at);
}

// The remote clock was read between request and reply. An earlier estimate of the offset is kept if it lies within those bounds.
void WatermarkClock::answered(const Clock& clock, std::int64_t asked_at, std::int64_t came_at, std::int64_t pause_ns) {
    const std::int64_t least = clock.now_hlc - came_at, most = clock.now_hlc - asked_at;
    m_ahead = m_answered ? std::clamp(m_ahead, least, std::max(least, most)) : least;
    m_answered = true;
    m_clock = clock;
    compare(came_at);
    m_pause_ns = pause_ns;
}

std::int64_t WatermarkClock::now(std::int64_t at) const { return std::max(at + m_ahead, m_watermark); }

std::int64_t WatermarkClock::hlc(std::int64_t at) const {
    if (m_watermark == 0) return now(at);  // the view has no events yet
    if (m_waits) return m_watermark;
    return std::min(m_watermark + std::clamp<std::int64_t>(at - m_watermark_at, 0, runs_on_ns + m_pause_ns), now(at));
}

}  // namespace indoubt::view
