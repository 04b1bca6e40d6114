// SPDX-License-Identifier: GPL-3.0-or-later
// Cell painters. All draw row state the same way (hover fill, selection fill, the 2 px accent edge at the first column, idle
// selection when the view has no focus) and then their cell. A DataTable installs RowDelegate for every column; set another
// with `table->setItemDelegateForColumn(c, new AmountDelegate(table))`.
#pragma once
#include <QStyledItemDelegate>

#include "ui/widgets/roles.h"

namespace indoubt::console::widgets {

// Text by DisplayRole, ToneRole, TextAlignmentRole, GlyphRole, TailRole, FaultRole. Digits tabular, elided.
class RowDelegate : public QStyledItemDelegate {
    Q_OBJECT
  public:
    explicit RowDelegate(QObject* parent = nullptr);
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const final;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void setElideMode(Qt::TextElideMode mode) { m_elide = mode; }
    // A text without room is whole in its tool tip, above what the model has to say.
    bool helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option, const QModelIndex& index) override;
    static QString helpText(const QModelIndex& index, int width);  // of a cell that wide; empty: nothing to add
    static int wholeWidth(const QModelIndex& index);  // of a cell in which nothing is cut

  protected:
    virtual void paintCell(QPainter& painter, const QRect& cell, const QStyleOptionViewItem& option, const QModelIndex& index,
                           const theme::Tokens& tokens) const;
    void paintText(QPainter& painter, QRect box, const QModelIndex& index, const theme::Tokens& tokens) const;
    // So many pixels are missing to a text that is read at a glance: its column gets them.
    void needRoom(const QModelIndex& index, qreal missing) const;

  private:
    Qt::TextElideMode m_elide = Qt::ElideRight;
};

// The sign of StateRole or GlyphRole, and the word of DisplayRole.
class StateDelegate : public RowDelegate {
    Q_OBJECT
  public:
    using RowDelegate::RowDelegate;

  protected:
    void paintCell(QPainter&, const QRect&, const QStyleOptionViewItem&, const QModelIndex&, const theme::Tokens&) const override;
};

// AmountRole, decimal-aligned.
class AmountDelegate : public RowDelegate {
    Q_OBJECT
  public:
    explicit AmountDelegate(QObject* parent = nullptr, bool currency = true, bool zeroAsDigit = false, bool sign = false);
    bool hasCurrency() const { return m_currency; }  // the head ends where a two-digit number ends
    // The column grows until every decimal point stands below the other, also of numbers that have room without that.
    void setAligned(bool aligned) { m_aligned = aligned; }

  protected:
    void paintCell(QPainter&, const QRect&, const QStyleOptionViewItem&, const QModelIndex&, const theme::Tokens&) const override;

  private:
    bool m_currency, m_zeroAsDigit, m_sign, m_aligned = false;
};

// VotesRole: one word per participant. The head paints the letters at the same places (`setLetters`).
class VotesDelegate : public RowDelegate {
    Q_OBJECT
  public:
    using RowDelegate::RowDelegate;
    static constexpr int pitch = 36, columnsMost = 5;
    static int widthFor(int participants);

  protected:
    void paintCell(QPainter&, const QRect&, const QStyleOptionViewItem&, const QModelIndex&, const theme::Tokens&) const override;
};

// PlateRole.
class PlateDelegate : public RowDelegate {
    Q_OBJECT
  public:
    using RowDelegate::RowDelegate;

  protected:
    void paintCell(QPainter&, const QRect&, const QStyleOptionViewItem&, const QModelIndex&, const theme::Tokens&) const override;
};

}  // namespace indoubt::console::widgets
