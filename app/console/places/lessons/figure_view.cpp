// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/figure_view.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QtMath>

#include "feed/text/message_catalog.h"
#include "feed/text/wording.h"
#include "places/lessons/projector.h"
#include "ui/theme/theme.h"

namespace indoubt::console::teaching {

namespace {

QColor colourOf(lessons::Ink ink, const theme::Tokens& tokens) {
    using enum lessons::Ink;
    switch (ink) {
        case none:
            return Qt::transparent;
        case background:
            return tokens.surface;
        case text:
            return tokens.text;
        case muted:
            return tokens.muted;
        case grid:
            return tokens.border;
        case current:
            return tokens.accent;
        case commit:
            return tokens.committed;
        case abort:
            return tokens.aborted;
        case doubt:
            return tokens.inDoubt;
        case blocked:
            return tokens.blocked;
        case fault:
            return tokens.heuristic;
    }
    return tokens.text;
}

void paintShape(QPainter& painter, const lessons::Shape& shape, const theme::Tokens& tokens) {
    QPolygonF points;
    for (const lessons::Point& point : shape.points) points << QPointF(point.x, point.y);
    const Qt::PenStyle style = shape.stroke == lessons::Ink::none ? Qt::NoPen : shape.dashed ? Qt::DashLine : Qt::SolidLine;
    painter.setPen(QPen(colourOf(shape.stroke, tokens), shape.width, style, Qt::FlatCap, Qt::RoundJoin));
    if (shape.fill == lessons::Ink::none) {
        painter.drawPolyline(points);
        return;
    }
    QColor fill = colourOf(shape.fill, tokens);
    fill.setAlphaF(static_cast<float>(shape.fill_opacity));
    painter.setBrush(fill);
    painter.drawPolygon(points);
}

}  // namespace

FigureView::FigureView(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("lesson.figure"));
    setAccessibleName(tr("Diagram of the run"));
}

void FigureView::draw(const simulation::Stepper& stepper, lessons::FigureOptions options) {
    const auto catalog = feed::messageCatalog();
    const QFontMetricsF regular(projectorFont()), strong(projectorFont(true));
    options.catalog = catalog.get();
    options.text_width = [&](const std::string& text, bool bold) { return (bold ? strong : regular).horizontalAdvance(feed::qs(text)); };
    m_figure = lessons::draw_figure(stepper, options);
    setFixedSize(qCeil(m_figure.width), qCeil(m_figure.height));
    setAccessibleDescription(feed::exact(m_figure.description));
    update();
}

void FigureView::paintEvent(QPaintEvent*) {
    const theme::Tokens& tokens = theme::tokensOf(this);
    QPainter painter(this);
    painter.fillRect(rect(), tokens.surface);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const lessons::Shape& shape : m_figure.shapes) paintShape(painter, shape, tokens);
    const QFont regular = projectorFont(), strong = projectorFont(true);
    for (const lessons::Label& label : m_figure.labels) {
        painter.setFont(label.bold ? strong : regular);
        painter.setPen(colourOf(label.ink, tokens));
        painter.drawText(QPointF(label.at.x, label.at.y), feed::qs(label.text));
    }
}

}  // namespace indoubt::console::teaching
