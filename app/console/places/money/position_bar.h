// SPDX-License-Identifier: GPL-3.0-or-later
// A bank's net position as a bar from a zero line: left if it owes, right if it is owed. Hatching shows what payments in progress may add.
// A tick marks the debit cap, and the bar is amber from 80 % of it. All bars of a table share one scale.
#pragma once
#include <functional>

#include "ui/widgets/delegates.h"

namespace indoubt::console::money {

struct PositionBar {
    std::int64_t owes = 0, mayOwe = 0, mayGet = 0, cap = 0;  // below zero it is owed; cap 0: none
};

class PositionBarDelegate : public widgets::RowDelegate {
    Q_OBJECT
  public:
    // `bar` returns the values for a row of the table.
    PositionBarDelegate(QObject* parent, std::function<PositionBar(int row)> bar) : RowDelegate(parent), m_bar(std::move(bar)) {}
    void setLongest(std::int64_t minor) { m_longest = minor; }

  protected:
    void paintCell(QPainter&, const QRect&, const QStyleOptionViewItem&, const QModelIndex&, const theme::Tokens&) const override;

  private:
    std::function<PositionBar(int row)> m_bar;
    std::int64_t m_longest = 1;
};

}  // namespace indoubt::console::money
