// SPDX-License-Identifier: GPL-3.0-or-later
// The description of a list column, shared by the table, its model and the column chooser.
#pragma once
#include <QAbstractTableModel>
#include <functional>

#include "ui/widgets/roles.h"

namespace indoubt::console::widgets {

struct Column {
    const char* id;  // the user's choice of columns is saved under it, so never change it
    QString title;   // empty: the cells need no title
    int width = 0;   // logical pixels; -1 takes what the others leave
    Qt::AlignmentFlag side = Qt::AlignLeft;
    Tone tone = Tone::Text;
    bool optional = false;  // hidden unless the user enables it
    bool whole = false;     // grows with its contents, for sentences that must not be truncated
};

// A column that computes its cell text from the row and the list's context.
template <class... Of>
struct TextColumn : Column {
    std::function<QString(const Of&...)> text;
};

inline int alignment(const Column& column) { return int(column.side | Qt::AlignVCenter); }

// The result of a model's headerData().
inline QVariant headOf(const Column& column, int role) {
    return role == Qt::DisplayRole ? QVariant(column.title) : role == Qt::TextAlignmentRole ? QVariant(alignment(column)) : QVariant();
}

// A list model with described columns. A subclass sets them in its constructor and supplies the rows.
template <class C = Column>
class ColumnsModel : public QAbstractTableModel {
  public:
    using Columns = QList<C>;
    using QAbstractTableModel::QAbstractTableModel;
    const Columns& columns() const { return m_columns; }
    int columnCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : static_cast<int>(m_columns.size()); }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        return orientation == Qt::Horizontal && section >= 0 && section < columnCount() ? headOf(m_columns[section], role) : QVariant();
    }
    // Call it when values have changed but rows have not.
    void repaint() {
        if (const int rows = rowCount(); rows > 0) emit dataChanged(index(0, 0), index(rows - 1, columnCount() - 1));
    }

  protected:
    Columns m_columns;
};

// Overrides of the described column widths, by column id.
using Widths = QList<std::pair<const char*, int>>;

template <class C>
QList<int> widthsOf(const QList<C>& columns) {
    QList<int> widths;
    for (const Column& column : columns) widths << column.width;
    return widths;
}

}  // namespace indoubt::console::widgets
