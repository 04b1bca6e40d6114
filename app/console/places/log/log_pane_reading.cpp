// SPDX-License-Identifier: GPL-3.0-or-later
// The log goes on where memory ends: before the first line stand older events, which the cluster has on disk.
#include <QPushButton>
#include <QScrollBar>

#include "feed/text/wording.h"
#include "places/log/log_model.h"
#include "places/log/log_pane.h"
#include "places/log/older_events.h"
#include "ui/theme/style.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::log {

void LogPane::addReading() {
    m_older = widgets::iconButton(theme::Glyph::StepBack, tr("Older events"), this);
    m_newer = widgets::iconButton(theme::Glyph::StepForward, tr("Newer events"), this);
    auto* jump = widgets::iconButton(theme::Glyph::Clock, tr("Go to a time"), this);
    m_older->setObjectName(QStringLiteral("logOlder"));
    m_newer->setObjectName(QStringLiteral("logNewer"));
    for (QPushButton* button : {m_older, m_newer, jump}) m_head->addRight(button);
    connect(m_older, &QPushButton::clicked, this, [this] { readOn(-1); });
    connect(m_newer, &QPushButton::clicked, this, [this] { readOn(1); });
    connect(jump, &QPushButton::clicked, this, [this] { context().navigator->run(QStringLiteral("time.go")); });
    const auto show = [this] {
        m_older->setEnabled(!feed().loading() && feed().hasOlder());
        m_newer->setEnabled(!feed().loading() && feed().isFar());
    };
    const auto showAll = [this, show] {
        show();
        m_countsNow.ask();
    };
    connect(&feed(), &feed::Feed::timeChanged, this, showAll);
    connect(&feed(), &feed::Feed::spanChanged, this, showAll);
    show();
    connect(m_past, &OlderEvents::grown, this, &LogPane::showPast);
    connect(m_past, &OlderEvents::changed, this, [this] { m_countsNow.ask(); });
    connect(&feed(), &feed::Feed::spanChanged, this, &LogPane::lookBack);
}

// Of one payment everything is told anyway. Memory that has let go of old events changes no question.
void LogPane::askPast(bool again) {
    if (m_compiled.empty() || m_mode == LogMode::OnePayment) return m_past->forget();
    const bool same = m_past->asked() && m_past->filter() == m_text && m_pastState == feed().pastHlc();
    m_pastState = feed().pastHlc();
    if (same)
        m_past->follow();
    else if (!again)
        m_past->ask(m_compiled, m_text);
}

void LogPane::showPast() {
    const bool end = m_mode == LogMode::Follow && (m_table->atEnd() || m_model->rowCount() == 0);
    const int top = m_table->rowAt(1), before = m_model->olderRows();
    m_model->showOlder(m_past->rows(), [past = m_past](const base::Xid& xid) { return past->payment(xid); });
    if (m_model->sort()) return;  // they come in when it is put in order again
    const int more = m_model->olderRows() - before;
    if (more > 0) showCounts();  // an empty list had no room
    if (end) {
        m_table->followEnd();
    } else if (more > 0 && top >= 0) {
        m_table->doItemsLayout();  // or the scroll bar ends where the shorter list did
        m_table->scrollTo(m_model->index(top + more, 0), QAbstractItemView::PositionAtTop);
    }
    lookBack();
}

void LogPane::lookBack() {
    constexpr int ahead = 50;
    if (!m_past->asked() || !m_active || m_filter->running() || !feed().hasOlder()) return;
    m_past->follow();
    if (m_table->rowAt(1) < ahead) m_past->want(m_past->count() + ahead);
}

// Scrolling away from the end is the wish to stand still; coming back to it, the wish to follow. Only a hand triggers actions: the wheel,
// the slider, a click beside it. Who pulls beyond the first line wants what was before.
void LogPane::scrolled() {
    if (m_model->sort()) return;  // its ends are those of a column
    const QScrollBar* bar = m_table->verticalScrollBar();
    const bool end = bar->sliderPosition() >= bar->maximum(), top = bar->sliderPosition() <= bar->minimum();
    if (!end && m_mode == LogMode::Follow)
        setMode(LogMode::Causal);
    else if (end && m_mode == LogMode::Causal && !feed().isFar())
        setMode(LogMode::Follow);
    if (top && !end && !m_past->asked())  // else the list itself goes on
        readOn(-1);
    else if (end && !top && feed().isFar())
        readOn(1);
}

void LogPane::readOn(int direction) {
    if (feed().loading() || (direction < 0 ? !feed().hasOlder() : !feed().isFar())) return;
    if (m_mode == LogMode::Follow) setMode(LogMode::Causal);
    const int top = m_table->rowAt(1);
    if (top >= 0 && top < m_model->rowCount()) m_read = m_model->rowsOf(m_model->idAt(top)).position(m_model->row(m_model->idAt(top)));
    feed().readOn(direction);
}

bool LogPane::standAgain() {
    if (!m_read || feed().loading()) return false;
    const events::Position read = *std::exchange(m_read, std::nullopt);
    const view::EventRows& rows = m_model->rows();
    if (m_model->rowCount() == 0 || rows.size() == 0) return false;
    const view::RowId near = rows.at(std::min(rows.lower_bound(read), rows.size() - 1));
    m_table->doItemsLayout();  // or the scroll bar ends where the stretch before did
    m_table->scrollTo(m_model->index(m_model->rowNear(near), 0), QAbstractItemView::PositionAtTop);
    return true;
}

QString LogPane::rangeText() const {
    if (feed().loading()) return tr(", reading from disk");
    if (!feed().isFar() && !feed().hasOlder()) return {};
    const auto zone = context().session->zone();
    const std::int64_t now = feed().liveHlc(), from = feed().isFar() ? feed().stretch().fromHlc : feed().windowHlc();
    return tr(", %1 to %2 of %3")
        .arg(feed::momentText(from, now, zone), feed::timeText(feed().nowHlc(), zone, feed::Precision::Seconds),
             feed::ageText(now - feed().firstHlc()));
}

}  // namespace indoubt::console::log
