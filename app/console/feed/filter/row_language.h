// SPDX-License-Identifier: GPL-3.0-or-later
// Validates the filter of a list whose rows are not payments (view/filter/row_filter.h). It offers no completion, because completions are
// specific to payments.
#pragma once
#include "ui/widgets/filter_field.h"

namespace indoubt::console::feed {

const widgets::FilterLanguage* accountsLanguage();
const widgets::FilterLanguage* positionsLanguage();

}  // namespace indoubt::console::feed
