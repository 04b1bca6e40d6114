// SPDX-License-Identifier: GPL-3.0-or-later
// What somebody is about to press holds still. GUI thread.
#pragma once
#include <QAbstractButton>
#include <QApplication>
#include <QCursor>
#include <QElapsedTimer>
#include <QPointer>

namespace indoubt::console::widgets {

// The pointer is there, or the focus is on a button there.
inline bool isAimedAt(const QWidget* part) {
    const auto* button = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
    return part->underMouse() || (button && part->isAncestorOf(button));
}

// How long a hand that does not move is still about to press something.
inline int& handRestMs() {
    static int ms = 3000;
    return ms;
}

// The same for as long as that hand moves. Of a pointer that was left lying there what matters most must not wait.
inline bool isHandOn(const QWidget* part) {
    static QPoint place;
    static QPointer<QWidget> focus;
    static QElapsedTimer still;
    if (!still.isValid() || place != QCursor::pos() || focus != QApplication::focusWidget()) {
        place = QCursor::pos();
        focus = QApplication::focusWidget();
        still.start();
    }
    return isAimedAt(part) && still.elapsed() < handRestMs();
}

// Words above a button: fewer of them do not move it up from under the hand.
inline void keepHeight(QWidget* words, bool aimed) { words->setMinimumHeight(aimed && words->isVisible() ? words->height() : 0); }

}  // namespace indoubt::console::widgets
