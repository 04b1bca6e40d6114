// SPDX-License-Identifier: GPL-3.0-or-later
// A small table of ready-made cells: evidence, references, holds, sums, what if. Rows are replaced as a whole; what did not change
// is not repainted, so an age that ticks does not disturb the selection. Not for long lists. GUI thread.
// Where `DataTable::sortByHead` lets a person choose the order, a row that is shown is not at the place at which it was given: `given` and
// `shown` lead from one to the other.
#pragma once
#include <QStringList>
#include <optional>
#include <vector>

#include "ui/theme/glyphs.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/column.h"
#include "ui/widgets/column_sort.h"

namespace indoubt::console::widgets {

struct Cell {
    QString text = {};
    Tone tone = Tone::Text;
    theme::Glyph glyph = theme::Glyph::None;
    QString plate = {};                  // a node's letter, painted in place of the text
    QString tail = {};                   // muted words after the text
    std::optional<Amount> amount = {};   // what the text says, for an AmountDelegate
    std::optional<qint64> number = {};   // what the text says, for sorting: a time, a length of time
    bool operator==(const Cell&) const = default;
};

struct CellRow {
    QList<Cell> cells = {};
    RowTint tint = RowTint::None;  // a sum stays below the others, whatever the order
    QString key = {};              // what the row is of: the selection follows it; empty: the row's place
    QStringList copied = {};       // see CopyRole
    bool operator==(const CellRow&) const = default;
};

class CellsModel : public ColumnsModel<> {
    Q_OBJECT
  public:
    CellsModel(const QList<Column>& columns, QObject* parent);
    void setHead(int column, const QString& head);
    void setHeads(const QStringList& heads);
    void setRows(const QList<CellRow>& rows);
    const CellRow& row(int index) const { return m_rows[given(index)]; }
    void setSort(const ChosenSort& sort);
    const ChosenSort& sort() const { return m_sort; }
    void setHeld(bool held);  // under a hand rows keep their places while they are the same ones
    int given(int row) const { return row < 0 || row >= rowCount() ? -1 : m_order[static_cast<std::size_t>(row)]; }
    int shown(int given) const;  // -1: there is none
    QString keyAt(int row) const;
    int rowWith(const QString& key) const;  // -1: there is none

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : static_cast<int>(m_rows.size()); }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    std::vector<int> inOrder(const QList<CellRow>& rows) const;
    QList<CellRow> m_rows;  // as given
    std::vector<int> m_order;
    ChosenSort m_sort;
    bool m_held = false;
};

}  // namespace indoubt::console::widgets
