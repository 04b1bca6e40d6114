// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/position_bar.h"

#include <QPainter>
#include <algorithm>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"

namespace indoubt::console::money {

void PositionBarDelegate::paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem&, const QModelIndex& index,
                                    const theme::Tokens& tokens) const {
    constexpr int bar_height = 12;
    const PositionBar bar = m_bar(index.row());
    const qreal zero = cell.center().x(), room = cell.width() / 2.0 - theme::grid::cellPad;
    const auto width = [&](std::int64_t minor) {
        return std::min(room, room * static_cast<qreal>(minor) / static_cast<qreal>(std::max<std::int64_t>(m_longest, 1)));
    };
    const QRectF line(zero, cell.center().y() - bar_height / 2.0, 0, bar_height);
    const bool nearCap = bar.cap != 0 && bar.owes + bar.mayOwe >= bar.cap / 5 * 4;
    const QColor colour = bar.owes < 0 ? tokens.committed : nearCap ? tokens.inDoubt : tokens.active;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing, false);
    const qreal end = bar.owes < 0 ? width(-bar.owes) : -width(bar.owes);
    painter.fillRect(line.adjusted(std::min<qreal>(end, 0), 0, std::max<qreal>(end, 0), 0), colour);
    const auto hatch = [&](qreal from, qreal to) {
        if (to - from < 1) return;
        const QRectF box = line.adjusted(from, 0, to, 0);
        painter.fillRect(box, QBrush(colour, Qt::BDiagPattern));
        painter.setPen(colour);
        painter.drawRect(box.adjusted(0, 0, -1, -1));
    };
    if (bar.mayOwe > 0 && bar.owes >= 0) hatch(-width(bar.owes + bar.mayOwe), end);
    if (bar.mayGet > 0 && bar.owes <= 0) hatch(end, width(-bar.owes + bar.mayGet));
    if (bar.cap != 0 && bar.cap <= m_longest) {
        const qreal tick = zero - width(bar.cap), taken = zero - width(std::max<std::int64_t>(bar.owes, 0) + bar.mayOwe);
        painter.fillRect(QRectF(tick - 1, line.top() - 3, 2, bar_height + 6), tokens.text);
        // The label goes on the free side of the tick, or else beyond the zero line, where a debtor bank has no bar.
        const QString name = tr("cap");
        painter.setFont(theme::font(theme::TextRole::Axis));
        painter.setPen(tokens.muted);
        const qreal wide = theme::tabularWidth(painter.font(), name) + 6, edge = std::min(tick, taken);
        const qreal left = taken - tick >= wide ? tick : edge - wide >= cell.left() - theme::grid::cellPad ? edge - wide : zero;
        theme::drawTabular(painter, QRectF(left, cell.top(), wide, cell.height()), Qt::AlignCenter, name);
    }
    painter.fillRect(QRectF(zero, cell.top(), 1, cell.height()), tokens.muted);
    painter.restore();
}

}  // namespace indoubt::console::money
