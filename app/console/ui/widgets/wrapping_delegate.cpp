// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/wrapping_delegate.h"

#include <QPainter>
#include <QTableView>
#include <algorithm>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/roles.h"

namespace indoubt::console::widgets {

namespace {

// Breaks inside a word only if the word is wider than the column.
int wrapFlags(const QFontMetrics& metrics, const QString& text, int width) {
    const bool fits = metrics.boundingRect(QRect(0, 0, width, QWIDGETSIZE_MAX), Qt::TextWordWrap, text).width() <= width;
    return fits ? Qt::TextWordWrap : Qt::TextWrapAnywhere;
}

// Most cells hold one line, which is much quicker to measure and draw.
bool fitsOneLine(const QString& text, int width) {
    return !text.contains(u'\n') && theme::tabularWidth(theme::font(theme::TextRole::Body), text) <= width;
}

}  // namespace

WrappingDelegate::WrappingDelegate(QTableView* table, const QList<int>& columns) : RowDelegate(table), m_table(table), m_columns(columns) {
    for (const int column : columns) table->setItemDelegateForColumn(column, this);
}

int WrappingDelegate::rowHeight(int row) const {
    const QFontMetrics metrics(theme::font(theme::TextRole::Body));
    int height = metrics.height();
    for (const int column : m_columns) {
        const QString text = m_table->model()->index(row, column).data().toString();
        const int width = m_table->columnWidth(column) - 2 * theme::grid::cellPad;
        if (width <= 0 || fitsOneLine(text, width)) continue;
        height =
            std::max(height, metrics.boundingRect(QRect(0, 0, width, QWIDGETSIZE_MAX), wrapFlags(metrics, text, width), text).height());
    }
    return theme::grid::row + height - metrics.height();
}

void WrappingDelegate::paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& /*option*/, const QModelIndex& index,
                                 const theme::Tokens& tokens) const {
    constexpr int grows_to = 300;  // a column shown in full grows to this width before it wraps
    if (auto* table = qobject_cast<DataTable*>(m_table); table != nullptr && table->readWhole(index.column()))
        table->needRoom(index.column(), std::min(wholeWidth(index) + 2, grows_to));
    if (const int row = index.row(); m_table->rowHeight(row) != rowHeight(row))
        QMetaObject::invokeMethod(
            m_table, [this, row] { m_table->setRowHeight(row, rowHeight(row)); }, Qt::QueuedConnection);
    const QString text = index.data().toString();
    const bool muted = index.data(ToneRole).toInt() == static_cast<int>(Tone::Muted);
    painter.setFont(theme::font(theme::TextRole::Body));
    painter.setPen(muted ? tokens.muted : tokens.text);
    if (fitsOneLine(text, cell.width())) return theme::drawTabular(painter, cell, Qt::AlignLeft | Qt::AlignVCenter, text);
    painter.drawText(cell, wrapFlags(painter.fontMetrics(), text, cell.width()) | Qt::AlignVCenter, text);
}

}  // namespace indoubt::console::widgets
