// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/result_delegates.h"

#include <QPainter>
#include <QTableView>
#include <algorithm>
#include <cmath>

#include "places/desk/queue_model.h"
#include "ui/theme/fonts.h"
#include "ui/theme/stamp.h"
#include "ui/theme/theme.h"

namespace indoubt::console::desk {

namespace {

QRect upperLine(const QRect& cell) { return {cell.left(), cell.top() + 2, cell.width(), 20}; }
QRect lowerLine(const QRect& cell) { return {cell.left(), cell.top() + 21, cell.width(), 18}; }
QRect thirdLine(const QRect& cell) { return lowerLine(cell).translated(0, result_row_height - queue_row_height); }

int smallTextWidth(const QString& text) {
    return static_cast<int>(std::ceil(theme::tabularWidth(theme::font(theme::TextRole::Small), text)));
}

}  // namespace

void ResultReferenceDelegate::paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index,
                                        const theme::Tokens& tokens) const {
    const QString payee = index.data(QueueModel::PayeeRole).toString();
    const auto draw = [&](const QRect& box, const QString& text, Qt::TextElideMode elide) {
        theme::drawTabular(painter, box, Qt::AlignLeft | Qt::AlignVCenter,
                           QFontMetricsF(painter.font()).elidedText(text, elide, box.width()));
    };
    painter.setFont(theme::font(theme::TextRole::Reference));
    painter.setPen(tokens.text);
    if (payee.isEmpty())
        RowDelegate::paintCell(painter, upperLine(cell), option, index, tokens);
    else
        draw(upperLine(cell), index.data().toString(), Qt::ElideMiddle);
    painter.setFont(theme::font(theme::TextRole::Small));
    painter.setPen(tokens.muted);
    draw(lowerLine(cell), index.data(QueueModel::PayerRole).toString(), Qt::ElideRight);
    if (!payee.isEmpty()) draw(thirdLine(cell), QStringLiteral("→ ") + payee, Qt::ElideRight);
}

void ResultAmountDelegate::paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index,
                                     const theme::Tokens& tokens) const {
    constexpr int glyph_size = 14, gap = 4;
    AmountDelegate::paintCell(painter, upperLine(cell), option, index, tokens);
    if (const QString age = index.data(QueueModel::AgeRole).toString(); !age.isEmpty()) {  // A queue has a column for the state.
        // If the references leave no room for the due column, its time replaces the age.
        const QString due = index.siblingAtColumn(QueueModel::Due).data().toString();
        const bool showsDue = static_cast<const QTableView*>(parent())->isColumnHidden(QueueModel::Due) && due != QStringLiteral("–");
        const QString labelled = QueueModel::tr("due %1").arg(due);
        const QString text = !showsDue ? age : due.contains(u'-') && smallTextWidth(labelled) > cell.width() ? due : labelled;
        if (const int missing = smallTextWidth(text) - cell.width(); showsDue && missing > 0) needRoom(index, missing);
        painter.setFont(theme::font(theme::TextRole::Small));
        painter.setPen(tokens.muted);
        return theme::drawTabular(painter, lowerLine(cell), Qt::AlignRight | Qt::AlignVCenter, text);
    }
    const QModelIndex state = index.siblingAtColumn(QueueModel::State);
    const QVariant value = state.data(QueueModel::GlyphRole);
    if (!value.isValid()) return;
    const QString word = state.data().toString();
    const QRect line = lowerLine(cell);
    const int width = glyph_size + gap + smallTextWidth(word);
    const QString date = index.data(QueueModel::DateRole).toString();
    if (const int needed = std::max(width, smallTextWidth(date)); needed > line.width()) needRoom(index, needed - line.width());
    theme::stampGlyph(painter, static_cast<theme::Glyph>(value.toInt()),
                      QRect(line.right() + 1 - width, line.top() + 2, glyph_size, glyph_size), tokens);
    painter.setFont(theme::font(theme::TextRole::Small));
    painter.setPen(tokens.text);
    theme::drawTabular(painter, line, Qt::AlignRight | Qt::AlignVCenter, word);
    painter.setPen(tokens.muted);
    theme::drawTabular(painter, thirdLine(cell), Qt::AlignRight | Qt::AlignVCenter, date);
}

}  // namespace indoubt::console::desk
