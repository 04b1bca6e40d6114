// SPDX-License-Identifier: GPL-3.0-or-later
// Finds out which texts a widget or a diagram paints, and where.
#pragma once
#include <QPaintEngine>
#include <functional>

namespace indoubt::console::widgets {

using TextVisitor = std::function<void(const QPaintEngine& engine, const QPointF& baseline, const QTextItem& text)>;

// Calls `paint` with a painter that draws nothing, and passes each run of text to `visit`.
void recordText(QSize size, const std::function<void(QPainter&)>& paint, const TextVisitor& visit);

}  // namespace indoubt::console::widgets
