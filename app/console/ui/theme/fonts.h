// SPDX-License-Identifier: GPL-3.0-or-later
// Type: Inter and JetBrains Mono by role. Without the Debian packages fonts-inter and fonts-jetbrains-mono the system's
// sans and fixed fonts stand in at the same sizes.
// Qt 6.4 cannot ask a font for tabular figures: `drawTabular` paints each digit in a cell as wide as "0".
#pragma once
#include <QFont>
#include <QFontMetricsF>
#include <QRectF>
#include <QString>

class QColor;
class QPainter;

namespace indoubt::console::theme {

enum class TextRole {
    Body,        // 13 regular: everything
    Reference,   // 13 medium: a payment's reference, button text
    Strong,      // 13 semibold
    Small,       // 12 regular: secondary
    SmallStrong, // 12 semibold
    Head,        // 11 medium: table heads
    Axis,        // 11 regular: axis, currency
    AxisStrong,  // 11 semibold: band words, plates
    Caps,        // 11 semibold, spaced, upper case: pane heads
    Name,        // 15 semibold: cause, name
    Parties,     // 15 regular: who pays whom
    Title,       // 18 semibold
    Counter,     // 20 semibold
    Mono,        // 12 mono: xid, filter, time, bytes
    MonoStrong,
};

QFont font(TextRole role);

// Fonts without joined and replaced letters. Those have no character of their own: a ":" between digits is lost when somebody copies it out
// of a PDF.
QFont copyable(QFont font);
// While one lives, font() gives only such ones to this thread.
class CopyableText {
  public:
    CopyableText();
    ~CopyableText();
    Q_DISABLE_COPY_MOVE(CopyableText)
};

// Width of `text` when every digit takes a "0" cell.
qreal tabularWidth(const QFont& font, const QString& text);
// Shortened with dots to the room that it has when it is painted by drawTabular.
QString elidedTabular(const QFont& font, const QString& text, qreal room, Qt::TextElideMode mode = Qt::ElideRight);
// Paints with the painter's font and pen inside `box`, one line, aligned as asked (horizontal and vertical flags).
void drawTabular(QPainter& painter, const QRectF& box, int alignment, const QString& text);
// These first give the painter the font of the role and the ink, which it keeps. drawText() has proportional digits.
void drawTabular(QPainter& painter, const QRectF& box, int alignment, const QString& text, TextRole role, const QColor& ink);
void drawText(QPainter& painter, const QRectF& box, int alignment, const QString& text, TextRole role, const QColor& ink);
// Tabular text at a baseline; returns the advance.
qreal drawTabularAt(QPainter& painter, QPointF baseline, const QString& text);

// 2,371,246: thousands grouped, whatever the locale (numbers on screen, in logs and in tickets read alike).
QString groupedNumber(qint64 value);

}  // namespace indoubt::console::theme
