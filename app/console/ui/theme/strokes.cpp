// SPDX-License-Identifier: GPL-3.0-or-later
// Messages: lines and heads. Bands and marks on a lane are in lane_strokes.cpp.
#include "ui/theme/strokes.h"

#include <QLineF>
#include <QPainter>
#include <cmath>

#include "ui/theme/paths.h"

namespace indoubt::console::theme {
namespace {

enum class Head { Open, Filled, Barred };
enum class Dash { Solid, Dotted, DashDot, Dashed };

struct Stroke {
    QColor colour;
    qreal width = 1.5;
    Dash dash = Dash::Solid;
    Head head = Head::Open;
    bool twin = false;
};

Stroke strokeOf(MessageKind kind, bool repeat, const Tokens& t) {
    // A repeat is dashed whatever it repeats, and thin: it is not the word itself but its echo.
    if (repeat) return {t.muted, 1.5, Dash::Dashed, Head::Open};
    switch (kind) {
        case MessageKind::VoteYes:
        case MessageKind::VoteReadOnly:
            return {t.active, 1.5, Dash::Solid, Head::Filled};
        case MessageKind::VoteNo:
            return {t.aborted, 1.5, Dash::Solid, Head::Barred};
        case MessageKind::Commit:
            return {t.committed, 2.5, Dash::Solid, Head::Filled};
        case MessageKind::Abort:
            return {t.aborted, 2.5, Dash::Solid, Head::Filled, true};
        case MessageKind::Ack:
            return {t.muted, 1.5, Dash::Dotted, Head::Open};
        case MessageKind::Inquiry:
            return {t.muted, 1.5, Dash::DashDot, Head::Open};
        case MessageKind::Prepare:
        case MessageKind::Other:
            break;
    }
    return {t.muted, 1.5, Dash::Solid, Head::Open};
}

QPen penOf(const QColor& colour, qreal width, Dash dash) {
    QPen pen(colour, width, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin);
    // Lengths in pen widths; fitted to 1.5 px.
    if (dash == Dash::Dotted) pen.setDashPattern({1.34, 2});
    if (dash == Dash::DashDot) pen.setDashPattern({5, 2, 1.2, 2});
    if (dash == Dash::Dashed) pen.setDashPattern({4, 2.66});
    return pen;
}

QPointF unit(QPointF from, QPointF to) {
    const QLineF l(from, to);
    return l.length() < 0.01 ? QPointF(1, 0) : QPointF(l.dx() / l.length(), l.dy() / l.length());
}

void drawHead(QPainter& p, const Stroke& s, QPointF tip, QPointF d) {
    const QPointF n(-d.y(), d.x());
    const qreal length = s.width > 2 ? 7 : 6, half = s.width > 2 ? 3.6 : 3;
    const QPointF back = tip - d * length;
    if (s.head == Head::Filled) return p.fillPath(polygon({tip, back + n * half, back - n * half}), s.colour);
    p.setPen(QPen(s.colour, 1.5, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin));
    p.drawPolyline(QPolygonF({back + n * half * 1.15, tip - d, back - n * half * 1.15}));
    if (s.head == Head::Barred) p.drawLine(tip + n * 5, tip - n * 5);
}

}  // namespace

void drawMessage(QPainter& painter, const Tokens& t, MessageKind kind, QPointF from, QPointF to, bool repeat) {
    const Stroke s = strokeOf(kind, repeat, t);
    const QPointF d = unit(from, to), n(-d.y(), d.x());
    const Saved saved(painter);
    const qreal back = s.head == Head::Filled ? 5 : 1.5;
    const QPointF end = QLineF(from, to).length() > back ? to - d * back : to;
    painter.setPen(QPen(t.surface, s.width + 3, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(from, end);
    if (s.twin) {
        painter.setPen(QPen(s.colour, 1.1, Qt::SolidLine, Qt::FlatCap));
        for (const qreal side : {-1.7, 1.7}) painter.drawLine(from + n * side, end + n * side);
    } else {
        painter.setPen(penOf(s.colour, s.width, s.dash));
        painter.drawLine(from, end);
    }
    drawHead(painter, s, to, d);
}

void drawInferredMessage(QPainter& painter, const Tokens& tokens, MessageKind kind, QPointF from, QPointF to) {
    const Stroke s = strokeOf(kind, false, tokens);
    const QPointF d = unit(from, to), n(-d.y(), d.x());
    const Saved saved(painter);
    painter.setOpacity(0.65);
    // Qt fills wider lines on other threads and waits for them, which takes long on a busy machine.
    painter.setPen(penOf(s.colour, 1, s.dash));
    const QPointF side = s.twin ? n * 1.7 : QPointF();
    painter.drawLine(from + side, to + side);
    if (s.twin) painter.drawLine(from - side, to - side);
    drawHead(painter, s, to, d);
    painter.setOpacity(1);
    painter.setPen(QPen(tokens.muted, 1));
    painter.setBrush(tokens.surface);
    painter.drawEllipse(from, 2.5, 2.5);
}

QPointF lostEnd(QPointF from, QPointF to, qreal firstGapEndY) {
    const qreal rise = to.y() - from.y();
    // Within one lane (a node to itself) there is no gap: a third of the way.
    const qreal part = std::abs(rise) < 1 ? 1.0 / 3 : std::min(1.0, std::abs((firstGapEndY - from.y()) / rise)) / 3;
    return from + (to - from) * part;
}

void drawLostMessage(QPainter& painter, const Tokens& t, MessageKind kind, QPointF from, QPointF to, qreal firstGapEndY) {
    Stroke s = strokeOf(kind, false, t);
    s.colour = t.blocked;
    s.width = kind == MessageKind::Commit || kind == MessageKind::Abort ? 2.5 : 2;
    const QPointF end = lostEnd(from, to, firstGapEndY), d = unit(from, to), n(-d.y(), d.x());
    const Saved saved(painter);
    painter.setPen(QPen(t.surface, s.width + 3, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(from, end);
    painter.setPen(penOf(s.colour, s.width, s.dash));
    painter.drawLine(from, end);
    painter.setPen(QPen(s.colour, 2, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(end + n * 6.5, end - n * 6.5);
}

}  // namespace indoubt::console::theme
