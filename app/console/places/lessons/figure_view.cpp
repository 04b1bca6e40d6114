// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/figure_view.h"

#include <QFontMetricsF>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QtMath>
#include <algorithm>
#include <utility>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lessons/projector.h"
#include "ui/theme/theme.h"

namespace indoubt::console::teaching {

namespace {

constexpr int scrollBarHeight = 12;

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

double distanceToLine(QPointF point, lessons::Point from, lessons::Point to) {
    const QPointF start(from.x, from.y), along = QPointF(to.x, to.y) - start;
    const double part = QPointF::dotProduct(point - start, along) / std::max(1.0, QPointF::dotProduct(along, along));
    return QLineF(point, start + along * std::clamp(part, 0.0, 1.0)).length();
}

}  // namespace

FigureView::FigureView(QWidget* parent) : QWidget(parent), m_scrollBar(new QScrollBar(Qt::Horizontal, this)) {
    setObjectName(QStringLiteral("lesson.figure"));
    setAccessibleName(tr("Diagram of the run"));
    m_scrollBar->setObjectName(QStringLiteral("lesson.scrollBar"));
    m_scrollBar->setAccessibleName(tr("Earlier and later events"));
    m_scrollBar->setFocusPolicy(Qt::TabFocus);
    m_scrollBar->setSingleStep(40);
    connect(m_scrollBar, &QScrollBar::valueChanged, this, [this](int value) {
        m_options.scroll = value;
        redraw();
    });
}

void FigureView::draw(const simulation::Stepper& stepper, lessons::FigureOptions options) {
    m_stepper = &stepper;
    m_options = std::move(options);
    m_options.height -= scrollBarHeight;
    redraw();
}

void FigureView::redraw() {
    const auto catalog = feed::messageCatalog();
    const QFontMetricsF regular(projectorFont()), strong(projectorFont(true));
    lessons::FigureOptions options = m_options;
    options.catalog = catalog.get();
    options.text_width = [&](const std::string& text, bool bold) { return (bold ? strong : regular).horizontalAdvance(feed::qs(text)); };
    m_figure = lessons::draw_figure(*m_stepper, options);
    setFixedSize(qCeil(m_figure.width), qCeil(m_figure.height) + scrollBarHeight);
    setAccessibleDescription(feed::exact(m_figure.description));

    const QSignalBlocker blocker(m_scrollBar);
    const int left = qCeil(m_figure.heads_width);
    m_scrollBar->setGeometry(left, height() - scrollBarHeight, width() - left - qCeil(m_figure.logs_width), scrollBarHeight);
    m_scrollBar->setRange(0, qRound(m_figure.scroll_max));
    m_scrollBar->setPageStep(width() - left);
    m_scrollBar->setValue(qRound(m_figure.scroll));
    m_scrollBar->setVisible(m_figure.scroll_max > 0);
    update();
}

void FigureView::mousePressEvent(QMouseEvent* event) {
    const QPointF at = event->position();
    const auto distance = [&](const lessons::MessageLine& line) { return distanceToLine(at, line.from, line.to); };
    const auto nearest = std::ranges::min_element(m_figure.messages, {}, distance);
    if (nearest != m_figure.messages.end() && distance(*nearest) < 8) return emit messageClicked(nearest->send);
    const auto lane = std::ranges::find_if(m_figure.lanes, [&](const lessons::LaneBox& box) { return at.y() < box.top + box.height; });
    if (lane != m_figure.lanes.end()) emit nodeClicked(lane->node);
}

// A figure that is higher than its room leaves the vertical wheel to the area that scrolls it.
void FigureView::wheelEvent(QWheelEvent* event) {
    const QPoint turned = event->angleDelta();
    if (turned.x() == 0 && m_figure.height > m_options.height) return event->ignore();
    m_scrollBar->setValue(m_scrollBar->value() - turned.x() - turned.y());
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
