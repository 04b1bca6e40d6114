// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/row_text.h"

#include <QAction>
#include <QEvent>
#include <QScrollArea>
#include <QTableView>
#include <QTimer>
#include <utility>

#include "ui/theme/metrics.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::widgets {

RowText::RowText(QTableView* table, QList<int> columns, QWidget* parent)
    : WholeText(theme::TextRole::Small, Ink::Text, parent), m_table(table), m_columns(std::move(columns)) {
    setContentsMargins(theme::grid::pad, 4, theme::grid::pad, 4);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setFocusPolicy(Qt::StrongFocus);
    setProperty("indoubtRing", true);
    setProperty("indoubtRingInside", true);
    auto* copies = new QAction(tr("Copy"), this);
    copies->setShortcut(QKeySequence::Copy);
    copies->setShortcutContext(Qt::WidgetShortcut);
    connect(copies, &QAction::triggered, this, &RowText::copy);
    addAction(copies);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    hide();
    table->installEventFilter(this);
    connect(table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& row) {
        if (row.isValid()) return follow();
        QMetaObject::invokeMethod(this, &RowText::follow, Qt::QueuedConnection);
    });
    // After a reset the table selects its row anew, a moment later. If this text were hidden until then, it would lose the keyboard's focus
    // and the place to which its reader had scrolled.
    connect(table->model(), &QAbstractItemModel::modelReset, this, &RowText::follow, Qt::QueuedConnection);
    connect(table->model(), &QAbstractItemModel::dataChanged, this, &RowText::follow);
}

void RowText::follow() {
    const QModelIndex row = m_table->currentIndex();
    QStringList cells;
    for (const int column : std::as_const(m_columns))
        if (const QString cell = row.siblingAtColumn(column).data().toString(); !cell.isEmpty()) cells << cell;
    const QString typed = cells.join(QStringLiteral(" · "));
    if (typed != m_typed) setText(m_typed = typed);
    setVisible(!typed.isEmpty() && !m_table->isHidden() && m_table->isVisibleTo(parentWidget()));
}

// Copies the text without the breaks inserted for wrapping.
void RowText::copy() const {
    QString text = hasSelectedText() ? selectedText() : m_typed;
    copyText(text.remove(QChar(0x200B)));
}

// Scrolls the whole text into view, also after it is laid out or grows. QScrollArea::ensureWidgetVisible shows only the text cursor.
void RowText::comeIntoSight() {
    for (QWidget* around = parentWidget(); around; around = around->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(around)) {
            const QPoint top = mapTo(area->widget(), QPoint(0, 0));
            area->ensureVisible(top.x(), top.y() + height(), 0, 0);
            area->ensureVisible(top.x(), top.y(), 0, 0);
        }
}

void RowText::resizeEvent(QResizeEvent* event) {
    WholeText::resizeEvent(event);
    if (hasFocus()) QTimer::singleShot(0, this, &RowText::comeIntoSight);  // the area grows after this
}

bool RowText::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_table && (event->type() == QEvent::Show || event->type() == QEvent::Hide)) follow();
    return false;
}

}  // namespace indoubt::console::widgets
