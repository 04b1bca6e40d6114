// SPDX-License-Identifier: GPL-3.0-or-later
// Slows the console's polls and repaints while they cannot show anything new. The event stream stays open, and any event ends the pause.
#include <QEvent>
#include <utility>

#include "feed/session/steady.h"
#include "feed/stream/feed_inside.h"

namespace indoubt::console::feed {

bool Feed::mayIdle() const {
    constexpr std::int64_t quiet_ns = 15'000'000'000;
    if (steadyNs() - m_inside->activeAtNs < quiet_ns || !connected() || !isLive() || reading() || indexing()) return false;
    // The health of hosts is polled, so no event would report a change.
    return m_hosts.empty() && m_newest.open_transactions().empty() && newestCauses().empty();
}

void Feed::setIdle(bool idle) {
    if (std::exchange(m_idle, idle) == idle) return;
    m_inside->second.setInterval(idle ? Inside::idle_ms : Inside::second_ms);
    m_inside->ask.setInterval(idle ? Inside::idle_ms : Inside::ask_ms);
    emit idleChanged();
}

void Feed::noteActivity() {
    m_inside->activeAtNs = steadyNs();
    if (!m_idle) return;
    setIdle(false);
    askClock();
    QMetaObject::invokeMethod(this, &Feed::secondPassed, Qt::QueuedConnection);
}

bool Feed::eventFilter(QObject* /*watched*/, QEvent* event) {
    switch (event->type()) {
        case QEvent::KeyPress:
        case QEvent::MouseButtonPress:
        case QEvent::MouseMove:
        case QEvent::Wheel:
        case QEvent::WindowActivate:
            noteActivity();
            break;
        default:
            break;
    }
    return false;
}

}  // namespace indoubt::console::feed
