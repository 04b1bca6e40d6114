// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the selected row in full below a table, whose cells truncate long text. The text can be selected with the mouse, and Ctrl+C copies
// the selection or all of it. Hidden with its table, and while no row is selected. GUI thread.
#pragma once
#include "ui/widgets/whole_text.h"

class QTableView;

namespace indoubt::console::widgets {

class RowText : public WholeText {
    Q_OBJECT
  public:
    // `table` must have its model already. Empty cells are omitted.
    RowText(QTableView* table, QList<int> columns, QWidget* parent);
    void copy() const;

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    void follow();
    void comeIntoSight();
    QTableView* m_table;
    QList<int> m_columns;
    QString m_typed;
};

}  // namespace indoubt::console::widgets
