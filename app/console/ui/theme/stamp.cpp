// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/stamp.h"

#include <QHash>
#include <QImage>
#include <QPaintEngine>
#include <QPainter>
#include <cmath>

namespace indoubt::console::theme {

void stampGlyph(QPainter& painter, Glyph glyph, const QRect& box, const Tokens& tokens) {
    const QTransform& to = painter.deviceTransform();
    const qreal scale = to.m11();
    const QPointF corner = to.map(QPointF(box.topLeft()));
    const bool raster = painter.paintEngine() != nullptr && painter.paintEngine()->type() == QPaintEngine::Raster;
    if (!raster || to.type() > QTransform::TxScale || scale != to.m22() || corner != QPointF(corner.toPoint())) return paintGlyph(painter, glyph, box, tokens);
    thread_local QHash<quint64, QImage> kept;
    if (kept.size() > 500) kept.clear();
    QImage& stamp = kept[static_cast<quint64>(glyph) << 48 | static_cast<quint64>(std::lround(scale * 1000)) << 16 | static_cast<quint64>(box.width()) << 1 | (tokens.dark ? 1U : 0U)];
    if (stamp.isNull()) {
        constexpr int room = 2;  // what stands over the box's edge
        stamp = QImage((box.size() + QSize(2 * room, 2 * room)) * scale, QImage::Format_ARGB32_Premultiplied);
        stamp.setDevicePixelRatio(scale);
        stamp.fill(Qt::transparent);
        QPainter once(&stamp);
        paintGlyph(once, glyph, QRectF(QPointF(room, room), box.size()), tokens);
    }
    painter.drawImage(box.topLeft() - QPoint(2, 2), stamp);
}

}  // namespace indoubt::console::theme
