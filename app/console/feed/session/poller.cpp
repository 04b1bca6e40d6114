// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/session/poller.h"

#include <algorithm>
#include <utility>

namespace indoubt::console::feed {

Poller::Poller(qint64 pauseLeastMs, std::function<void()> ask) : m_pauseLeastMs(pauseLeastMs), m_ask(std::move(ask)) {
    m_timer.setSingleShot(true);
    m_timer.callOnTimeout([this] {
        m_pause = {};  // A coarse timer may fire a little early.
        askIfDue();
    });
}

void Poller::poll() {
    if (!m_busy && !pausing()) request();
}

void Poller::request() {
    m_due = true;
    if (!m_awaited.isValid()) m_awaited.start();
    if (!m_timer.isActive()) askIfDue();
}

void Poller::restart() {
    ++m_round;
    m_timer.stop();
    m_pause = {};
    m_awaited.invalidate();
    m_lastCallMs = 0;
    m_busy = m_due = m_failed = m_replaced = false;
}

void Poller::replace() {
    m_replaced = true;
    if (!m_busy) endReplaced();
}

void Poller::endReplaced() {
    restart();
    request();
}

void Poller::askIfDue() {
    if (!m_due || m_busy) return;
    if (pausing()) return m_timer.start(static_cast<int>(m_pause.remainingTime()));
    m_due = false;
    m_ask();
    if (!m_busy && !m_due) m_awaited.invalidate();
}

void Poller::begin() {
    m_timer.stop();
    m_busy = true;
    m_calling.start();
    if (!m_awaited.isValid()) m_awaited.start();
}

qint64 Poller::pauseAfter(qint64 callMs, qint64 previousCallMs, qint64 leastMs) {
    constexpr qint64 factor = 4;
    return std::min(std::max(factor * std::min(callMs, previousCallMs), leastMs), pauseMostMs);
}

void Poller::end(bool succeeded) {
    constexpr qint64 pause_after_failure_ms = 2000;
    const qint64 callMs = m_calling.elapsed(), leastMs = succeeded ? m_pauseLeastMs : std::max(m_pauseLeastMs, pause_after_failure_ms);
    m_pause.setRemainingTime(pauseAfter(callMs, std::exchange(m_lastCallMs, callMs), leastMs));
    m_busy = false;
    m_failed = !succeeded;
    m_awaited.invalidate();
    if (m_due) request();
}

}  // namespace indoubt::console::feed
