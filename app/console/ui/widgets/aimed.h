// SPDX-License-Identifier: GPL-3.0-or-later
// Helpers that keep a control from moving while the user is about to press it. GUI thread.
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

// How long a resting pointer still counts as aiming.
inline int& handRestMs() {
    static int ms = 3000;
    return ms;
}

// Like isAimedAt(), but only while the pointer keeps moving, so that an idle pointer does not delay important updates.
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

// Keeps a text above a button from shrinking, which would move the button from under the pointer.
inline void keepHeight(QWidget* words, bool aimed) { words->setMinimumHeight(aimed && words->isVisible() ? words->height() : 0); }

}  // namespace indoubt::console::widgets
