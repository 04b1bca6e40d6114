// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/data_table.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QScopedValueRollback>
#include <QTimer>
#include <QToolTip>
#include <memory>
#include <set>

#include "ui/theme/fonts.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

TableHead::TableHead(Qt::Orientation orientation, QWidget* parent) : QHeaderView(orientation, parent) {
    setHighlightSections(false);
    setSectionsClickable(true);
    setSectionsMovable(true);
    setMinimumSectionSize(24);
    setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    setAccessibleName(tr("Column headers"));
}

void TableHead::setLetters(int column, const QStringList& letters) {
    m_letters.insert(column, letters);
    viewport()->update();
}

QSize TableHead::sizeHint() const { return {QHeaderView::sizeHint().width(), grid::tableHead}; }

void TableHead::paintSection(QPainter* painter, const QRect& rect, int section) const {
    const theme::Tokens& t = theme::tokensOf(this);
    painter->fillRect(rect, t.panel);
    painter->fillRect(QRect(rect.left(), rect.bottom(), rect.width(), 1), t.border);
    if (visualIndex(section) < count() - 1) painter->fillRect(QRect(rect.right(), rect.top(), 1, rect.height() - 1), t.divider);
    painter->setFont(theme::font(TextRole::Head));
    painter->setPen(t.muted);
    QRect cell = rect.adjusted(grid::cellPad, 0, -grid::cellPad, -1);
    // Over an amount the head ends where the number ends, not where the currency does.
    if (const auto* table = qobject_cast<const QTableView*>(parentWidget()))
        if (const auto* amounts = qobject_cast<const AmountDelegate*>(table->itemDelegateForColumn(section));
            amounts != nullptr && amounts->hasCurrency())
            cell.setRight(cell.right() - amountBehind);
    if (const QStringList letters = m_letters.value(section); !letters.isEmpty() && letters.size() <= VotesDelegate::columnsMost) {
        QRect place(rect.left() + grid::unit, cell.top(), VotesDelegate::pitch, cell.height());
        for (const QString& letter : letters) {
            painter->drawText(place, Qt::AlignCenter, letter);
            place.translate(VotesDelegate::pitch, 0);
        }
        return;
    }
    if (model() == nullptr) return;
    const QString text = model()->headerData(section, orientation(), Qt::DisplayRole).toString();
    const QVariant aligned = model()->headerData(section, orientation(), Qt::TextAlignmentRole);
    const int alignment = (aligned.isValid() ? aligned.toInt() : static_cast<int>(Qt::AlignLeft)) | Qt::AlignVCenter;
    const QFontMetrics metrics(painter->font());
    if (const int missing = metrics.horizontalAdvance(text) - cell.width() - 1; missing > 0)  // a whole pixel more than is drawn without dots
        if (auto* table = qobject_cast<DataTable*>(parentWidget())) table->needRoom(section, rect.width() + missing);
    painter->drawText(cell, alignment | Qt::TextDontClip, metrics.elidedText(text, Qt::ElideRight, cell.width() + 2));
}

bool TableHead::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::ToolTip && model() != nullptr && orientation() == Qt::Horizontal) {
        const auto* help = static_cast<QHelpEvent*>(event);
        if (const int section = logicalIndexAt(help->pos()); section >= 0) {
            const QVariant spoken = model()->headerData(section, orientation(), Qt::AccessibleTextRole);
            QStringList words{spoken.isValid() ? spoken.toString() : model()->headerData(section, orientation()).toString(), toolTip()};
            words.removeAll(QString());
            QToolTip::showText(help->globalPos(), words.join(u'\n'), this);
            return true;
        }
    }
    return QHeaderView::viewportEvent(event);
}

DataTable::DataTable(QWidget* parent) : QTableView(parent), m_rest(new QTimer(this)) {
    setHorizontalHeader(new TableHead(Qt::Horizontal, this));
    horizontalHeader()->setSectionResizeMode(QHeaderView::Interactive);
    horizontalHeader()->setStretchLastSection(false);
    horizontalHeader()->setFixedHeight(grid::tableHead);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setMinimumSectionSize(grid::rowCompact);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(grid::row);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setEditTriggers(NoEditTriggers);
    setVerticalScrollMode(ScrollPerItem);
    setHorizontalScrollMode(ScrollPerPixel);
    setShowGrid(false);
    setWordWrap(false);
    setCornerButtonEnabled(false);
    setFrameShape(NoFrame);
    setTabKeyNavigation(false);
    setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_StaticContents);  // The rows are not painted again when the time bar changes the height.
    setItemDelegate(new RowDelegate(this));
    setContextMenuPolicy(Qt::CustomContextMenu);
    connect(this, &QWidget::customContextMenuRequested, this, [this](QPoint pos) {
        const QModelIndex index = indexAt(pos);
        if (index.isValid()) emit cellMenuRequested(index, viewport()->mapToGlobal(pos));
    });
    watchHand();
    connect(this, &QAbstractItemView::doubleClicked, this, &DataTable::rowActivated);
    connect(horizontalHeader(), &QHeaderView::sectionResized, this, [this](int column, int, int width) {
        if (!m_layingOut) draggedTo(column, width);
    });
    connect(horizontalHeader(), &QHeaderView::sectionMoved, this, [this] {
        if (!m_layingOut) orderDragged();
    });
    horizontalHeader()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(horizontalHeader(), &QWidget::customContextMenuRequested, this, [this](QPoint pos) {
        QMenu* menu = columnsMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->popup(horizontalHeader()->mapToGlobal(pos));
    });
}

void DataTable::showEvent(QShowEvent* event) {
    // Now the table has its name and its model.
    if (!m_chosenRead && model() != nullptr && !objectName().isEmpty()) {
        m_chosenRead = true;
        readChosen();
    }
    QTableView::showEvent(event);
}

void DataTable::setModel(QAbstractItemModel* model) {
    const QScopedValueRollback layingOut(m_layingOut, true);
    for (const auto& connection : m_leaving) disconnect(connection);
    // Before the view's own: a row that leaves hands the current place to its neighbour, which nobody has chosen.
    m_leaving.clear();
    if (model != nullptr) {
        m_leaving << connect(model, &QAbstractItemModel::rowsAboutToBeRemoved, this, [this] { m_rowsLeave = true; });
        m_leaving << connect(model, &QAbstractItemModel::rowsRemoved, this, [this] { m_rowsLeave = false; });
    }
    QTableView::setModel(model);
    setHoverRow(-1);
}

void DataTable::setLettersColumn(int column, const QStringList& letters) {
    if (auto* head = qobject_cast<TableHead*>(horizontalHeader())) head->setLetters(column, letters);
}

QString DataTable::rowText(int row) const {
    if (model() == nullptr || row < 0) return {};
    QStringList cells;
    for (int visual = 0; visual < horizontalHeader()->count(); ++visual) {
        const int column = horizontalHeader()->logicalIndex(visual);
        if (!isColumnHidden(column)) cells << model()->index(row, column).data(Qt::DisplayRole).toString();
    }
    return clipboardRow(cells + model()->index(row, 0).data(CopyRole).toStringList());
}

void DataTable::copySelectedRows() {
    std::set<int> rows;
    for (const QModelIndex& index : selectedIndexes()) rows.insert(index.row());
    if (rows.empty() && currentIndex().isValid()) rows.insert(currentIndex().row());
    if (rows.empty()) return;
    QStringList lines;
    for (const int row : rows) lines << rowText(row);
    copyText(lines.join(u'\n'));
    emit rowsCopied(static_cast<int>(rows.size()));
}

void DataTable::sortByHead() {
    auto* cells = qobject_cast<CellsModel*>(model());
    if (cells == nullptr) return;
    connect(horizontalHeader(), &QHeaderView::sectionClicked, this, [this, cells](int column) {
        letGo();
        cells->setSort(afterClick(cells->sort(), column));
    });
    connect(this, &DataTable::holdChanged, cells, &CellsModel::setHeld);
    const auto chosen = std::make_shared<QString>();
    connect(cells, &QAbstractItemModel::modelAboutToBeReset, this, [this, cells, chosen] { *chosen = cells->keyAt(currentIndex().row()); });
    connect(cells, &QAbstractItemModel::modelReset, this, [this, cells, chosen] {
        const int row = cells->rowWith(*chosen);
        if (row < 0) return;
        const QScopedValueRollback nobodyChooses(m_rowsLeave, true);
        setAutoScroll(false);
        selectionModel()->setCurrentIndex(cells->index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        setAutoScroll(true);
    });
}

void DataTable::keyPressEvent(QKeyEvent* event) {
    touched(true);
    const bool plain = event->modifiers() == Qt::NoModifier;
    if (event->matches(QKeySequence::Copy)) return copySelectedRows();
    if (plain && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)) {
        if (currentIndex().isValid()) emit rowActivated(currentIndex());
        else if (model() != nullptr && model()->rowCount() > 0) setCurrentIndex(model()->index(isRowHidden(0) ? rowAt(0) : 0, 0));
        return;
    }
    if (plain && m_singleKeys && (event->key() == Qt::Key_J || event->key() == Qt::Key_K)) {
        QKeyEvent arrow(QEvent::KeyPress, event->key() == Qt::Key_J ? Qt::Key_Down : Qt::Key_Up, Qt::NoModifier);
        QTableView::keyPressEvent(&arrow);
        return;
    }
    if (event->key() == Qt::Key_Home || event->key() == Qt::Key_End) {
        QKeyEvent toEnd(QEvent::KeyPress, event->key(), event->modifiers() & Qt::ShiftModifier);  // Ctrl does no more than that
        QTableView::keyPressEvent(&toEnd);
        return;
    }
    // Other letters belong to the window (w s a d . ,) or to nobody, never to type-ahead search through a million rows.
    if (!event->text().isEmpty() && event->text().at(0).isPrint() && (event->modifiers() & ~Qt::ShiftModifier) == 0) {
        event->ignore();
        return;
    }
    QTableView::keyPressEvent(event);
}

// Rows are the unit here: Home and End go to the first and last of them, not along a row.
QModelIndex DataTable::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) {
    const int rows = model() == nullptr ? 0 : model()->rowCount();
    if (rows == 0 || (action != MoveHome && action != MoveEnd)) return QTableView::moveCursor(action, modifiers);
    int column = std::max(0, currentIndex().column());
    while (isColumnHidden(column) && column + 1 < model()->columnCount()) ++column;  // Qt does not move to a hidden cell.
    return model()->index(action == MoveHome ? 0 : rows - 1, column);
}

void DataTable::setHoverRow(int row) {
    if (row == m_hoverRow) return;
    for (const int changed : {m_hoverRow, row})
        if (changed >= 0) viewport()->update(0, rowViewportPosition(changed), viewport()->width(), rowHeight(changed));
    m_hoverRow = row;
}

void DataTable::resizeEvent(QResizeEvent* event) {
    QTableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) viewport()->update();
    stretch();
    showWaiting();
}

void DataTable::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
    QTableView::currentChanged(current, previous);
    if (current.isValid() && current.row() != previous.row() && !m_rowsLeave) emit rowChosen(current);
}

void DataTable::paintEvent(QPaintEvent* event) {
    QTableView::paintEvent(event);
    paintGroupRows();
}

void DataTable::paintGroupRows() {
    if (model() == nullptr) return;
    const theme::Tokens& t = theme::tokensOf(this);
    QPainter p(viewport());
    const int last = rowAt(viewport()->height() - 1);
    for (int row = std::max(0, rowAt(0)); row < model()->rowCount() && (last < 0 || row <= last); ++row) {
        const QModelIndex index = model()->index(row, 0);
        const QVariant words = index.data(GroupRole);
        if (!words.isValid()) continue;
        const int y = rowViewportPosition(row), h = rowHeight(row);
        const qreal mid = y + (h - 1) / 2.0;
        int x = grid::cellPad;
        const QVariant open = index.data(GroupOpenRole);
        if (open.isValid()) {
            theme::paintGlyph(p, open.toBool() ? theme::Glyph::ChevronDown : theme::Glyph::ChevronRight, QRectF(x, mid - 7, 14, 14), t,
                              t.muted);
            x += 20;
        }
        const QVariant sign = index.data(GlyphRole);
        if (sign.isValid()) {
            theme::paintGlyph(p, static_cast<theme::Glyph>(sign.toInt()), QRectF(x, mid - 7, 14, 14), t);
            x += 22;
        }
        theme::drawTabular(p, QRectF(x, y, viewport()->width() - x, h - 1), Qt::AlignLeft | Qt::AlignVCenter, words.toString(), TextRole::Strong, t.text);
        x += static_cast<int>(theme::tabularWidth(p.font(), words.toString())) + 10;
        p.setFont(theme::font(TextRole::Body));
        p.setPen(t.muted);
        const QString tail =
            QFontMetricsF(p.font()).elidedText(index.data(TailRole).toString(), Qt::ElideRight, std::max(0, viewport()->width() - x - 8));
        theme::drawTabular(p, QRectF(x, y, viewport()->width() - x, h - 1), Qt::AlignLeft | Qt::AlignVCenter, tail);
    }
}

}  // namespace indoubt::console::widgets
