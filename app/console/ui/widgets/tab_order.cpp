// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/tab_order.h"

#include <QLayout>
#include <QSplitter>

namespace indoubt::console::widgets {

namespace {

void addPlaced(const QLayout* layout, QList<QWidget*>& parts) {
    for (int i = 0; i < layout->count(); ++i) {
        if (auto* part = layout->itemAt(i)->widget()) parts << part;
        if (const auto* inner = layout->itemAt(i)->layout()) addPlaced(inner, parts);
    }
}

QList<QWidget*> partsAsRead(const QWidget* around) {
    QList<QWidget*> parts;
    if (const auto* splitter = qobject_cast<const QSplitter*>(around))
        for (int i = 0; i < splitter->count(); ++i) parts << splitter->widget(i);
    if (around->layout()) addPlaced(around->layout(), parts);
    for (auto* child : around->children())
        if (auto* part = qobject_cast<QWidget*>(child); part && !part->isWindow() && !parts.contains(part)) parts << part;
    return parts;
}

void addStops(const QWidget* around, QList<QWidget*>& stops) {
    for (auto* part : partsAsRead(around)) {
        const bool begins = part->hasFocus();  // a text that took the focus from a removed button; Tab continues from it
        if (((part->focusPolicy() & Qt::TabFocus) && !part->focusProxy()) || begins) stops << part;
        addStops(part, stops);
    }
}

}  // namespace

void tabAsRead(QWidget* around) {
    QList<QWidget*> stops;
    addStops(around, stops);
    if (stops.isEmpty()) return;
    // The stops stay between the widgets before and after `around`, starting where the first of them is in the current chain.
    QWidget* first = around->nextInFocusChain();
    while (first != around && !stops.contains(first)) first = first->nextInFocusChain();
    if (first != stops.front()) {
        QWidget::setTabOrder(first, stops.front());
        QWidget::setTabOrder(stops.front(), first);
    }
    for (qsizetype i = 1; i < stops.size(); ++i) QWidget::setTabOrder(stops[i - 1], stops[i]);
}

}  // namespace indoubt::console::widgets
