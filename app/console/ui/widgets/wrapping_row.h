// SPDX-License-Identifier: GPL-3.0-or-later
// Widgets side by side, each as wide as it wants to be; those that do not fit go on in the next line. For buttons whose number and words
// change, in a pane whose width does not.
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
    QSize minimumSize() const override;  // of the largest one alone
    void setGeometry(const QRect& rect) override;

  private:
    int arrange(const QRect& rect, bool move) const;  // how high it all is
    QList<QLayoutItem*> m_items;
};

}  // namespace indoubt::console::widgets
