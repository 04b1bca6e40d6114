// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/aim_guard.h"

#include <QCursor>
#include <QMouseEvent>
#include <QPushButton>
#include <utility>

namespace indoubt::console::widgets {

namespace {

constexpr int hand_shakes_px = 8;
constexpr qint64 eye_takes_ms = 500;  // the time needed to notice that a button has changed

QString aimName(const QWidget* button) {
    return button->parentWidget()->objectName() + u'/' + button->objectName() + button->property("node").toString();
}

QRect onScreen(const QWidget* widget) { return {widget->mapToGlobal(QPoint(0, 0)), widget->size()}; }

bool hasMoved(QPoint from, QPoint to) { return (to - from).manhattanLength() > hand_shakes_px; }

}  // namespace

AimGuard::AimGuard(QWidget* part, std::function<void(const QString&)> say) : QObject(part), m_part(part), m_say(std::move(say)) {
    watch(part);
}

void AimGuard::watch(QObject* object) {
    if (!object->isWidgetType()) return;
    object->installEventFilter(this);
    for (QObject* child : object->children()) watch(child);
}

AimGuard::Seen AimGuard::seenNow(QPoint pointer) const {
    Seen seen{pointer, {}};
    for (const auto* button : m_part->findChildren<QPushButton*>())
        if (button->isVisible()) seen.buttons[aimName(button)] = onScreen(button);
    return seen;
}

void AimGuard::beforeChange() {
    if (!m_part->isVisible()) return;
    m_last = seenNow(QCursor::pos());
    if (!std::exchange(m_looked, true) || hasMoved(m_aimed.pointer, m_last.pointer)) m_aimed = m_last;
    if (onScreen(m_part).contains(m_last.pointer))
        m_changed.start();
    else
        m_changed.invalidate();
}

bool AimGuard::isMeant(const QWidget* button, QPoint pointer) const {
    const auto wasThere = [&](const Seen& seen) {
        const auto found = seen.buttons.find(aimName(button));
        return found != seen.buttons.end() && found->second.contains(pointer);
    };
    if (m_changed.isValid() && !m_changed.hasExpired(eye_takes_ms) && !wasThere(m_last)) return false;
    return !m_looked || hasMoved(m_aimed.pointer, pointer) || wasThere(m_aimed);
}

bool AimGuard::eventFilter(QObject* watched, QEvent* event) {
    const auto type = event->type();
    if (type == QEvent::ChildAdded) watch(static_cast<QChildEvent*>(event)->child());
    if (type == QEvent::Hide && watched == m_part) m_looked = false;  // the user cannot aim at a hidden widget
    if (type != QEvent::MouseButtonPress && type != QEvent::MouseButtonDblClick) return false;
    const auto* button = qobject_cast<QPushButton*>(watched);
    const auto* press = static_cast<QMouseEvent*>(event);
    if (!button || !m_part->isAncestorOf(button) || !button->isEnabled() || press->button() != Qt::LeftButton) return false;
    if (type == QEvent::MouseButtonDblClick && m_refused) return true;  // the user cannot have read the warning between the two clicks
    const QPoint pointer = press->globalPosition().toPoint();
    m_refused = !isMeant(button, pointer);
    m_aimed = m_last = seenNow(pointer);
    if (m_refused) m_say(tr("Click ignored: the button had just moved under the pointer. Click again to confirm."));
    return m_refused;
}

}  // namespace indoubt::console::widgets
