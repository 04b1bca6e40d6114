// SPDX-License-Identifier: GPL-3.0-or-later
// A list in the order of one of its columns, as a person chooses it by a click on the column's head. Any thread.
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
    bool down = false;  // the largest, or the last of the alphabet, first
    friend bool operator==(const ColumnSort&, const ColumnSort&) = default;
};
using ChosenSort = std::optional<ColumnSort>;  // nothing: the list's own order

// A first click puts the list in the column's order, a second one turns it around, a third gives the list's own order back.
inline ChosenSort afterClick(const ChosenSort& before, int column) {
    if (!before || before->column != column) return ColumnSort{column, false};
    return before->down ? ChosenSort() : ColumnSort{column, true};
}
// Behind the name in the head; empty: the list is not in its order.
inline QString sortArrow(const ChosenSort& sort, int column) {
    return !sort || sort->column != column ? QString() : sort->down ? QStringLiteral(" ↓") : QStringLiteral(" ↑");
}

// What a row is put in order by: its text, and within one text its number. Of several currencies each stands for itself.
struct SortKey {
    std::string text;
    std::int64_t number = 0;
    bool empty = false;  // last, whatever the direction
};
template <class Row>
using Sorting = std::vector<std::pair<SortKey, Row>>;
// What is equal keeps its order.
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
