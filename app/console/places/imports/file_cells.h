// SPDX-License-Identifier: GPL-3.0-or-later
// Two interactive cells: a check box for a selectable row, and a link to a payment.
#pragma once
#include "ui/widgets/delegates.h"

namespace indoubt::console::imports {

class TickDelegate : public widgets::RowDelegate {
    Q_OBJECT
  public:
    using RowDelegate::RowDelegate;

  protected:
    void paintCell(QPainter&, const QRect&, const QStyleOptionViewItem&, const QModelIndex&, const theme::Tokens&) const override;
};

class LinkDelegate : public widgets::RowDelegate {
    Q_OBJECT
  public:
    using RowDelegate::RowDelegate;

  protected:
    void paintCell(QPainter&, const QRect&, const QStyleOptionViewItem&, const QModelIndex&, const theme::Tokens&) const override;
};

}  // namespace indoubt::console::imports
