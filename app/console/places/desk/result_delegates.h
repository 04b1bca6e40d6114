// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of the Desk's list. In a queue they have two lines: reference and amount, then payer and age. A search result has its status in
// place of the age, and a third line with the payee and the date. For a QueueModel. GUI thread.
#pragma once
#include "ui/widgets/delegates.h"

namespace indoubt::console::desk {

inline constexpr int queue_row_height = 42, result_row_height = 58;

class ResultReferenceDelegate : public widgets::RowDelegate {
  public:
    using RowDelegate::RowDelegate;

  protected:
    void paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index,
                   const theme::Tokens& tokens) const override;
};

class ResultAmountDelegate : public widgets::AmountDelegate {
  public:
    using AmountDelegate::AmountDelegate;

  protected:
    void paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index,
                   const theme::Tokens& tokens) const override;
};

}  // namespace indoubt::console::desk
