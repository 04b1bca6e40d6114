// SPDX-License-Identifier: GPL-3.0-or-later
// What a window writes, word by word, whoever paints it: a label, a cell, a diagram. So a test finds by itself what is cut off by an edge,
// shortened, or written over something else.
#pragma once
#include <QList>
#include <QRectF>
#include <QString>
#include <QStringList>

class QWidget;

namespace indoubt::tests {

struct PaintedText {
    QString text;
    QRectF ink;  // where it stands, in the window
    QRect seen;  // what of that place is visible
    const QWidget* by = nullptr;
    int pixelSize = 0;  // of its font
};

QList<PaintedText> paintedTexts(QWidget& window);

// Words that an edge cuts, or leaves out altogether, and words over other words of the same part. What can be scrolled to is none.
QStringList spoiltTexts(QWidget& window);

}  // namespace indoubt::tests
