// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_table.h"

#include <QEvent>
#include <QScopedValueRollback>
#include <algorithm>

#include "ui/widgets/delegates.h"

namespace indoubt::console::log {

namespace {

// Something failed, waited, or was forced.
bool isTrouble(const view::EventRow& row) {
    using events::EventKind;
    switch (row.kind) {
        case EventKind::drop:
        case EventKind::crash:
        case EventKind::wait:
        case EventKind::fault_on:
        case EventKind::heuristic:
        case EventKind::damage:
        case EventKind::suspend:
        case EventKind::hold:
        case EventKind::gap:
        case EventKind::ask:
        case EventKind::refuse:
            return true;
        case EventKind::vote:
            return row.vote == static_cast<std::uint8_t>(events::Vote::no);
        case EventKind::decide:
            return row.outcome == static_cast<std::uint8_t>(events::Outcome::abort);
        default:
            return false;
    }
}

}  // namespace

LogTable::LogTable(const feed::Context& context, LogModel* model, QWidget* parent)
    : DataTable("logTable", tr("Events"), model, parent), m_context(context), m_model(model) {
    setGivingWay({LogModel::Transaction, LogModel::Bytes, LogModel::OnDisk, LogModel::Number, LogModel::Reference});
    setItemDelegateForColumn(LogModel::Node, new widgets::PlateDelegate(this));
    setSingleKeys(context.session->singleKeys());
    connect(this, &DataTable::rowChosen, this, &LogTable::onRowChosen);
    connect(this, &LogTable::eventShown, this, [this] { m_hasShownEvent = true; });
    connect(context.selection, &feed::Selection::eventChanged, this, &LogTable::showSelection);
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {
        m_model->refreshTexts();
        setSingleKeys(m_context.session->singleKeys());
    });
}

void LogTable::setMode(LogMode mode) {
    const bool filterChanged = (mode == LogMode::OnePayment) != (m_mode == LogMode::OnePayment);
    m_mode = mode;
    emit modeSet(filterChanged);
    if (mode != LogMode::Follow) return;
    letGo();
    scrollToBottom();
}

void LogTable::stopFollowing() {
    if (follows()) setMode(LogMode::Causal);
}

void LogTable::scrollRowToTop(int row) {
    doItemsLayout();  // otherwise the scroll bar still has the range of the previous rows
    scrollTo(m_model->index(row, 0), PositionAtTop);
}

void LogTable::chooseRow(int row) {
    if (row < 0 || row >= m_model->rowCount()) return;
    selectRow(row);
    scrollTo(m_model->index(row, 0));
}

void LogTable::setCurrentQuietly(int row, QItemSelectionModel::SelectionFlags flags) {
    const QScopedValueRollback quiet(m_quiet, true);
    selectionModel()->setCurrentIndex(m_model->index(row, 0), flags);
}

void LogTable::onRowChosen(const QModelIndex& index) {
    if (!index.isValid() || m_quiet) return;
    const view::RowId id = m_model->idAt(index.row());
    emit eventShown(id);
    const events::Event e = m_model->event(id);
    const QScopedValueRollback selecting(m_selecting, true);
    m_context.selection->selectEvent(e.ref(), e.xid);
}

// The selected event, if the table has to follow it now.
view::RowId LogTable::selectedId() const {
    const auto& selected = m_context.selection->event();
    return m_selecting || !m_active || selected.empty() ? view::no_row : m_model->rows().find(selected);
}

void LogTable::showSelection() {
    const view::RowId id = selectedId();
    const int row = id == view::no_row ? -1 : m_model->rowOf(id);
    if (row >= 0 && row != currentIndex().row() && !m_context.feed->steps()) stopFollowing();
    followSelection();
}

void LogTable::followSelection() {
    const view::RowId id = selectedId();
    if (id == view::no_row) return;
    if (const int row = m_model->rowOf(id); row != currentIndex().row()) {
        const QScopedValueRollback selecting(m_selecting, true);
        chooseRow(row);
    }
    emit eventShown(id);
}

bool LogTable::nextTrouble(int direction) {
    const int count = m_model->rowCount();
    const int from = currentIndex().isValid() ? currentIndex().row() + direction : direction > 0 ? 0 : count - 1;
    for (int row = from; row >= 0 && row < count; row += direction)
        if (isTrouble(m_model->row(m_model->idAt(row)))) {
            stopFollowing();
            chooseRow(row);
            return true;
        }
    m_context.navigator->say(direction > 0 ? tr("No later problems.") : tr("No earlier problems."));
    return false;
}

bool LogTable::nextOfPayment(int direction) {
    const QModelIndex current = currentIndex();
    if (!current.isValid()) return false;
    if (m_model->isOlder(m_model->idAt(current.row()))) return false;  // its neighbours are no longer in memory
    const view::EventRow& here = m_model->row(m_model->idAt(current.row()));
    if (here.xid == view::no_xid) return false;
    const std::vector<view::RowId> all = m_model->rows().rows_of(m_model->rows().xid(here.xid));
    const auto at = std::find(all.begin(), all.end(), m_model->idAt(current.row()));
    if (at == all.end()) return false;
    for (auto step = (at - all.begin()) + direction; step >= 0 && step < static_cast<std::ptrdiff_t>(all.size()); step += direction) {
        const int row = m_model->rowOf(all[static_cast<std::size_t>(step)]);
        if (row < 0) continue;  // hidden by the filter
        stopFollowing();
        chooseRow(row);
        return true;
    }
    return false;
}

bool LogTable::event(QEvent* event) {
    if (event->type() == QEvent::Resize) {
        // A narrow table leaves out two columns that the detail pane shows as well.
        for (const int column : {LogModel::Transaction, LogModel::Bytes}) setColumnHidden(column, width() < 1140);
    } else if (event->type() == QEvent::FocusIn && !currentIndex().isValid() && m_model->rowCount() > 0) {
        // Without a current row the table would select its first one, scroll there and stop following.
        setCurrentQuietly(follows() ? m_model->rowCount() - 1 : std::max(0, topRow()), QItemSelectionModel::NoUpdate);
    }
    return DataTable::event(event);
}

}  // namespace indoubt::console::log
