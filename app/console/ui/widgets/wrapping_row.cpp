// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/wrapping_row.h"

#include <algorithm>
#include <utility>

namespace indoubt::console::widgets {

void WrappingRow::addItem(QLayoutItem* item) {
    m_items << item;
    invalidate();
}

QLayoutItem* WrappingRow::takeAt(int index) {
    if (index < 0 || index >= count()) return nullptr;
    invalidate();
    return m_items.takeAt(index);
}

QSize WrappingRow::minimumSize() const {
    QSize largest(0, 0);
    for (const QLayoutItem* item : m_items) largest = largest.expandedTo(item->sizeHint());
    return largest.grownBy(contentsMargins());
}

void WrappingRow::setGeometry(const QRect& rect) {
    QLayout::setGeometry(rect);
    arrange(rect, true);
}

int WrappingRow::arrange(const QRect& rect, bool move) const {
    const QMargins margins = contentsMargins();
    const int left = rect.left() + margins.left(), end = rect.left() + rect.width() - margins.right();
    QPoint at(left, rect.top() + margins.top());
    int line = 0;  // the height of the current line
    for (QLayoutItem* item : m_items) {
        if (item->isEmpty()) continue;
        const QSize size = item->sizeHint();
        if (at.x() > left && at.x() + size.width() > end) at = {left, at.y() + std::exchange(line, 0) + spacing()};
        if (move) item->setGeometry({at, size});
        at.rx() += size.width() + spacing();
        line = std::max(line, size.height());
    }
    return at.y() + line + margins.bottom() - rect.top();
}

}  // namespace indoubt::console::widgets
