// SPDX-License-Identifier: GPL-3.0-or-later
// The current time of the cluster, and that of the view, which may lag.
#include <algorithm>
#include <utility>

#include "feed/session/steady.h"
#include "feed/stream/feed_inside.h"
#include "feed/text/localized.h"

namespace indoubt::console::feed {

namespace {
constexpr std::int64_t day_ns = 86'400'000'000'000;
constexpr std::int64_t behind_from_ns = 3'000'000'000, behind_until_ns = 1'500'000'000;
}  // namespace

std::int64_t Feed::runningHlc() const {
    if (m_attached && m_watermark.known()) return m_reading ? m_watermark.now(steadyNs()) : m_watermark.hlc(steadyNs());
    const std::int64_t wall = m_wallNs(), since = m_lastHlc ? m_lastHlc + (steadyNs() - m_lastHlcAtNs) : 0;
    // Simulated and recorded time is far from the wall clock, so follow the events alone. An attached cluster is always in the present,
    // however long it has been idle.
    if (!m_attached && m_lastHlc && wall - m_lastHlc > day_ns) return since;
    return std::max(wall, since);  // a clock behind the cluster's would give negative ages
}

std::int64_t Feed::lagNs() const { return m_attached && m_watermark.known() && !m_reading ? m_watermark.late_ns(steadyNs()) : 0; }

bool Feed::behind() const { return m_behind && lagNs() > behind_until_ns; }

void Feed::heard(const Publication& news) {
    const std::int64_t now = steadyNs();
    m_watermark.heard(news.heardHlc, now);
    m_lastHlc = news.lastHlc;
    m_lastHlcAtNs = now;
    if (m_connection != m_stream) contact(m_stream);
}

void Feed::askClock() {
    auto* inside = m_inside.get();
    if (!inside->client || inside->asks) return;
    inside->asks = true;
    inside->clock.start([this, client = inside->client] {
        const std::int64_t asked = steadyNs();
        const auto clock = client->clock();
        const std::int64_t came = steadyNs();
        QMetaObject::invokeMethod(
            this,
            [this, client, clock, asked, came] {
                m_inside->asks = false;
                if (client == m_inside->client) clockReceived(clock, asked, came);
            },
            Qt::QueuedConnection);
    });
}

// With neither an answer nor events, the cluster counts as unreachable even though no connection has failed. Its process may be suspended.
void Feed::clockReceived(const base::Result<client::ClusterClock>& clock, std::int64_t askedAtNs, std::int64_t cameAtNs) {
    setIdle(clock && clock->now_hlc - clock->watermark_hlc < behind_until_ns && mayIdle());
    if (clock) {
        const std::int64_t pause = m_idle ? Inside::idle_ms * 1'000'000LL : 0;
        m_watermark.answered({clock->now_hlc, clock->watermark_hlc, clock->newest_hlc}, askedAtNs, cameAtNs, pause);
        if (m_connection != m_stream) contact(m_stream);
    } else if (clock.error().code == base::ErrorCode::unauthenticated) {
        m_inside->ask.stop();  // until the stream is back
        m_rejectedPayments = true;
        contact(m_stream.isEmpty() ? localized(clock.error().message) : m_stream);
    } else if (clock.error().code == base::ErrorCode::deadline_exceeded && m_connection.isEmpty() && m_lastHlcAtNs < askedAtNs) {
        contact(tr("The cluster is not responding."));
    }
    m_behind = connected() && lagNs() > (m_behind ? behind_until_ns : behind_from_ns);
}

void Feed::contact(const QString& trouble) {
    const bool was = m_connection.isEmpty();
    const std::int64_t now = runningHlc();
    m_connection = trouble;
    if (trouble.isEmpty() && !was) m_inside->untilSpan = 0;  // the daemon may have recorded an outage
    if (trouble.isEmpty() && std::exchange(m_rejectedPayments, false) && m_attached) m_inside->ask.start();
    m_lostHlc = m_connection.isEmpty() ? 0 : was && m_lastHlc ? now : m_lostHlc;
    emit connectionChanged(m_connection);
}

}  // namespace indoubt::console::feed
