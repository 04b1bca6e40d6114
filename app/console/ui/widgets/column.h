// SPDX-License-Identifier: GPL-3.0-or-later
// A column of a list, described once: for the table, for its model, and for what a person chooses to see.
#pragma once
#include <QAbstractTableModel>
#include <functional>

#include "ui/widgets/roles.h"

namespace indoubt::console::widgets {

struct Column {
    const char* id;  // a person's choice of columns is kept under it: never change one
    QString title;   // empty: the cells say it
    int width = 0;   // logical pixels; -1 takes what the others leave
    Qt::AlignmentFlag side = Qt::AlignLeft;
    Tone tone = Tone::Text;
    bool optional = false;  // only who asks for it sees it
    bool whole = false;     // it grows with what stands in it: a sentence that means nothing without its end
};

// One that says itself what stands in a cell: its text, made of the row and whatever else the list knows.
template <class... Of>
struct TextColumn : Column {
    std::function<QString(const Of&...)> text;
};

inline int alignment(const Column& column) { return int(column.side | Qt::AlignVCenter); }

// What a model's headerData answers.
inline QVariant headOf(const Column& column, int role) {
    return role == Qt::DisplayRole ? QVariant(column.title) : role == Qt::TextAlignmentRole ? QVariant(alignment(column)) : QVariant();
}

// The model of a list that describes its columns. Whoever derives from it sets them when it is made, and knows the rows.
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
    // Values moved, rows did not.
    void repaint() {
        if (const int rows = rowCount(); rows > 0) emit dataChanged(index(0, 0), index(rows - 1, columnCount() - 1));
    }

  protected:
    Columns m_columns;
};

// Of columns by id: widths that differ from those in their descriptions.
using Widths = QList<std::pair<const char*, int>>;

template <class C>
QList<int> widthsOf(const QList<C>& columns) {
    QList<int> widths;
    for (const Column& column : columns) widths << column.width;
    return widths;
}

}  // namespace indoubt::console::widgets
