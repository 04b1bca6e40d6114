// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_sorter.h"

#include <QHeaderView>
#include <limits>

#include "places/log/event_order.h"

namespace indoubt::console::log {

LogSorter::LogSorter(const feed::Context& context, LogTable* table, OlderEvents* older, const LogFilter* scan, LogHistory& history)
    : m_context(context), m_table(table), m_model(table->events()), m_older(older), m_scan(scan), m_history(history) {
    connect(table->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int column) {
        m_sort = widgets::afterClick(m_sort, column);
        if (m_sort) m_table->stopFollowing();
        sort();
    });
    connect(m_model, &QAbstractItemModel::modelReset, this, [this] {
        if (m_sort != m_model->sort()) sort();  // the new rows are in causal order
    });
    connect(context.feed, &feed::Feed::secondPassed, this, &LogSorter::sortIfBehind);
    connect(table, &widgets::DataTable::holdChanged, this, &LogSorter::sortIfBehind);
    connect(table, &widgets::DataTable::waitingWanted, this, [this] {
        if (m_model->sort() && !m_running) sort();
    });
}

void LogSorter::reset() {
    m_sort.reset();
    sort();
}

void LogSorter::matchesChanged() {
    m_matchesChanged = true;
    sortIfBehind();
}

// A running sort finishes first, because sorting millions of events can take longer than a second.
void LogSorter::sortIfBehind() {
    if (!m_sort || m_sort != m_model->sort()) return;
    const std::size_t behind = m_model->behind();
    m_table->setWaiting(m_table->holds() ? static_cast<int>(behind) : 0);
    if (m_table->active() && !m_running && (behind > 0 || m_matchesChanged) && m_duty.due() && !m_table->holds() && !m_scan->running())
        sort();
}

void LogSorter::sort() {
    m_job.request_stop();
    m_running = m_matchesChanged = false;
    if (!m_sort) {
        m_older->rest();
        if (m_model->sort()) showInOrder({});
        return m_history.readAhead();
    }
    // The first rows in this order may be events that are no longer in memory.
    if (m_older->asked()) m_older->want(std::numeric_limits<std::size_t>::max());
    auto events = std::make_shared<EventsToSort>();
    events->by = *m_sort;
    events->rows = m_model->rows();
    events->count = static_cast<std::size_t>(m_context.feed->shownEvents());
    events->filtered = m_model->isFiltered();
    events->view = m_context.feed->view();
    if (events->filtered) {
        events->older = m_older->rows();
        events->ids = m_model->matchingIds();
        events->olderPayments = m_older->payments();
    }
    m_running = true;
    m_duty.start();
    m_job = m_context.executor->scan<std::vector<view::RowId>>(
        this,
        [events](const std::stop_token& stop, const auto& tell) {
            auto ids = eventsInOrder(*events, stop);
            if (!stop.stop_requested()) tell(std::move(ids));
        },
        [this](std::vector<view::RowId> ids) {
            m_running = false;
            m_duty.finish();
            showInOrder(std::move(ids));
        });
}

// After a click on a header the selected event stays visible. When more events are sorted in, the top row stays in place.
void LogSorter::showInOrder(std::vector<view::RowId> ids) {
    const bool again = m_sort && m_sort == m_model->sort();
    const auto idAt = [this](int row) { return row < 0 || row >= m_model->rowCount() ? view::no_row : m_model->idAt(row); };
    const int top = m_table->topRow(), current = m_table->currentIndex().row();
    const view::RowId chosen = idAt(current), read = again && top > 0 ? idAt(top) : view::no_row;
    const bool selected = current >= 0 && m_table->selectionModel()->isRowSelected(current);
    m_model->showInOrder(m_sort, std::move(ids));
    m_table->doItemsLayout();  // otherwise the scroll bar still has the range of the previous rows
    if (const int row = m_model->rowOf(chosen); row >= 0) {
        m_table->setAutoScroll(false);
        m_table->setCurrentQuietly(
            row, selected ? QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows : QItemSelectionModel::NoUpdate);
        m_table->setAutoScroll(true);
        if (!again && selected) m_table->scrollTo(m_model->index(row, 0));
    }
    if (const int row = m_model->rowOf(read); row >= 0) m_table->scrollTo(m_model->index(row, 0), QAbstractItemView::PositionAtTop);
    m_table->setWaiting(again && m_table->holds() ? static_cast<int>(m_model->behind()) : 0);
    emit sorted();
}

}  // namespace indoubt::console::log
