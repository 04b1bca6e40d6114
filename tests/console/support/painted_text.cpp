// SPDX-License-Identifier: GPL-3.0-or-later
#include "console/support/painted_text.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QFontInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QScrollBar>
#include <QSplitter>
#include <QWidget>

#include "ui/widgets/labels.h"
#include "ui/widgets/text_recorder.h"

namespace indoubt::tests {

namespace {

PaintedText described(const QPaintEngine& engine, const QPointF& at, const QTextItem& item) {
    const QTransform to = engine.painter()->deviceTransform();
    PaintedText text;
    text.text = item.text().isEmpty() ? QStringLiteral("(a number)") : item.text();  // digits come as glyphs, without their text
    text.ink =
        // the height of a lowercase letter
        to.mapRect(QRectF(at.x(), at.y() - item.ascent() * 0.75, item.width(), item.ascent() * 0.75));
    QRegion clip = engine.systemClip();
    if (engine.painter()->hasClipping()) {
        const QRegion own = to.map(engine.painter()->clipRegion());
        clip = clip.isEmpty() ? own : clip.intersected(own);
    }
    text.seen = clip.boundingRect();
    text.pixelSize = QFontInfo(item.font()).pixelSize();
    return text;
}

// A list or page that scrolls in this direction shows partial rows at its edges.
bool scrollsAlong(const QWidget* widget, Qt::Orientation way) {
    for (const QWidget* at = widget; at; at = at->parentWidget())
        if (const auto* area = qobject_cast<const QAbstractScrollArea*>(at)) {
            const QScrollBar* bar = way == Qt::Horizontal ? area->horizontalScrollBar() : area->verticalScrollBar();
            if (bar->maximum() > bar->minimum()) return true;
        }
    return false;
}

QString writerOf(const QWidget* widget) {
    for (const QWidget* at = widget; at; at = at->parentWidget())
        if (!at->objectName().isEmpty() && !at->objectName().startsWith(QLatin1String("qt_"))) return at->objectName();
    return {};
}

QString wordsOf(const QWidget* widget) {
    if (const auto* label = qobject_cast<const QLabel*>(widget)) return label->text();
    if (const auto* button = qobject_cast<const QAbstractButton*>(widget))
        return button->text().isEmpty() ? button->accessibleName() : button->text();
    if (const auto* elided = qobject_cast<const console::widgets::ElidedLabel*>(widget)) return elided->text();
    return {};
}

// Text that is entirely outside the window is never painted, so it can only be found by its geometry.
QStringList textsOutside(const QWidget& window) {
    QStringList outside;
    for (const auto* widget : window.findChildren<QWidget*>()) {
        const QString words = wordsOf(widget).trimmed();
        if (words.isEmpty() || !widget->isVisible() || widget->window() != &window) continue;
        QRect seen = widget->rect();
        for (const QWidget* at = widget; at != &window; at = at->parentWidget())
            seen = seen.translated(at->pos()) & at->parentWidget()->rect();
        if (!seen.isEmpty() || scrollsAlong(widget, Qt::Horizontal) || scrollsAlong(widget, Qt::Vertical)) continue;
        const QPoint at = widget->mapTo(&window, QPoint(0, 0));
        outside << QStringLiteral("'%1' in %2 is nowhere to be seen: at %3, %4").arg(words, writerOf(widget)).arg(at.x()).arg(at.y());
    }
    return outside;
}

// A splitter's handle reaches a few invisible pixels into its neighbours, so that it is easy to grab.
const QWidget* painterAt(const QWidget& window, QPoint point) {
    const QWidget* at = window.childAt(point);
    const auto* handle = qobject_cast<const QSplitterHandle*>(at);
    for (int i = 0; handle && i < handle->splitter()->count(); ++i) {
        const QWidget* pane = handle->splitter()->widget(i);
        if (const QWidget* child = pane->isVisible() ? pane->childAt(pane->mapFrom(&window, point)) : nullptr) return child;
    }
    return at;
}

}  // namespace

QList<PaintedText> paintedTexts(QWidget& window) {
    QList<PaintedText> texts;
    console::widgets::recordText(
        window.size(), [&](QPainter& painter) { window.render(&painter); },
        [&](const QPaintEngine& engine, const QPointF& at, const QTextItem& item) { texts << described(engine, at, item); });
    for (PaintedText& text : texts) {
        const QWidget* at = painterAt(window, text.seen.center());
        text.by = at ? at : &window;
    }
    return texts;
}

QStringList spoiltTexts(QWidget& window) {
    constexpr double slack = 2.5;  // tolerance for a glyph's side bearing
    QStringList spoilt = textsOutside(window);
    const auto texts = paintedTexts(window);
    for (qsizetype i = 0; i < texts.size(); ++i) {
        const PaintedText& one = texts[i];
        // Digits have no position, and entirely invisible text is checked above.
        if (one.text.trimmed().isEmpty() || one.ink.isEmpty() || one.seen.isEmpty() || qobject_cast<const QLineEdit*>(one.by)) continue;
        const QRectF seen(one.seen);
        const double sideways = std::max(seen.left() - one.ink.left(), one.ink.right() - seen.right() - 1);
        const double upright = std::max(seen.top() - one.ink.top(), one.ink.bottom() - seen.bottom() - 1);
        if (sideways > slack && !scrollsAlong(one.by, Qt::Horizontal))
            spoilt << QStringLiteral("'%1' in %2 is cut by %3 px").arg(one.text, writerOf(one.by)).arg(sideways, 0, 'f', 0);
        else if (upright > slack && !scrollsAlong(one.by, Qt::Vertical))
            spoilt << QStringLiteral("'%1' in %2 is cut by %3 px of its height").arg(one.text, writerOf(one.by)).arg(upright, 0, 'f', 0);
        for (qsizetype j = i + 1; j < texts.size(); ++j) {
            const PaintedText& other = texts[j];
            const QRectF both = one.ink & other.ink;
            if (other.by != one.by || other.text.trimmed().isEmpty() || both.width() <= slack || both.height() <= slack) continue;
            spoilt << QStringLiteral("'%1' stands over '%2' in %3").arg(other.text, one.text, writerOf(one.by));
        }
    }
    spoilt.removeDuplicates();
    return spoilt;
}

}  // namespace indoubt::tests
