// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/file_cells.h"

#include <QPainter>
#include <QStyle>

#include "ui/theme/fonts.h"

namespace indoubt::console::imports {

void TickDelegate::paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index,
                             const theme::Tokens& tokens) const {
    const QVariant ticked = index.data(Qt::CheckStateRole);
    if (!ticked.isValid() || option.widget == nullptr) return RowDelegate::paintCell(painter, cell, option, index, tokens);
    QStyleOptionViewItem box = option;
    box.rect = QRect(cell.left(), cell.center().y() - 7, 16, 16);
    box.state = QStyle::State_Enabled | (ticked.toInt() == int(Qt::Checked) ? QStyle::State_On : QStyle::State_Off);
    option.widget->style()->drawPrimitive(QStyle::PE_IndicatorItemViewItemCheck, &box, &painter, option.widget);
    paintText(painter, cell.adjusted(22, 0, 0, 0), index, tokens);
}

void LinkDelegate::paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem&, const QModelIndex& index,
                             const theme::Tokens& tokens) const {
    const QString text = index.data(Qt::DisplayRole).toString();
    if (text.isEmpty()) return;
    painter.setFont(theme::font(theme::TextRole::Body));
    painter.setPen(tokens.accent);
    const QFontMetricsF metrics(painter.font());
    const QString shown = metrics.elidedText(text, Qt::ElideRight, cell.width());
    theme::drawTabular(painter, cell, Qt::AlignLeft | Qt::AlignVCenter, shown);
    const double below = cell.center().y() + metrics.ascent() / 2 + 2;
    painter.fillRect(QRectF(cell.left(), std::round(below), std::min<double>(cell.width(), theme::tabularWidth(painter.font(), shown)), 1),
                     tokens.accent);
}

}  // namespace indoubt::console::imports
