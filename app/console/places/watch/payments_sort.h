// SPDX-License-Identifier: GPL-3.0-or-later
// What each column of the payments list puts a payment in order by. Any thread.
#pragma once
#include "ui/widgets/column_sort.h"
#include "view/fold/view.h"

namespace indoubt::console::watch {

widgets::SortKey keyOf(const view::View& view, const view::Transaction& payment, int column,
                       std::int64_t nowHlc);  // of PaymentsModel::Column

}  // namespace indoubt::console::watch
