// SPDX-License-Identifier: GPL-3.0-or-later
// Detects whether the user is interacting with a list, and defers updates meanwhile.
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
    constexpr int restMs = 8000;  // long enough to read a row and then click it
    m_rest->setSingleShot(true);
    m_rest->setInterval(restMs);
    connect(m_rest, &QTimer::timeout, this, [this] {
        if (QApplication::activePopupWidget())
            m_rest->start();  // a row's context menu is open
        else
            letGo();
    });
    // Scrolling away from the end stops following.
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
        m_new = secondaryButton({}, this, true);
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
    m_new->adjustSize();
    // In the middle of the lower edge, the button covers no column heading and none of the first rows.
    const QRect rows = viewport()->geometry();
    m_new->move(rows.center().x() - m_new->width() / 2, rows.bottom() - m_new->height());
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
    // Qt also reports a move when a list appears or changes under a resting pointer. Only a new position means that the user moved it.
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
    // Skip the view's handler, which would make the first row current. Focusing a list must not select anything.
    QAbstractScrollArea::focusInEvent(event);  // NOLINT(bugprone-parent-virtual-call)
    viewport()->update();
}

void DataTable::focusOutEvent(QFocusEvent* event) {
    QTableView::focusOutEvent(event);
    viewport()->update();
    if (m_byKey && event->reason() != Qt::PopupFocusReason) letGo();
}

}  // namespace indoubt::console::widgets
