// SPDX-License-Identifier: GPL-3.0-or-later
// Two cells that a person acts on: a tick where a row can be chosen, and a payment that one can go to.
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
