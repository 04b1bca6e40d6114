// SPDX-License-Identifier: GPL-3.0-or-later
// Shapes for painting, and the few SVG path commands that the signs are written in (M L H V C A Z, both cases).
#pragma once
#include <QPainter>
#include <QPainterPath>

namespace indoubt::console::theme {

// `data` is a literal of ours: anything else in it is a broken assumption and aborts.
QPainterPath pathFrom(const char* data);
// The area that a stroke of `width` covers, for leaving a letter out of a solid.
QPainterPath strokeArea(const QPainterPath& line, qreal width);
QPainterPath polygon(const QList<QPointF>& corners);  // closed

// Prepares a painter for outlines, and restores its state at the end of the scope.
struct Saved {
    explicit Saved(QPainter& p, bool antialias = true) : painter(p) {
        p.save();
        p.setRenderHint(QPainter::Antialiasing, antialias);
        p.setBrush(Qt::NoBrush);
    }
    ~Saved() { painter.restore(); }
    Q_DISABLE_COPY_MOVE(Saved)
    QPainter& painter;
};

}  // namespace indoubt::console::theme
