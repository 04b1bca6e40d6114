// SPDX-License-Identifier: GPL-3.0-or-later
// Guards against clicks on a button that has just moved under a resting pointer (aimed.h). Such a click was meant for the previous button,
// so it is ignored, and the next click works. A button is identified by its object name and that of its parent. GUI thread.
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
    // Guards all current and future push buttons in `part`, which is its parent. `say` reports why a click was ignored.
    AimGuard(QWidget* part, std::function<void(const QString&)> say);
    void beforeChange();  // call it before buttons are added, removed or moved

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
    QElapsedTimer m_changed;  // since that change; invalid if the pointer was elsewhere
    bool m_looked = false;
    bool m_refused = false;  // the last press was ignored
};

}  // namespace indoubt::console::widgets
