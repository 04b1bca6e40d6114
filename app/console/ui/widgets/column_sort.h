// SPDX-License-Identifier: GPL-3.0-or-later
// Sorts a list by the column whose header the user has clicked. Any thread.
#pragma once
#include <QString>
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace indoubt::console::widgets {

struct ColumnSort {
    int column = 0;
    bool down = false;  // descending
    friend bool operator==(const ColumnSort&, const ColumnSort&) = default;
};
using ChosenSort = std::optional<ColumnSort>;  // nothing: the list's default order

// The first click sorts by the column, the second reverses the order, and the third restores the default order.
inline ChosenSort afterClick(const ChosenSort& before, int column) {
    if (!before || before->column != column) return ColumnSort{column, false};
    return before->down ? ChosenSort() : ColumnSort{column, true};
}
// The arrow after the header's title; empty if the list is not sorted by this column.
inline QString sortArrow(const ChosenSort& sort, int column) {
    return !sort || sort->column != column ? QString() : sort->down ? QStringLiteral(" ↓") : QStringLiteral(" ↑");
}

// A row's sort key: its text, and then its number. Amounts are therefore grouped by currency.
struct SortKey {
    std::string text;
    std::int64_t number = 0;
    bool empty = false;  // last, whatever the direction
};
template <class Row>
using Sorting = std::vector<std::pair<SortKey, Row>>;
// The sort is stable.
template <class Row>
void putInOrder(Sorting<Row>& rows, bool down) {
    std::stable_sort(rows.begin(), rows.end(), [down](const auto& one, const auto& other) {
        const SortKey &a = one.first, &b = other.first;
        if (a.empty || b.empty) return !a.empty && b.empty;
        if (const int order = a.text.compare(b.text); order != 0) return down ? order > 0 : order < 0;
        return down ? a.number > b.number : a.number < b.number;
    });
}

}  // namespace indoubt::console::widgets
