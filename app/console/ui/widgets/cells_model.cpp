// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/cells_model.h"

#include <algorithm>
#include <numeric>

namespace indoubt::console::widgets {

namespace {

// Amounts by currency and number, times and lengths of time by what they are, counts as numbers, and all else by its letters.
SortKey cellKey(const CellRow& row, int column) {
    if (column >= row.cells.size()) return {{}, 0, true};
    const Cell& cell = row.cells[column];
    if (cell.amount) return {cell.amount->currency.toStdString(), cell.amount->minor, false};
    if (cell.number) return {{}, *cell.number, false};
    const QString text = cell.text.isEmpty() ? cell.plate : cell.text;
    bool isNumber = false;
    const qint64 number = QString(text).remove(u',').toLongLong(&isNumber);  // "12,400"
    if (isNumber) return {{}, number, false};
    return {text.toLower().toStdString(), 0, text.isEmpty()};
}

bool sameRows(const QList<CellRow>& some, const QList<CellRow>& others) {
    return std::equal(some.begin(), some.end(), others.begin(), others.end(), [](const CellRow& a, const CellRow& b) { return a.key == b.key; });
}

}  // namespace

CellsModel::CellsModel(const QList<Column>& columns, QObject* parent) : ColumnsModel(parent) { m_columns = columns; }

void CellsModel::setHead(int column, const QString& head) {
    if (m_columns[column].title == head) return;
    m_columns[column].title = head;
    emit headerDataChanged(Qt::Horizontal, column, column);
}

void CellsModel::setHeads(const QStringList& heads) {
    for (int column = 0; column < columnCount(); ++column) setHead(column, heads[column]);
}

std::vector<int> CellsModel::inOrder(const QList<CellRow>& rows) const {
    std::vector<int> order(static_cast<std::size_t>(rows.size()));
    std::iota(order.begin(), order.end(), 0);
    if (!m_sort) return order;
    Sorting<int> sorting;
    std::vector<int> sums;
    for (const int row : order)
        if (rows[row].tint == RowTint::Sum) sums.push_back(row);
        else sorting.emplace_back(cellKey(rows[row], m_sort->column), row);
    putInOrder(sorting, m_sort->down);
    order.clear();
    for (const auto& [key, row] : sorting) order.push_back(row);
    order.insert(order.end(), sums.begin(), sums.end());
    return order;
}

void CellsModel::setRows(const QList<CellRow>& rows) {
    const bool same = rows.size() == m_rows.size() && (!m_sort || sameRows(rows, m_rows));
    std::vector<int> order = same && m_held ? m_order : inOrder(rows);
    if (!same || order != m_order) {
        beginResetModel();
        m_rows = rows;
        m_order = std::move(order);
        endResetModel();
        return;
    }
    for (int i = 0; i < rows.size(); ++i) {
        if (rows[i] == m_rows[i]) continue;
        m_rows[i] = rows[i];
        const int row = shown(i);
        emit dataChanged(index(row, 0), index(row, columnCount() - 1));
    }
}

void CellsModel::setSort(const ChosenSort& sort) {
    m_sort = sort;
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    setRows(QList<CellRow>(m_rows));
}

void CellsModel::setHeld(bool held) {
    m_held = held;
    if (!held && m_sort) setRows(QList<CellRow>(m_rows));
}

int CellsModel::shown(int given) const {
    const auto at = std::find(m_order.begin(), m_order.end(), given);
    return at == m_order.end() ? -1 : static_cast<int>(at - m_order.begin());
}

QString CellsModel::keyAt(int row) const {
    const int place = given(row);
    return place < 0 ? QString() : m_rows[place].key.isEmpty() ? QString::number(place) : m_rows[place].key;
}

int CellsModel::rowWith(const QString& key) const {
    for (int row = 0; row < rowCount() && !key.isEmpty(); ++row)
        if (keyAt(row) == key) return row;
    return -1;
}

QVariant CellsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    const QVariant head = ColumnsModel::headerData(section, orientation, role);
    const QString arrow = role == Qt::DisplayRole && head.isValid() ? sortArrow(m_sort, section) : QString();
    return arrow.isEmpty() ? head : QVariant(head.toString() + arrow);
}

QVariant CellsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= m_rows.size()) return {};
    const CellRow& row = this->row(index.row());
    if (role == RowTintRole) return int(row.tint);
    if (role == CopyRole) return row.copied;
    if (index.column() >= row.cells.size()) return {};
    const Cell& cell = row.cells[index.column()];
    switch (role) {
        case Qt::DisplayRole: return cell.text.isEmpty() ? cell.plate : cell.text;
        case Qt::ToolTipRole: return cell.text.size() > 24 ? QVariant(cell.text) : QVariant();
        case Qt::TextAlignmentRole: return alignment(m_columns[index.column()]);
        case ToneRole: return int(cell.tone);
        case GlyphRole: return cell.glyph == theme::Glyph::None ? QVariant() : QVariant(int(cell.glyph));
        case PlateRole: return cell.plate.isEmpty() ? QVariant() : QVariant(cell.plate);
        case TailRole: return cell.tail.isEmpty() ? QVariant() : QVariant(cell.tail);
        case AmountRole: return cell.amount ? QVariant::fromValue(*cell.amount) : QVariant();
        default: return {};
    }
}

}  // namespace indoubt::console::widgets
