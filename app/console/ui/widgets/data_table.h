// SPDX-License-Identifier: GPL-3.0-or-later
// A QTableView for millions of rows: fixed rows of 24, no vertical head, nothing sized by contents, whole-row selection, j/k,
// Ctrl+C copies the selected rows (tab separated, DisplayRole and CopyRole), Ctrl+Home/End, no wrapping, no editing. What columns a
// person wants is remembered under the objectName.
// Lists stand still under the hand, and only there: `holds()` is true while the pointer moves over the rows or a key moves through them,
// and for a moment after. The owner then lets new rows wait and tells how many by `setWaiting`: "12 new" stands over the list. One click on
// it lets go, as the hand does that leaves: at `holdChanged(false)` the owner takes them in. DataTable never reorders by itself.
#pragma once
#include <QHeaderView>
#include <QMap>
#include <QSet>
#include <QTableView>

#include "ui/widgets/column.h"

class QMenu;
class QPushButton;
class QTimer;

namespace indoubt::console::widgets {

class DataTable : public QTableView {
    Q_OBJECT
  public:
    explicit DataTable(QWidget* parent = nullptr);
    // Of a model that describes its columns. What a person chooses is kept under `name`; `title` is for screen readers.
    template <class Model>
    DataTable(const char* name, const QString& title, Model* model, QWidget* parent) : DataTable(parent) {
        setObjectName(QLatin1String(name));
        setAccessibleName(title);
        setModel(model);
        describe(model->columns());
    }
    void setModel(QAbstractItemModel* model) override;
    // The names of the model's columns, under which a person's choice of them is kept: never change one, a new column may stand anywhere.
    // `counted`: the columns as they stood when choices were still kept by number, if they stand elsewhere now. Call before it is shown.
    void setColumnIds(const QStringList& ids, const QStringList& counted = {});
    // Names, widths and which are optional, from one description. Call after setModel.
    void describe(const QList<Column>& columns, const QStringList& counted = {});
    template <class C>  // those that make texts
    void describe(const QList<C>& columns, const QStringList& counted = {}) {
        describe(QList<Column>(columns.begin(), columns.end()), counted);
    }
    // For the layout's sake. What the person has hidden stays hidden and what they have asked for stays shown, if it has to scroll
    // sideways; both are remembered under the table's objectName.
    void setColumnHidden(int column, bool hidden);
    // Columns that only those see who ask for them.
    void setOptionalColumns(const QSet<int>& columns);
    // Where the layout wants a column; an order that the person has dragged wins, and is remembered like the widths.
    void placeColumn(int column, int visual);
    // A click on a column's head puts the rows of a CellsModel in its order. New rows join that order, and the chosen row stays chosen.
    // Whoever looks up what a row is of asks `CellsModel::given`. Call after setModel.
    void sortByHead();
    // A checkable entry per column that has a name; also under a right click on the heads.
    QMenu* columnsMenu(QWidget* parent);
    int shownColumns() const;
    // Widths in logical pixels from the left; -1 stretches (at most one). Call after setModel. A width the person has dragged wins
    // over these and is remembered under the table's objectName; the columns menu gives it back.
    void setColumns(const QList<int>& widths);
    // As the columns are described, apart from these.
    void setWidths(const Widths& others) { setColumns(widthsWith(others)); }
    QList<int> widthsWith(const Widths& others) const;
    int columnOf(const char* id) const;
    void setColumnWidth(int column, int width);
    // Those that leave, whole, where the table is too narrow for what all of them hold: the least important first. Without them it scrolls.
    void setGivingWay(const QList<int>& columns);
    // Whoever paints a text that is read at a glance, and finds no room for it, asks here; the column has it a moment later, and keeps it until
    // `fitAnew`, so that nothing moves to and fro. What somebody has dragged stays.
    void needRoom(int column, int width);
    void fitAnew();                   // the list now holds something else
    bool readWhole(int column) const { return m_whole.contains(column); }
    void setStretchMinimum(int width) { m_stretchMinimum = width; }  // below it the table scrolls sideways
    bool holds() const { return m_hand; }
    void setWaiting(int rows);        // "12 new"; 0: nothing waits
    int waiting() const { return m_waiting; }
    void setHandRest(int ms);         // how long a hand that does not move is still there
    void letGo();                     // somebody has asked for what is new, or has ordered something that changes the list
    bool atEnd() const;               // the last row is wholly visible, or will be when the hand goes: only then may the owner follow the tail
    void followEnd();                 // to the last row; under the hand, when it goes
    void setLettersColumn(int column, const QStringList& letters);  // "A B C" above a VotesDelegate column
    void setSingleKeys(bool on) { m_singleKeys = on; }              // j k and Enter only; a preference may switch them off
    int hoveredRow() const { return m_hoverRow; }
    QString rowText(int row) const;   // what Ctrl+C copies

  signals:
    void rowActivated(const QModelIndex& index);             // Enter, double click
    void rowChosen(const QModelIndex& index);                // the current row changed; never by focus or by rows that leave
    void cellMenuRequested(const QModelIndex& index, QPoint globalPos);
    void holdChanged(bool holds);                            // the hand came or went
    void rowsCopied(int rows);                               // by Ctrl+C
    void waitingWanted();                                    // "12 new" was pressed, and the hand let go
    void columnsChanged();                                   // others are shown or hidden

  protected:
    void showEvent(QShowEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    void mouseMoveEvent(QMouseEvent*) override;
    void leaveEvent(QEvent*) override;
    void mousePressEvent(QMouseEvent*) override;
    void wheelEvent(QWheelEvent*) override;
    void focusInEvent(QFocusEvent*) override;
    void focusOutEvent(QFocusEvent*) override;
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

  private:
    void copySelectedRows();
    void watchHand();
    void touched(bool byKey);
    void showWaiting();
    void setHoverRow(int row);
    void stretch();
    void makeRoom();
    int ownWidth(int column) const;
    bool isLeftOut(int column) const { return m_hiddenByLayout.contains(column) || m_noRoom.contains(column); }
    void paintGroupRows();
    QString columnName(int column) const;
    void choose(int column, bool shown);
    void readChosen();
    void keepChosen() const;
    QString idOf(int column) const;
    int columnKeptAs(const QString& id) const;
    void draggedTo(int column, int width);
    void forgetWidths();
    void forgetOrder();
    void orderDragged();
    void orderAs(const QList<int>& columns);
    void showOrHide(int column);
    QSet<int> m_hiddenByLayout, m_noRoom, m_hiddenByHand, m_shownByHand, m_optional, m_whole;
    QMap<int, int> m_layoutPlaces;
    QList<int> m_orderByHand;
    QList<int> m_layoutWidths;        // as setColumns was told
    QList<int> m_describedWidths;
    QMap<int, int> m_widthsByHand;
    QList<int> m_givingWay;
    QMap<int, int> m_needed;          // by what was painted
    QStringList m_ids, m_counted;
    bool m_chosenRead = false, m_layingOut = false, m_rowsLeave = false, m_fitting = false;
    QList<QMetaObject::Connection> m_leaving;
    int m_hoverRow = -1;
    QTimer* m_rest;
    QPushButton* m_new = nullptr;     // made when first something waits
    QPoint m_pointer;
    int m_waiting = 0;
    bool m_hand = false, m_byKey = false, m_owesEnd = false;
    int m_stretchColumn = -1, m_stretchMinimum = 120;
    bool m_singleKeys = true;
};

// Heads of 24 px, 11 px muted, dividers between; used by DataTable, usable for a QTreeView.
class TableHead : public QHeaderView {
    Q_OBJECT
  public:
    explicit TableHead(Qt::Orientation orientation, QWidget* parent = nullptr);
    void setLetters(int column, const QStringList& letters);
    QSize sizeHint() const override;

  protected:
    void paintSection(QPainter* painter, const QRect& rect, int section) const override;
    bool viewportEvent(QEvent* event) override;  // a name without room is whole in the tool tip

  private:
    QHash<int, QStringList> m_letters;
};

}  // namespace indoubt::console::widgets
