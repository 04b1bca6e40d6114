// SPDX-License-Identifier: GPL-3.0-or-later
// Whether somebody's hand is on a list, and what waits meanwhile.
#include <QApplication>
#include <QMouseEvent>
#include <QPushButton>
#include <QScrollBar>
#include <QTimer>

#include "ui/theme/fonts.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

void DataTable::watchHand() {
    constexpr int restMs = 8000;  // who reads a row and then clicks it still finds it there
    m_rest->setSingleShot(true);
    m_rest->setInterval(restMs);
    connect(m_rest, &QTimer::timeout, this, [this] {
        if (QApplication::activePopupWidget())
            m_rest->start();  // a menu of one of the rows
        else
            letGo();
    });
    // Who scrolls away from the end wants to stay there.
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_owesEnd = false; });
}

void DataTable::setHandRest(int ms) { m_rest->setInterval(ms); }

void DataTable::touched(bool byKey) {
    m_byKey = byKey;
    m_rest->start();
    if (m_hand) return;
    m_hand = true;
    emit holdChanged(true);
}

void DataTable::letGo() {
    m_rest->stop();
    if (!m_hand) return;
    m_hand = false;
    if (m_owesEnd) followEnd();
    emit holdChanged(false);
}

void DataTable::setWaiting(int rows) {
    if (rows == m_waiting) return;
    m_waiting = rows;
    showWaiting();
}

void DataTable::showWaiting() {
    if (m_waiting == 0) {
        if (m_new) m_new->hide();
        return;
    }
    if (!m_new) {
        m_new = secondaryButton({}, viewport(), true);
        m_new->setObjectName(QStringLiteral("newRows"));
        m_new->setFocusPolicy(Qt::NoFocus);
        m_new->setCursor(Qt::ArrowCursor);
        m_new->setToolTip(tr("Updates are paused while you use the list. Click to show the new rows."));
        connect(m_new, &QPushButton::clicked, this, [this] {
            letGo();
            emit waitingWanted();
        });
    }
    m_new->setText(tr("%1 new").arg(theme::groupedNumber(m_waiting)));
    m_new->resize(m_new->sizeHint());
    constexpr int margin = 8;
    m_new->move(viewport()->width() - m_new->width() - margin, viewport()->height() - m_new->height() - margin);
    m_new->show();
    m_new->raise();
}

bool DataTable::atEnd() const {
    const QScrollBar* bar = verticalScrollBar();
    return m_owesEnd || bar->value() >= bar->maximum();
}

void DataTable::followEnd() {
    m_owesEnd = m_hand;
    if (!m_hand) scrollToBottom();
    const int last = rowAt(viewport()->height() - 1);
    setWaiting(m_owesEnd && model() != nullptr && last >= 0 ? model()->rowCount() - 1 - last : 0);
}

void DataTable::mouseMoveEvent(QMouseEvent* event) {
    setHoverRow(rowAt(event->pos().y()));
    // Qt also reports a move when a list appears or changes under a pointer that rests: only another position shows that a hand moves it.
    if (event->globalPosition().toPoint() != m_pointer) touched(false);
    m_pointer = event->globalPosition().toPoint();
    QTableView::mouseMoveEvent(event);
}

void DataTable::mousePressEvent(QMouseEvent* event) {
    touched(false);
    QTableView::mousePressEvent(event);
}

void DataTable::wheelEvent(QWheelEvent* event) {
    touched(false);
    QTableView::wheelEvent(event);
}

void DataTable::leaveEvent(QEvent* event) {
    setHoverRow(-1);
    if (!m_byKey && !QApplication::activePopupWidget()) letGo();
    QTableView::leaveEvent(event);
}

void DataTable::focusInEvent(QFocusEvent* event) {
    // Not the view's own: it would make the first row current, and a list that is only visited chooses nothing.
    QAbstractScrollArea::focusInEvent(event);  // NOLINT(bugprone-parent-virtual-call)
    viewport()->update();
}

void DataTable::focusOutEvent(QFocusEvent* event) {
    QTableView::focusOutEvent(event);
    viewport()->update();
    if (m_byKey && event->reason() != Qt::PopupFocusReason) letGo();
}

}  // namespace indoubt::console::widgets
