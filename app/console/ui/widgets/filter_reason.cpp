// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/filter_reason.h"

#include <QEvent>
#include <QPainter>
#include <algorithm>

#include "ui/theme/glyphs.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

FilterReason::FilterReason(QWidget* field)
    : QWidget(field), m_field(field), m_label(new TextLabel({}, theme::TextRole::Small, Ink::Text, this)) {
    setObjectName(QStringLiteral("filterReason"));
    m_label->setWordWrap(true);
    m_label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    hide();
    field->installEventFilter(this);
    connect(field, &QObject::destroyed, this, &QObject::deleteLater);
}

void FilterReason::say(const QString& message) {
    if (m_message == message && isVisible() == !message.isEmpty()) return;
    m_message = message;
    m_label->setText(message);
    place();
}

void FilterReason::place() {
    if (m_message.isEmpty() || !m_field->isVisible()) {
        hide();
        return;
    }
    QWidget* window = m_field->window();
    if (parentWidget() != window) setParent(window);  // the place may have moved to its own window
    constexpr int sign = 28, edge = 6, widest = 560, least = 300;
    const QPoint corner = m_field->mapTo(window, QPoint(0, m_field->height() + 3));
    const int room = std::clamp(m_field->width(), least, widest) - sign - edge;
    m_label->setGeometry(sign, edge, room, m_label->heightForWidth(room));
    const int wide = sign + room + edge;
    setGeometry(std::clamp(corner.x(), 0, std::max(0, window->width() - wide)), corner.y(), wide, m_label->height() + 2 * edge);
    show();
    raise();
}

bool FilterReason::eventFilter(QObject* watched, QEvent* event) {
    const auto type = event->type();
    if (type == QEvent::Show || type == QEvent::Hide || type == QEvent::Resize || type == QEvent::Move) place();
    return QWidget::eventFilter(watched, event);
}

void FilterReason::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.surface);
    p.setPen(QPen(t.blocked, 1));
    p.drawRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
    theme::paintGlyph(p, theme::Glyph::Undetermined, QRectF(7, 6, 14, 14), t);
}

}  // namespace indoubt::console::widgets
