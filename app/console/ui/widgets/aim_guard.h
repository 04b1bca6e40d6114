// SPDX-License-Identifier: GPL-3.0-or-later
// Cards change their places under a pointer that has rested for a while (aimed.h). Whoever clicks then means the button that was there
// before: the one that has come there does nothing on that click, and does its work on the next. A button is known by its name and its
// parent's. GUI thread.
#pragma once
#include <QElapsedTimer>
#include <QObject>
#include <QRect>
#include <functional>
#include <map>

class QWidget;

namespace indoubt::console::widgets {

class AimGuard : public QObject {
    Q_OBJECT
  public:
    // Of all push buttons in `part`, its parent, also of those that come later. `say` tells why a click did nothing.
    AimGuard(QWidget* part, std::function<void(const QString&)> say);
    void beforeChange();  // whenever buttons may come, go or move

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    struct Seen {
        QPoint pointer;
        std::map<QString, QRect> buttons;  // on the screen
    };
    Seen seenNow(QPoint pointer) const;
    bool isMeant(const QWidget* button, QPoint pointer) const;
    void watch(QObject* object);
    QWidget* m_part;
    std::function<void(const QString&)> m_say;
    Seen m_aimed;             // when the pointer came to rest
    Seen m_last;              // before the last change
    QElapsedTimer m_changed;  // since then; not valid: the pointer was somewhere else
    bool m_looked = false;
    bool m_refused = false;  // the last press
};

}  // namespace indoubt::console::widgets
