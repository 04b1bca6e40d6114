// SPDX-License-Identifier: GPL-3.0-or-later
// For the filter field of a list whose rows are no payments (view/filter/row_filter.h): it says what is wrong with a filter. It completes
// nothing, for what completion offers is about payments.
#pragma once
#include "ui/widgets/filter_field.h"

namespace indoubt::console::feed {

const widgets::FilterLanguage* accountsLanguage();
const widgets::FilterLanguage* positionsLanguage();

}  // namespace indoubt::console::feed
