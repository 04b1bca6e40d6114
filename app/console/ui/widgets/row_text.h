// SPDX-License-Identifier: GPL-3.0-or-later
// Below a table: the selected row in full, for its cells cut what is long. It can be selected with the mouse; with the focus, Ctrl+C copies
// what is selected in it, or all of it. Hidden with its table, and while no row is selected. GUI thread.
#pragma once
#include "ui/widgets/whole_text.h"

class QTableView;

namespace indoubt::console::widgets {

class RowText : public WholeText {
    Q_OBJECT
  public:
    // `table` has its model. Columns that say nothing here are left out.
    RowText(QTableView* table, QList<int> columns, QWidget* parent);
    void copy() const;
    void read();  // somebody has pressed Enter on the row: the keys go here, and all of it comes into sight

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
