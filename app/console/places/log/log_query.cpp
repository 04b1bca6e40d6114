// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_query.h"

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/filter/written_limit.h"

namespace indoubt::console::log {

using feed::qs;

LogQuery::LogQuery(const feed::Context& context, LogTable* table, LogFilter* scan, LogHistory& history, LogSorter& sorter)
    : m_context(context),
      m_feed(*context.feed),
      m_table(table),
      m_model(table->events()),
      m_scan(scan),
      m_history(history),
      m_sorter(sorter) {
    connect(scan, &LogFilter::part, this, &LogQuery::takePart);
    connect(context.feed, &feed::Feed::advanced, this, &LogQuery::onAdvanced);
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (m_table->active() && (m_late || view::answers_change(m_filter)) && m_fullScans.due() && !running() && !m_sorter.running())
            refilter(true);
    });
    connect(context.selection, &feed::Selection::paymentChanged, this, [this] {
        if (m_table->mode() == LogMode::OnePayment) refilter();
    });
}

void LogQuery::setText(const QString& text) {
    m_text = text;
    refilter();
}

void LogQuery::catchUp() {
    if (m_stale) refilter();
}

QString LogQuery::fullText() const {
    if (m_table->mode() != LogMode::OnePayment) return m_text;
    const QString xid =
        m_context.selection->xid().empty() ? QStringLiteral("xid:none") : QStringLiteral("xid:") + qs(m_context.selection->xid().text());
    return m_text.trimmed().isEmpty() ? xid : QStringLiteral("%1 (%2)").arg(xid, m_text);
}

FilterJob LogQuery::job(std::size_t from) const {
    FilterJob job;
    job.filter = m_filter;
    job.rows = m_feed.rows();
    job.view = m_feed.view();
    job.from = from;
    job.to = std::min<std::size_t>(m_feed.shownEvents(), job.rows.size());
    job.now_hlc = m_feed.nowHlc();
    job.zone = feed::clockOf(m_context.session->zone());
    job.actor = m_context.session->actor();
    job.watched = m_context.session->watched();
    job.whole = from == 0;
    return job;
}

void LogQuery::refilter(bool periodic) {
    m_stale = m_late = false;
    m_periodic = periodic;
    view::FilterError error;
    const std::string text = fullText().toStdString();
    view::Filter compiled;
    if (!view::Filter::parse(text, compiled, error)) return emit invalid(feed::localized(error.message));
    m_filter = compiled;
    m_history.setFilter(m_filter, m_text, periodic);
    if (m_filter.empty()) {
        m_scan->cancel();
        const bool end = m_table->follows();
        const bool chosen = m_table->hasShownEvent();
        m_model->showAll(m_feed.rows(), m_feed.shownEvents(), m_model->isFiltered() || m_model->rowCount() == 0);
        if (end)
            m_table->followEnd();
        else if (chosen)
            m_table->followSelection();
        emit changed();
        return;
    }
    m_fullScans.start();
    FilterJob all = job(0);
    all.early = !periodic;
    m_scan->start(std::move(all));
    emit changed();
}

void LogQuery::onAdvanced(const feed::FeedDelta& delta) {
    if (delta.renumbered) {  // old events were dropped, so all earlier row ids are invalid
        m_scan->cancel();
        m_model->showAll({}, 0, true);
        m_scanned = 0;
        m_scannedLast = view::no_row;
    }
    if (!m_table->active()) {
        m_stale = true;
        return;
    }
    if (delta.reset) {
        if (!m_filter.empty()) return refilter();
        const bool end = m_table->follows() && (m_table->atEnd() || !m_table->holds());
        m_model->showAll(m_feed.rows(), m_feed.shownEvents(), true);
        if (m_history.restorePosition()) return emit changed();
        if (end)
            m_table->followEnd();
        else
            m_table->followSelection();
        emit changed();
        return;
    }
    if (m_filter.empty()) {
        const bool end = m_table->follows() && m_table->atEnd();
        if (delta.reordered && !m_model->isFiltered()) {
            m_model->showShifted(m_feed.rows(), m_feed.shownEvents(), delta.firstRow);
            const view::RowId chosen =
                m_context.selection->event().empty() ? view::no_row : m_model->rows().find(m_context.selection->event());
            if (chosen != view::no_row && m_table->currentIndex().isValid() && m_model->rowOf(chosen) != m_table->currentIndex().row())
                m_table->followSelection();
        } else {
            m_model->showAll(m_feed.rows(), m_feed.shownEvents(), false);
        }
        if (end) m_table->followEnd();
        emit grown();
    } else {
        m_late = m_late || delta.reordered;
        filterNew();
    }
}

void LogQuery::filterNew() {
    if (m_scan->running()) return;
    if (m_scannedLast != view::no_row) m_scanned = m_feed.rows().position_of(m_scannedLast) + 1;
    if (m_scanned < m_feed.shownEvents()) m_scan->start(job(m_scanned));
}

void LogQuery::takePart(const FilterPart& part) {
    const bool end = m_table->follows() && (m_table->atEnd() || m_model->rowCount() == 0 || (part.whole && !m_periodic));
    if (part.whole && part.first) {
        // A filter on ages is repeated every second, and an unchanged result must not disturb the list.
        if (!(part.last && m_model->isFiltered() && part.matches == m_model->matches())) replaceMatches(part);
    } else {
        m_model->appendMatches(part.rows, part.matches);
    }
    m_scanned = part.scanned;
    m_scannedLast = part.scanned > 0 ? part.rows.at(part.scanned - 1) : view::no_row;
    if (part.whole && part.last) m_fullScans.finish();
    if ((!part.last || !m_history.restorePosition()) && end) m_table->followEnd();
    emit changed();
    if (part.last) filterNew();
    if (part.last) m_history.readAhead();
}

void LogQuery::replaceMatches(const FilterPart& part) {
    if (m_periodic && m_model->sort()) {
        m_model->takeMatches(part.rows, part.matches);
        return m_sorter.matchesChanged();
    }
    // A periodic scan keeps the top row in place.
    const int top = m_periodic ? m_table->topRow() : -1;
    const view::RowId read = top < 0 ? view::no_row : m_model->idAt(top);
    const bool chosen = m_table->hasShownEvent();
    m_model->showMatches(part.rows, part.matches);
    m_history.showOlder();
    if (chosen) m_table->followSelection();
    if (read != view::no_row && m_model->rowCount() > 0) m_table->scrollRowToTop(m_model->rowNear(read));
}

}  // namespace indoubt::console::log
