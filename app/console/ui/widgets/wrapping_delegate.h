// SPDX-License-Identifier: GPL-3.0-or-later
// Wraps the text of a table's cells and makes their rows high enough. Only painted rows are measured, so the table may be long.
#pragma once
#include "ui/widgets/delegates.h"

class QTableView;

namespace indoubt::console::widgets {

class WrappingDelegate : public RowDelegate {
  public:
    WrappingDelegate(QTableView* table, const QList<int>& columns);  // installs itself for these columns

  protected:
    void paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index,
                   const theme::Tokens& tokens) const override;

  private:
    int rowHeight(int row) const;
    QTableView* m_table;
    QList<int> m_columns;
};

}  // namespace indoubt::console::widgets
