// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/payments_begun.h"

#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"

namespace indoubt::console::feed {

namespace {
// Delivered events reach the logs shortly afterwards. It takes longer while the logs are being read again.
constexpr int on_disk_s = 2, again_s = 10, again_most_s = 320;
}  // namespace

PaymentsBegun::PaymentsBegun(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.feed, &Feed::secondPassed, this, &PaymentsBegun::look);
    connect(context.feed, &Feed::advanced, this, [this](const FeedDelta& delta) {
        if (!delta.restarted) return;
        m_before.reset();
        m_counted = {};
        m_wait = 0;
        m_patience = again_s;
    });
}

bool PaymentsBegun::deliveredAll() const {
    const Feed& feed = *m_context.feed;
    return feed.wholeHlc() == 0 || (feed.span().first_hlc != 0 && feed.wholeHlc() <= feed.span().first_hlc);
}

bool PaymentsBegun::canBeRead() const {
    const auto& nodes = m_context.feed->newest().nodes();
    return std::none_of(nodes.begin(), nodes.end(),
                        [](const view::NodeRow& row) { return row.coordinator && row.state == view::NodeState::down; });
}

std::optional<quint64> PaymentsBegun::count() const {
    const Feed& feed = *m_context.feed;
    const quint64 here = feed.view().begun();
    if (feed.isFar()) {
        const bool delivered = feed.view().flow_since() != 0 || feed.stretch().first;
        return delivered && (feed.stretch().missing.isEmpty() || canBeRead()) ? std::optional(here) : std::nullopt;
    }
    if (deliveredAll()) return here;
    if (!m_before) return std::nullopt;
    return static_cast<quint64>(static_cast<qint64>(here) + *m_before);
}

void PaymentsBegun::look() {
    const Feed& feed = *m_context.feed;
    if (!canBeRead()) {  // query soon after the logs become readable
        m_wait = on_disk_s;
        m_patience = again_s;
    }
    if (m_busy || deliveredAll() || !canBeRead() || !feed.connected() || feed.reading() || feed.span().first_hlc == 0 ||
        !m_context.executor->hasClient())
        return;
    const view::View& newest = feed.newest();
    if (m_before && newest.gaps() == m_counted.gaps) return;
    if (m_counted.atHlc == 0) {
        m_counted = {newest.last_hlc(), newest.begun(), newest.gaps()};
        m_wait = on_disk_s;
    } else if (--m_wait <= 0) {
        ask();
    }
}

void PaymentsBegun::ask() {
    m_busy = true;
    const auto count = [at = m_counted.atHlc](client::OperatorClient& client) -> base::Result<quint64> {
        const auto moment = client.moment(at, 2);
        if (!moment) return moment.error();
        view::View then;
        for (const auto& event : moment->state) then.fold(event);
        for (const auto& event : moment->events)
            if (event.hlc <= at) then.fold(event);
        if (then.flow_since() == 0 && !moment->first) return base::unavailable(moment->missing);
        return quint64{then.begun()};
    };
    m_context.executor->run(this, {}, count, [this, of = m_counted](const auto& delivered) {
        m_busy = false;
        m_wait = m_patience = std::min(std::max(2 * m_patience, again_s), again_most_s);  // back off while reading catches up
        if (of.atHlc != m_counted.atHlc || !delivered.ok()) return;
        m_before = static_cast<qint64>(*delivered) - static_cast<qint64>(of.here);
        m_patience = 0;
        m_counted.atHlc = 0;
        emit changed();
    });
}

}  // namespace indoubt::console::feed
