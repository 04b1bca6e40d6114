// SPDX-License-Identifier: GPL-3.0-or-later
// A list model that the user can sort by a column, whose heading then has an arrow. The subclass puts the rows in order.
#pragma once
#include "ui/widgets/column.h"
#include "ui/widgets/column_sort.h"

namespace indoubt::console::widgets {

template <class C = Column>
class SortedModel : public ColumnsModel<C> {
  public:
    using ColumnsModel<C>::ColumnsModel;
    const ChosenSort& sort() const { return m_sort; }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        const QVariant head = ColumnsModel<C>::headerData(section, orientation, role);
        return head.isValid() && role == Qt::DisplayRole ? head.toString() + sortArrow(m_sort, section) : head;
    }

  protected:
    void markSort(const ChosenSort& sort) {
        m_sort = sort;
        emit this->headerDataChanged(Qt::Horizontal, 0, this->columnCount() - 1);
    }
    // The roles that are the same for all cells of a column.
    QVariant columnData(int column, int role) const {
        if (role == Qt::TextAlignmentRole) return widgets::alignment(this->m_columns[column]);
        return role == ToneRole ? QVariant(int(this->m_columns[column].tone)) : QVariant();
    }

    ChosenSort m_sort;
};

}  // namespace indoubt::console::widgets
