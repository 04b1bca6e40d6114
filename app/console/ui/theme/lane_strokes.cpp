// SPDX-License-Identifier: GPL-3.0-or-later
// What stands on a lane: bands, bars, locks, crash, restart, folds, tags.
#include <QCoreApplication>
#include <QPainter>
#include <QPainterPath>
#include <cmath>

#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/paths.h"
#include "ui/theme/strokes.h"

namespace indoubt::console::theme {
namespace {

// Where drawing is worth while: a hatch over a band of a thousand screens must not cost a thousand screens.
QRectF visiblePart(const QPainter& p, const QRectF& box) {
    const QRectF clip = p.hasClipping() ? p.clipBoundingRect() : QRectF();
    QRectF window = p.combinedTransform().inverted().mapRect(QRectF(p.viewport()));
    if (clip.isValid()) window = window.intersected(clip);
    return window.isEmpty() ? box : box.intersected(window);
}

void hatch(QPainter& p, const QRectF& box, const QColor& colour, qreal pitch, qreal width, bool cross) {
    const QRectF seen = visiblePart(p, box);
    if (seen.isEmpty()) return;
    p.save();
    p.setClipRect(seen, Qt::IntersectClip);
    p.setPen(QPen(colour, width, Qt::SolidLine, Qt::FlatCap));
    // Anchored to the band's own start so that panning does not make it swim.
    const qreal run = box.height();
    const qreal first = box.left() + std::floor((seen.left() - box.left() - run) / pitch) * pitch;
    for (qreal x = first; x < seen.right() + run; x += pitch) {
        p.drawLine(QPointF(x, box.bottom()), QPointF(x + run, box.top()));
        if (cross) p.drawLine(QPointF(x, box.top()), QPointF(x + run, box.bottom()));
    }
    p.restore();
}

void band(QPainter& p, const Tokens& t, qreal x0, qreal x1, qreal laneY, qreal edge, const QColor& colour, const QColor& line, bool cross) {
    if (x1 - x0 < 0.5) return;
    const qreal half = 8;
    const QRectF box(x0, laneY - half, x1 - x0, 2 * half);
    p.fillRect(box, t.surface);
    hatch(p, box.adjusted(0, edge, 0, -edge), line, 6, 1.15, cross);
    p.fillRect(QRectF(x0, box.top(), box.width(), edge), colour);
    p.fillRect(QRectF(x0, box.bottom() - edge, box.width(), edge), colour);
}

void lockHead(QPainter& p, const Tokens& t, qreal x, qreal y) {
    // Opaque mixture of lock ink and surface: the head must not show the rail through itself.
    const qreal a = 0.45;
    const auto mix = [&](int ink, int ground) { return static_cast<int>(ink * a + ground * (1 - a)); };
    const QColor colour(mix(t.text.red(), t.surface.red()), mix(t.text.green(), t.surface.green()), mix(t.text.blue(), t.surface.blue()));
    const QRectF body(x - 4, y - 2.5, 8, 6.5);
    p.setPen(Qt::NoPen);
    p.fillRect(body.adjusted(-1, -5, 1, 1), t.surface);
    p.setBrush(colour);
    p.drawRoundedRect(body, 1, 1);
    p.setBrush(Qt::NoBrush);
    p.setPen(QPen(colour, 1.3));
    QPainterPath shackle(QPointF(x - 2.2, body.top()));
    shackle.arcTo(QRectF(x - 2.2, body.top() - 4, 4.4, 5.2), 180, -180);
    shackle.lineTo(x + 2.2, body.top());
    p.drawPath(shackle);
}

}  // namespace

void drawLaneLine(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY) {
    const Saved saved(painter, false);
    QColor colour = t.text;
    colour.setAlphaF(0.16f);
    painter.fillRect(QRectF(x0, laneY - 1, x1 - x0, 2), colour);
}

void drawInDoubtBand(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY) {
    const Saved saved(painter);
    band(painter, t, x0, x1, laneY, 1.5, t.inDoubt, t.inDoubt, false);
}

void drawBlockedBand(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY) {
    const Saved saved(painter);
    QColor line = t.blocked;
    line.setAlphaF(0.7f);
    band(painter, t, x0, x1, laneY, 3, t.blocked, line, true);
}

void drawHeuristicBar(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY) {
    const Saved saved(painter);
    const QRectF box(x0, laneY - 14, x1 - x0, 28);
    painter.fillRect(box, t.heuristic);
    const QRectF seen = visiblePart(painter, box);
    // The sign is left out of the solid, so it reads on either theme.
    Tokens inverse = t;
    inverse.heuristic = t.surface;
    if (seen.width() < 24) return;
    paintGlyph(painter, Glyph::Heuristic, QRectF(seen.left() + 4, laneY - 8, 16, 16), inverse);
}

void drawDamageBar(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY) {
    const Saved saved(painter);
    const qreal top = laneY - 14, step = 7, mid = (x0 + x1) / 2, jag = 7, gap = 3;
    for (const int side : {-1, 1}) {
        const qreal outer = side < 0 ? x0 : x1;
        const qreal near = mid + side * gap;
        QPolygonF half;
        half << QPointF(outer, top);
        // Left half ends in points, right half takes them up again: torn, not cut.
        for (int i = 0; i <= 4; ++i) half << QPointF(near + side * (i % 2 == 1 ? jag : 0), top + step * i);
        half << QPointF(outer, top + 4 * step);
        const QPainterPath path = polygon(half);
        painter.fillPath(path, t.heuristic);
        painter.setPen(QPen(t.blocked, 3, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin));
        painter.save();
        painter.setClipPath(path, Qt::IntersectClip);
        painter.drawPath(path);  // half of it inside: 1.5
        painter.restore();
        painter.setPen(QPen(t.blocked, 1.5, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin));
        painter.drawPath(path);
    }
}

void drawForcedWrite(QPainter& painter, const Tokens& t, qreal x, qreal laneY, bool durable) {
    const Saved saved(painter);
    const QRectF box(std::round(x - 2), std::round(laneY - 11), 4, 22);
    painter.fillRect(box, durable ? t.text : t.surface);
    if (durable) return;
    painter.setPen(QPen(t.text, 1));
    painter.drawRect(box.adjusted(0.5, 0.5, -0.5, -0.5));
}

void drawSyncSpan(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY) {
    const Saved saved(painter, false);
    const qreal top = std::round(laneY - 11), bottom = std::round(laneY + 11) - 1;
    painter.fillRect(QRectF(x0, top, x1 - x0, bottom - top + 1), t.surface);
    QPen pen(t.muted, 1, Qt::SolidLine, Qt::FlatCap);
    pen.setDashPattern({1, 2});
    painter.setPen(pen);
    for (const qreal y : {top, bottom}) painter.drawLine(QPointF(x0, y + 0.5), QPointF(x1, y + 0.5));
}

void drawLazyWrite(QPainter& painter, const Tokens& t, qreal x, qreal laneY) {
    const Saved saved(painter, false);
    painter.fillRect(QRectF(std::round(x), laneY - 5.5, 1, 11), t.muted);
}

void drawLockRail(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY, bool released) {
    const Saved saved(painter);
    const qreal y = laneY + 20;
    const QRectF box(x0, y - 2, x1 - x0, 4);
    painter.fillRect(box, t.lock);
    lockHead(painter, t, x0, y);
    if (released && x1 - x0 > 12) lockHead(painter, t, x1, y);
}

void drawCrash(QPainter& painter, const Tokens& t, QPointF at) {
    const Saved saved(painter);
    const qreal r = 6.5;
    for (const auto& [colour, width] : {std::pair{t.surface, 6.0}, std::pair{t.blocked, 3.0}}) {
        painter.setPen(QPen(colour, width, Qt::SolidLine, Qt::FlatCap));
        painter.drawLine(at + QPointF(-r, -r), at + QPointF(r, r));
        painter.drawLine(at + QPointF(r, -r), at + QPointF(-r, r));
    }
}

void drawRestart(QPainter& painter, const Tokens& t, QPointF at) {
    const Saved saved(painter);
    painter.fillPath(polygon({at + QPointF(-5, -6), at + QPointF(5, 0), at + QPointF(-5, 6)}), t.active);
}

void drawSuspended(QPainter& painter, const Tokens& t, qreal x0, qreal x1, qreal laneY) {
    const Saved saved(painter, false);
    QPen pen(t.muted, 2, Qt::SolidLine, Qt::FlatCap);
    pen.setDashPattern({1, 1.5});
    painter.setPen(pen);
    painter.drawLine(QPointF(x0, laneY), QPointF(x1, laneY));
    const qreal mid = visiblePart(painter, QRectF(x0, laneY - 7, x1 - x0, 14)).center().x();
    for (const qreal side : {-4.0, 4.0})
        painter.fillRect(QRectF(std::round(mid + (side - 2)), laneY - 7, 4, 14), t.muted);
}

void drawHeldBack(QPainter& painter, const Tokens& t, QPointF at) {
    const QRectF box(at.x() - 8, at.y() - 8, 16, 16);
    painter.fillRect(box.adjusted(0, 2, 0, -2), t.surface);
    paintGlyph(painter, Glyph::HeldBack, box, t);
}

void drawEndTick(QPainter& painter, const Tokens& t, qreal x, qreal laneY) {
    const Saved saved(painter, false);
    painter.fillRect(QRectF(std::round(x), laneY - 5, 1, 10), t.muted);
}

void drawFold(QPainter& painter, const Tokens& t, qreal x, qreal top, qreal bottom) {
    const Saved saved(painter, false);
    QPen pen(t.muted, 2, Qt::SolidLine, Qt::FlatCap);
    pen.setDashPattern({1, 2});
    painter.setPen(pen);
    for (const qreal side : {-7.0, 7.0})
        painter.drawLine(QPointF(std::round(x + side), top), QPointF(std::round(x + side), bottom));
}

static QString faultWord() { return QCoreApplication::translate("Diagram", "FAULT"); }

QSizeF faultTagSize(const QString& text) {
    const qreal tag = QFontMetricsF(font(TextRole::AxisStrong)).horizontalAdvance(faultWord()) + 8;
    if (text.isEmpty()) return {tag, 18};
    return {tag + tabularWidth(font(TextRole::Axis), text) + 13, 18};
}

QRectF drawFaultTag(QPainter& painter, const Tokens& t, QPointF at, const QString& text) {
    const Saved saved(painter, false);
    const QRectF box(QPointF(std::round(at.x()), std::round(at.y())), faultTagSize(text));
    const qreal tagWidth = faultTagSize({}).width();
    const QRectF tag(box.topLeft(), QSizeF(tagWidth, box.height()));
    painter.fillRect(box, t.surface);
    painter.fillRect(tag, t.text);
    QFont f = font(TextRole::AxisStrong);
    f.setWeight(QFont::Bold);
    painter.setFont(f);
    painter.setPen(t.surface);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.drawText(tag, Qt::AlignCenter, faultWord());
    if (text.isEmpty()) return box;
    QPen pen(t.text, 1, Qt::SolidLine, Qt::FlatCap);
    pen.setDashPattern({3, 2});
    painter.setPen(pen);
    painter.drawRect(box.adjusted(0.5, 0.5, -0.5, -0.5));
    drawTabular(painter, QRectF(tag.right() + 6, box.top(), box.right() - tag.right(), box.height()),
                Qt::AlignLeft | Qt::AlignVCenter, text, TextRole::Axis, t.text);
    return box;
}

void drawPastStrip(QPainter& painter, const Tokens& t, const QRectF& box, const QString& text) {
    const Saved saved(painter);
    painter.fillRect(box, t.text);
    drawTabular(painter, box, Qt::AlignCenter, text, TextRole::AxisStrong, t.surface);
}

}  // namespace indoubt::console::theme
