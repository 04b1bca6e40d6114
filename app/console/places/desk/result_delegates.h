// SPDX-License-Identifier: GPL-3.0-or-later
// The two-line rows of search results: reference, date and amount above; parties and state below. For a QueueModel. GUI thread.
#pragma once
#include "ui/widgets/delegates.h"

namespace indoubt::console::desk {

inline constexpr int result_row_height = 42;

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
