// SPDX-License-Identifier: GPL-3.0-or-later
// Collects every text that a window paints, in labels, cells or diagrams, so that a test can detect text that is clipped, elided or
// overlapping.
#pragma once
#include <QList>
#include <QRectF>
#include <QString>
#include <QStringList>

class QWidget;

namespace indoubt::tests {

struct PaintedText {
    QString text;
    QRectF ink;  // its position in the window
    QRect seen;  // the visible part of that area
    const QWidget* by = nullptr;
    int pixelSize = 0;  // of its font
};

QList<PaintedText> paintedTexts(QWidget& window);

// Texts that are partly or entirely clipped, and texts that overlap others in the same widget. Text that scrolling reveals does not count.
QStringList spoiltTexts(QWidget& window);

}  // namespace indoubt::tests
