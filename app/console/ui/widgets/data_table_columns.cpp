// SPDX-License-Identifier: GPL-3.0-or-later
// Which columns a table shows, how wide and in what order: the layout's wish, and over it what the person chose, kept.
#include <QGuiApplication>
#include <QMenu>
#include <QScopedValueRollback>
#include <QSettings>
#include <QTimer>
#include <algorithm>
#include <utility>

#include "ui/widgets/data_table.h"

#include "ui/widgets/typed_text.h"

namespace indoubt::console::widgets {

void DataTable::setColumnIds(const QStringList& ids, const QStringList& counted) {
    m_ids = ids;
    m_counted = counted.isEmpty() ? ids : counted;
}

void DataTable::describe(const QList<Column>& columns, const QStringList& counted) {
    QStringList ids;
    QSet<int> optional;
    m_whole.clear();
    for (const Column& column : columns) {
        if (column.optional) optional << static_cast<int>(ids.size());
        if (column.whole) m_whole << static_cast<int>(ids.size());
        ids << QLatin1String(column.id);
    }
    setColumnIds(ids, counted);
    setOptionalColumns(optional);
    m_describedWidths = widthsOf(columns);
    setColumns(m_describedWidths);
}

int DataTable::columnOf(const char* id) const {
    const auto column = static_cast<int>(m_ids.indexOf(QLatin1String(id)));
    if (column < 0) qFatal("no column of %s is called %s", qPrintable(objectName()), id);
    return column;
}

QList<int> DataTable::widthsWith(const Widths& others) const {
    QList<int> widths = m_describedWidths;
    for (const auto& [id, width] : others) widths[columnOf(id)] = width;
    return widths;
}

// A table without names keeps numbers.
QString DataTable::idOf(int column) const { return m_ids.value(column, QString::number(column)); }

// -1: there is no such column any more.
int DataTable::columnKeptAs(const QString& id) const {
    bool isNumber = false;
    const int number = id.toInt(&isNumber);
    const int column = !isNumber ? static_cast<int>(m_ids.indexOf(id)) : m_ids.isEmpty() ? number : static_cast<int>(m_ids.indexOf(m_counted.value(number)));
    return column < model()->columnCount() ? column : -1;
}

void DataTable::setColumnHidden(int column, bool hidden) {
    if (hidden) m_hiddenByLayout.insert(column);
    else m_hiddenByLayout.remove(column);
    showOrHide(column);
}

void DataTable::setOptionalColumns(const QSet<int>& columns) {
    m_optional = columns;
    for (const int column : columns) showOrHide(column);
}

void DataTable::showOrHide(int column) {
    const bool unasked = isLeftOut(column) || m_optional.contains(column);
    const bool hidden = m_hiddenByHand.contains(column) || (unasked && !m_shownByHand.contains(column));
    if (hidden == isColumnHidden(column)) return;
    const QScopedValueRollback layingOut(m_layingOut, true);
    QTableView::setColumnHidden(column, hidden);
    emit columnsChanged();
}

int DataTable::shownColumns() const { return horizontalHeader()->count() - horizontalHeader()->hiddenSectionCount(); }

void DataTable::placeColumn(int column, int visual) {
    m_layoutPlaces[column] = visual;
    if (!m_orderByHand.isEmpty()) return;
    const QScopedValueRollback layingOut(m_layingOut, true);
    horizontalHeader()->moveSection(horizontalHeader()->visualIndex(column), visual);
}

void DataTable::orderAs(const QList<int>& columns) {
    const QScopedValueRollback layingOut(m_layingOut, true);
    int visual = 0;
    for (const int column : columns)
        if (column >= 0 && column < horizontalHeader()->count()) horizontalHeader()->moveSection(horizontalHeader()->visualIndex(column), visual++);
}

void DataTable::orderDragged() {
    m_orderByHand.clear();
    QStringList order;
    for (int visual = 0; visual < horizontalHeader()->count(); ++visual) {
        m_orderByHand << horizontalHeader()->logicalIndex(visual);
        order << idOf(m_orderByHand.last());
    }
    if (!objectName().isEmpty()) QSettings().setValue(QStringLiteral("columnOrder/") + objectName(), order);
}

void DataTable::forgetOrder() {
    m_orderByHand.clear();
    QSettings().remove(QStringLiteral("columnOrder/") + objectName());
    QList<int> asMade;
    for (int column = 0; column < horizontalHeader()->count(); ++column) asMade << column;
    orderAs(asMade);
    for (const auto& [column, visual] : m_layoutPlaces.toStdMap()) placeColumn(column, visual);
}

void DataTable::setColumns(const QList<int>& widths) {
    m_layoutWidths = widths;
    m_stretchColumn = static_cast<int>(widths.indexOf(-1));
    const QScopedValueRollback layingOut(m_layingOut, true);
    for (int column = 0; column < widths.size(); ++column)
        if (column != m_stretchColumn) QTableView::setColumnWidth(column, ownWidth(column));
    stretch();
}

void DataTable::setColumnWidth(int column, int width) {
    const QScopedValueRollback layingOut(m_layingOut, true);
    if (column < m_layoutWidths.size()) m_layoutWidths[column] = width;
    QTableView::setColumnWidth(column, m_widthsByHand.value(column, width));
    stretch();
}

void DataTable::setGivingWay(const QList<int>& columns) {
    m_givingWay = columns;
    stretch();
}

void DataTable::needRoom(int column, int width) {
    if (ownWidth(column) == 0 || m_widthsByHand.contains(column) || width <= m_needed.value(column)) return;
    m_needed[column] = width;
    if (std::exchange(m_fitting, true)) return;
    QTimer::singleShot(0, this, [this] {
        m_fitting = false;
        stretch();
    });
}

void DataTable::fitAnew() {
    m_needed.clear();
    stretch();
}

// As somebody dragged it, or as the layout has it and what stands in it needs.
int DataTable::ownWidth(int column) const {
    if (const auto dragged = m_widthsByHand.constFind(column); dragged != m_widthsByHand.constEnd()) return *dragged;
    const int width = column == m_stretchColumn ? m_stretchMinimum : m_layoutWidths.value(column, columnWidth(column));
    return width == 0 ? 0 : std::max(width, m_needed.value(column));
}

// What somebody has asked for, or dragged wider, pushes nothing out: then the table scrolls.
void DataTable::makeRoom() {
    const auto counts = [this](int column) {
        return !m_hiddenByLayout.contains(column) && !m_optional.contains(column) && !m_hiddenByHand.contains(column);
    };
    const auto wanted = [this](int column) {
        return !m_widthsByHand.contains(column) ? ownWidth(column) : column == m_stretchColumn ? m_stretchMinimum : m_layoutWidths.value(column);
    };
    int missing = -viewport()->width();
    for (int column = 0; column < horizontalHeader()->count(); ++column)
        if (counts(column)) missing += wanted(column);
    QSet<int> without;
    for (const int column : m_givingWay) {
        if (missing <= 0) break;
        if (!counts(column)) continue;
        without.insert(column);
        missing -= wanted(column);
    }
    const QSet<int> changed = (without - m_noRoom) + (m_noRoom - without);
    m_noRoom = without;
    for (const int column : changed) showOrHide(column);
}

void DataTable::stretch() {
    if (m_stretchColumn < 0 || model() == nullptr) return;
    const QScopedValueRollback layingOut(m_layingOut, true);
    makeRoom();
    int others = 0;
    for (int column = 0; column < horizontalHeader()->count(); ++column) {
        if (column == m_stretchColumn || isColumnHidden(column)) continue;
        QTableView::setColumnWidth(column, ownWidth(column));
        others += columnWidth(column);
    }
    const int rest = std::max(m_stretchMinimum, viewport()->width() - others);
    QTableView::setColumnWidth(m_stretchColumn, m_widthsByHand.value(m_stretchColumn, rest));
}

// The stretching column has a width of its own from then on: the table ends before its edge, or scrolls.
void DataTable::draggedTo(int column, int width) {
    if (width <= 0 || m_stretchColumn < 0) return;
    m_widthsByHand[column] = width;
    // When the hand rests: what stretches fills the room, which under the mouse would move the divider away from it.
    QTimer::singleShot(250, this, [this] {
        if (QGuiApplication::mouseButtons() == Qt::NoButton) stretch();
    });
    if (objectName().isEmpty()) return;
    QStringList widths;
    for (auto it = m_widthsByHand.constBegin(); it != m_widthsByHand.constEnd(); ++it) widths << QStringLiteral("%1:%2").arg(idOf(it.key())).arg(it.value());
    QSettings().setValue(QStringLiteral("columnWidths/") + objectName(), widths);
}

void DataTable::forgetWidths() {
    m_widthsByHand.clear();
    QSettings().remove(QStringLiteral("columnWidths/") + objectName());
    setColumns(QList<int>(m_layoutWidths));
}

QString DataTable::columnName(int column) const {
    const QVariant spoken = model()->headerData(column, Qt::Horizontal, Qt::AccessibleTextRole);
    return spoken.isValid() ? spoken.toString() : model()->headerData(column, Qt::Horizontal).toString();
}

void DataTable::choose(int column, bool shown) {
    const bool unasked = isLeftOut(column) || m_optional.contains(column);
    m_hiddenByHand.remove(column);
    m_shownByHand.remove(column);
    if (shown && unasked) m_shownByHand.insert(column);
    if (!shown && !unasked) m_hiddenByHand.insert(column);
    showOrHide(column);
    stretch();
    keepChosen();
}

void DataTable::keepChosen() const {
    if (objectName().isEmpty()) return;
    const auto keep = [this](const QString& key, const QSet<int>& columns) {
        QStringList all;
        for (const int one : columns) all << idOf(one);
        all.sort();
        QSettings().setValue(key + objectName(), all);
    };
    keep(QStringLiteral("columns/"), m_hiddenByHand);
    keep(QStringLiteral("columnsShown/"), m_shownByHand);
}

QMenu* DataTable::columnsMenu(QWidget* parent) {
    auto* menu = new QMenu(tr("Columns"), parent);
    menu->setObjectName(QStringLiteral("columnsMenu"));
    if (model() == nullptr) return menu;
    const int shown = shownColumns();
    for (int visual = 0; visual < horizontalHeader()->count(); ++visual) {
        const int column = horizontalHeader()->logicalIndex(visual);
        const QString name = columnName(column);
        // The one that takes what room there is stays; so does the last.
        if (name.isEmpty() || column == m_stretchColumn) continue;
        const bool noRoom = isLeftOut(column);
        auto* entry = menu->addAction(buttonText(noRoom ? tr("%1 (does not fit)").arg(name) : name));
        entry->setData(column);
        entry->setCheckable(true);
        entry->setChecked(!isColumnHidden(column));
        entry->setEnabled(shown > 1 || isColumnHidden(column));
        connect(entry, &QAction::toggled, this, [this, column](bool on) { choose(column, on); });
    }
    menu->addSeparator();
    auto* all = menu->addAction(tr("All columns"));
    all->setEnabled(horizontalHeader()->hiddenSectionCount() > 0);
    connect(all, &QAction::triggered, this, [this] {
        for (int column = 0; column < model()->columnCount(); ++column)
            if (isColumnHidden(column) && !columnName(column).isEmpty()) choose(column, true);
    });
    auto* usual = menu->addAction(tr("Default columns"));
    usual->setEnabled(!m_hiddenByHand.isEmpty() || !m_shownByHand.isEmpty());
    connect(usual, &QAction::triggered, this, [this] {
        const QSet<int> chosen = m_hiddenByHand + m_shownByHand;
        m_hiddenByHand.clear();
        m_shownByHand.clear();
        for (const int column : chosen) showOrHide(column);
        stretch();
        keepChosen();
    });
    auto* widths = menu->addAction(tr("Reset column widths"));
    widths->setEnabled(!m_widthsByHand.isEmpty());
    connect(widths, &QAction::triggered, this, &DataTable::forgetWidths);
    auto* order = menu->addAction(tr("Reset column order"));
    order->setEnabled(!m_orderByHand.isEmpty());
    connect(order, &QAction::triggered, this, &DataTable::forgetOrder);
    return menu;
}

void DataTable::readChosen() {
    const QScopedValueRollback layingOut(m_layingOut, true);
    const auto read = [this](const QString& key, QSet<int>& columns) {
        for (const QString& one : QSettings().value(key + objectName()).toStringList())
            if (const int column = columnKeptAs(one); column >= 0 && column != m_stretchColumn) {
                columns.insert(column);
                showOrHide(column);
            }
    };
    read(QStringLiteral("columns/"), m_hiddenByHand);
    read(QStringLiteral("columnsShown/"), m_shownByHand);
    QList<int> order;
    for (const QString& one : QSettings().value(QStringLiteral("columnOrder/") + objectName()).toStringList())
        if (const int column = columnKeptAs(one); column >= 0) order << column;
    orderAs(order);
    m_orderByHand = order;
    for (const QString& one : QSettings().value(QStringLiteral("columnWidths/") + objectName()).toStringList()) {
        const int column = columnKeptAs(one.section(u':', 0, 0)), width = one.section(u':', 1).toInt();
        if (column < 0 || width < 24) continue;
        m_widthsByHand[column] = width;
        QTableView::setColumnWidth(column, width);
    }
    stretch();
}

}  // namespace indoubt::console::widgets
