// SPDX-License-Identifier: GPL-3.0-or-later
// The row above a list that holds its filter field.
#pragma once
#include <QHBoxLayout>
#include <QWidget>

#include "ui/theme/metrics.h"

namespace indoubt::console::widgets {

// Gives `row` its height and its margins. The field and what stands beside it go into the layout that is returned.
inline QHBoxLayout* layOutFilterRow(QWidget* row) {
    row->setFixedHeight(theme::grid::filterRow - 1);  // and the rule below it
    auto* line = new QHBoxLayout(row);
    line->setContentsMargins(theme::grid::pad, 0, theme::grid::pad, 0);
    return line;
}

}  // namespace indoubt::console::widgets
