// SPDX-License-Identifier: GPL-3.0-or-later
// Polls the cluster for the health of its hosts and disks, which is not part of the event stream.
#include <utility>

#include "alerts/rules/findings.h"
#include "feed/session/steady.h"
#include "feed/stream/feed_inside.h"

namespace indoubt::console::feed {

std::vector<view::Cause> Feed::newestCauses() const {
    auto all = isLive() && m_shown == m_total ? causes() : m_newestCauses.of(m_newest, m_total, liveHlc());
    rules::add_unlogged_causes(m_newest, all, rules::findings_of_hosts(m_hosts, m_hostedNodes, liveHlc()));
    return all;
}

void Feed::askHosts() {
    if (!m_inside->client || outOfTouch() || !std::exchange(m_inside->pollsHosts, false)) return;
    m_inside->pool.start([this, client = m_inside->client] {
        const auto take = [this, client, info = client->info()] {
            if (client != m_inside->client) return;
            m_inside->pollsHosts = true;
            if (!info) return;
            m_hosts = info->hosts;
            m_hostedNodes = info->nodes;
            if (m_hosts.empty() || !m_watermark.known() || !std::exchange(m_inside->newStream, false)) return;
            // This computer's clock may differ from the cluster's, and each gateway keeps a different range of events in memory.
            m_wholeHlc = m_watermark.now(steadyNs());
            m_inside->untilSpan = 0;
        };
        QMetaObject::invokeMethod(this, take, Qt::QueuedConnection);
    });
}

}  // namespace indoubt::console::feed
