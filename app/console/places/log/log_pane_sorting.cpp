// SPDX-License-Identifier: GPL-3.0-or-later
// The log in the order of a column, as a click on its head asks for. It stands still then: who follows sees the newest event last.
#include <QHeaderView>
#include <limits>

#include "places/log/event_order.h"
#include "places/log/log_model.h"
#include "places/log/log_pane.h"
#include "places/log/older_events.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::log {

void LogPane::addSorting() {
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, &LogPane::sortBy);
    connect(m_model, &QAbstractItemModel::modelReset, this, [this] {
        if (m_sort != m_model->sort()) putInOrder();  // other rows came, and they are in causal order
    });
    connect(&feed(), &feed::Feed::secondPassed, this, &LogPane::sortAgain);
    connect(m_table, &widgets::DataTable::holdChanged, this, &LogPane::sortAgain);
    connect(m_table, &widgets::DataTable::waitingWanted, this, [this] {
        if (m_model->sort() && !m_isSorting) putInOrder();
    });
}

void LogPane::sortBy(int column) {
    m_sort = widgets::afterClick(m_sort, column);
    if (m_sort && m_mode == LogMode::Follow) setMode(LogMode::Causal);
    putInOrder();
}

// Takes in what has come since. A sort that is under way ends first: of millions of events it may take longer than a second.
void LogPane::sortAgain() {
    if (!m_sort || m_sort != m_model->sort()) return;
    const std::size_t behind = m_model->behind();
    m_table->setWaiting(m_table->holds() ? static_cast<int>(behind) : 0);
    const bool rested = !m_sortedSince.isValid() || m_sortedSince.elapsed() > 10 * m_sortedMs;  // a tenth of the time at most
    if (m_active && !m_isSorting && (behind > 0 || m_othersMatch) && rested && !m_table->holds() && !m_filter->running()) putInOrder();
}

void LogPane::putInOrder() {
    m_sorting.request_stop();
    m_isSorting = m_othersMatch = false;
    if (!m_sort) {
        m_past->rest();
        if (m_model->sort()) showInOrder({});
        return lookBack();
    }
    // The first of a column may be among those that only the cluster's logs have.
    if (m_past->asked()) m_past->want(std::numeric_limits<std::size_t>::max());
    auto events = std::make_shared<EventsToSort>();
    events->by = *m_sort;
    events->rows = m_model->rows();
    events->count = static_cast<std::size_t>(feed().shownEvents());
    events->filtered = m_model->isFiltered();
    events->view = feed().view();
    if (events->filtered) {
        events->older = m_past->rows();
        events->ids = m_model->matchingIds();
        events->olderPayments = m_past->payments();
    }
    m_isSorting = true;
    m_sortedSince.start();
    m_sorting = context().executor->scan<std::vector<view::RowId>>(
        this,
        [events](const std::stop_token& stop, const auto& tell) {
            auto ids = eventsInOrder(*events, stop);
            if (!stop.stop_requested()) tell(std::move(ids));
        },
        [this](std::vector<view::RowId> ids) {
            m_isSorting = false;
            m_sortedMs = m_sortedSince.elapsed();
            showInOrder(std::move(ids));
        });
}

// Whoever has clicked on a head sees where the chosen event went. When more events come in, what is read stays under the eye.
void LogPane::showInOrder(std::vector<view::RowId> ids) {
    const bool again = m_sort && m_sort == m_model->sort();
    const auto idAt = [this](int row) { return row < 0 || row >= m_model->rowCount() ? view::no_row : m_model->idAt(row); };
    const int top = m_table->rowAt(1), current = m_table->currentIndex().row();
    const view::RowId chosen = idAt(current), read = again && top > 0 ? idAt(top) : view::no_row;
    const bool selected = current >= 0 && m_table->selectionModel()->isRowSelected(current);
    m_model->showInOrder(m_sort, std::move(ids));
    m_table->doItemsLayout();  // or the scroll bar ends where the shorter list did
    if (const int row = m_model->rowOf(chosen); row >= 0) {
        m_quiet = true;  // it was chosen before
        m_table->setAutoScroll(false);
        m_table->selectionModel()->setCurrentIndex(
            m_model->index(row, 0),
            selected ? QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows : QItemSelectionModel::NoUpdate);
        m_table->setAutoScroll(true);
        m_quiet = false;
        if (!again && selected) m_table->scrollTo(m_model->index(row, 0));
    }
    if (const int row = m_model->rowOf(read); row >= 0) m_table->scrollTo(m_model->index(row, 0), QAbstractItemView::PositionAtTop);
    m_table->setWaiting(again && m_table->holds() ? static_cast<int>(m_model->behind()) : 0);
    showCounts();
}

}  // namespace indoubt::console::log
