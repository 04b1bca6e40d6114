// SPDX-License-Identifier: GPL-3.0-or-later
// Lists of payments and accounts are put in order like any small table: ui/widgets/column_sort.h.
#pragma once
#include "ui/widgets/column_sort.h"

namespace indoubt::console::feed {

using widgets::afterClick;
using widgets::ChosenSort;
using widgets::ColumnSort;
using widgets::putInOrder;
using widgets::sortArrow;
using widgets::Sorting;
using widgets::SortKey;

}  // namespace indoubt::console::feed
