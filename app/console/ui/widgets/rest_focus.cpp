// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/rest_focus.h"

#include <QAbstractItemView>
#include <QElapsedTimer>
#include <QFocusFrame>
#include <QKeyEvent>

#include "ui/widgets/aimed.h"
#include "ui/widgets/cards.h"

namespace indoubt::console::widgets {

namespace {

constexpr const char* rests = "indoubtRests";

// Filters keys on the newly focused widget until the user has had time to notice the move.
class SecondEnter : public QObject {
  public:
    explicit SecondEnter(QWidget* place) : QObject(place) {
        m_since.start();
        place->installEventFilter(this);
    }

  protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == QEvent::FocusOut || event->type() == QEvent::MouseButtonPress) deleteLater();
        if (event->type() != QEvent::KeyPress) return false;
        const auto* pressed = static_cast<QKeyEvent*>(event);
        const bool bulk_actions = pressed->key() == Qt::Key_Return || pressed->key() == Qt::Key_Enter || pressed->key() == Qt::Key_Space;
        if (bulk_actions && m_since.elapsed() < handRestMs()) return true;
        if (bulk_actions || pressed->text().isEmpty()) deleteLater();  // an arrow key means that the user is navigating from here
        return false;
    }

  private:
    QElapsedTimer m_since;
};

bool stays(const QWidget* one, const QWidget* going) {
    return one != going && !going->isAncestorOf(one) && one->isVisible() && one->isEnabled();
}

// The card that contains the button, or else the next one below, or else the last one above.
QWidget* cardIn(const QWidget* place, const QWidget* going) {
    const auto top = [place](const QWidget* one) { return one->mapTo(place, QPoint(0, 0)).y(); };
    const int from = top(going);
    QWidget* next = nullptr;
    for (auto* card : place->findChildren<CauseCard*>()) {
        if (!stays(card, going)) continue;
        if (card->isAncestorOf(going)) return card;
        const bool below = top(card) >= from, nextBelow = next && top(next) >= from;
        if (!next || (below != nextBelow ? below : below == (top(card) < top(next)))) next = card;
    }
    return next;
}

QWidget* restingPlace(const QWidget* going) {
    for (QWidget* around = going->parentWidget(); around; around = around->isWindow() ? nullptr : around->parentWidget()) {
        if (around->property(rests).toBool() && stays(around, going)) {
            QWidget* card = cardIn(around, going);
            return card ? card : around;
        }
        for (auto* list : around->findChildren<QAbstractItemView*>())
            if (stays(list, going) && (list->focusPolicy() & Qt::TabFocus)) return list;
    }
    return nullptr;
}

}  // namespace

void restFocus(const QWidget* going) {
    const QWidget* focus = going->window()->focusWidget();  // also for a window behind a dialog, which gets the focus back later
    if (!focus || (focus != going && !going->isAncestorOf(focus))) return;
    QWidget* place = restingPlace(going);
    if (!place) return;
    const auto* frame = going->window()->findChild<QFocusFrame*>();
    // a visible focus ring stays visible
    place->setFocus(frame && frame->widget() == focus ? Qt::ShortcutFocusReason : Qt::OtherFocusReason);
    new SecondEnter(place);
}

void letFocusRest(QWidget* place) {
    place->setProperty(rests, true);
    place->setProperty("indoubtRing", true);
    place->setProperty("indoubtRingInside", true);
}

}  // namespace indoubt::console::widgets
