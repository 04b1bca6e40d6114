// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_history.h"

#include <QScrollBar>
#include <utility>

#include "feed/text/wording.h"

namespace indoubt::console::log {

LogHistory::LogHistory(const feed::Context& context, LogTable* table, OlderEvents* older, const LogFilter* scan)
    : m_feed(*context.feed), m_session(*context.session), m_table(table), m_model(table->events()), m_older(older), m_scan(scan) {
    connect(older, &OlderEvents::grown, this, &LogHistory::showOlder);
    connect(context.feed, &feed::Feed::spanChanged, this, &LogHistory::readAhead);
    connect(table->verticalScrollBar(), &QScrollBar::actionTriggered, this, &LogHistory::onScrolled);
    connect(table->verticalScrollBar(), &QScrollBar::valueChanged, this, &LogHistory::readAhead);
}

// The events of the selected payment are always complete in memory, so they need no search.
void LogHistory::setFilter(const view::Filter& filter, const QString& text, bool periodic) {
    if (filter.empty() || m_table->mode() == LogMode::OnePayment) return m_older->forget();
    const bool same = m_older->asked() && m_older->filter() == text && m_askedAsOfHlc == m_feed.pastHlc();
    m_askedAsOfHlc = m_feed.pastHlc();
    if (same)
        m_older->follow();
    else if (!periodic)
        m_older->ask(filter, text);
}

void LogHistory::showOlder() {
    const bool end = m_table->follows() && (m_table->atEnd() || m_model->rowCount() == 0);
    const int top = m_table->topRow(), before = m_model->olderRows();
    m_model->showOlder(m_older->rows(), [older = m_older](const base::Xid& xid) { return older->payment(xid); });
    if (m_model->sort()) return;  // the next sort includes them
    const int added = m_model->olderRows() - before;
    if (added > 0) emit rowsAdded();  // before scrolling, because an empty table is hidden
    if (end)
        m_table->followEnd();
    else if (added > 0 && top >= 0)
        m_table->scrollRowToTop(top + added);
    readAhead();
}

void LogHistory::readAhead() {
    constexpr int ahead = 50;
    if (!m_older->asked() || !m_table->active() || m_scan->running() || !m_feed.hasOlder()) return;
    m_older->follow();
    if (m_table->topRow() < ahead) m_older->want(m_older->count() + ahead);
}

// Only the user's scrolling triggers this. Leaving the end stops following and returning to it resumes. Scrolling past either end of the
// list moves to the adjacent time range.
void LogHistory::onScrolled() {
    if (m_model->sort()) return;  // the ends of a sorted list are not points in time
    const QScrollBar* bar = m_table->verticalScrollBar();
    const bool end = bar->sliderPosition() >= bar->maximum(), top = bar->sliderPosition() <= bar->minimum();
    if (!end)
        m_table->stopFollowing();
    else if (m_table->mode() == LogMode::Causal && !m_feed.isFar())
        m_table->setMode(LogMode::Follow);
    if (top && !end && !m_older->asked())  // a filtered list grows upwards by itself
        readOn(-1);
    else if (end && !top && m_feed.isFar())
        readOn(1);
}

void LogHistory::readOn(int direction) {
    if (m_feed.loading() || (direction < 0 ? !m_feed.hasOlder() : !m_feed.isFar())) return;
    m_table->stopFollowing();
    const int top = m_table->topRow();
    if (top >= 0 && top < m_model->rowCount()) m_topEvent = m_model->rowsOf(m_model->idAt(top)).position(m_model->row(m_model->idAt(top)));
    m_feed.readOn(direction);
}

bool LogHistory::restorePosition() {
    if (!m_topEvent || m_feed.loading()) return false;
    const events::Position top = *std::exchange(m_topEvent, std::nullopt);
    const view::EventRows& rows = m_model->rows();
    if (m_model->rowCount() == 0 || rows.size() == 0) return false;
    m_table->scrollRowToTop(m_model->rowNear(rows.at(std::min(rows.lower_bound(top), rows.size() - 1))));
    return true;
}

QString LogHistory::rangeText() const {
    if (m_feed.loading()) return tr(", reading from disk");
    if (!m_feed.isFar() && !m_feed.hasOlder()) return {};
    const auto zone = m_session.zone();
    const std::int64_t now = m_feed.liveHlc(), from = m_feed.isFar() ? m_feed.stretch().fromHlc : m_feed.windowHlc();
    return tr(", %1 to %2 of %3")
        .arg(feed::momentText(from, now, zone), feed::timeText(m_feed.nowHlc(), zone, feed::Precision::Seconds),
             feed::ageText(now - m_feed.firstHlc()));
}

}  // namespace indoubt::console::log
