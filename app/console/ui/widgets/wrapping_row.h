// SPDX-License-Identifier: GPL-3.0-or-later
// A flow layout: widgets are placed side by side at their preferred widths, and wrap to the next line. For buttons whose number and labels
// change in a pane of fixed width.
#pragma once
#include <QLayout>

namespace indoubt::console::widgets {

class WrappingRow : public QLayout {
  public:
    WrappingRow() = default;
    ~WrappingRow() override { qDeleteAll(m_items); }
    WrappingRow(const WrappingRow&) = delete;
    WrappingRow& operator=(const WrappingRow&) = delete;

    void addItem(QLayoutItem* item) override;
    int count() const override { return static_cast<int>(m_items.size()); }
    QLayoutItem* itemAt(int index) const override { return m_items.value(index); }
    QLayoutItem* takeAt(int index) override;
    Qt::Orientations expandingDirections() const override { return {}; }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return arrange({0, 0, width, 0}, false); }
    QSize sizeHint() const override { return minimumSize(); }
    QSize minimumSize() const override;  // that of the largest widget
    void setGeometry(const QRect& rect) override;

  private:
    int arrange(const QRect& rect, bool move) const;  // returns the total height
    QList<QLayoutItem*> m_items;
};

}  // namespace indoubt::console::widgets
