// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <QMenu>
#include <QMouseEvent>
#include <QTest>

namespace indoubt::tests {

// Moves the pointer onto an entry of an open menu and clicks it. Qt 6.8 ignores a click unless the pointer has moved since the menu opened.
inline void clickMenuEntry(QMenu* menu, QAction* entry) {
    const QPoint centre = menu->actionGeometry(entry).center();
    for (int distance = 8; distance >= 0; --distance) {
        const QPointF position = centre - QPoint(distance, 0);
        QMouseEvent move(QEvent::MouseMove, position, menu->mapToGlobal(position), Qt::NoButton, Qt::NoButton, Qt::NoModifier);
        QCoreApplication::sendEvent(menu, &move);
    }
    QTest::mouseClick(menu, Qt::LeftButton, {}, centre);
}

}  // namespace indoubt::tests
