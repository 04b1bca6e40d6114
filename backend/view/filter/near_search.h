// SPDX-License-Identifier: GPL-3.0-or-later
// Widens a search for payments that has no exact result. Only lists use it; nothing acts on its matches. Pure; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/written_time.h"

namespace indoubt::view {

// Reads each word without a field as a misheard name, a rough amount, a day or a payment type. Fields and quoted texts stay as they are.
// The filters are to be tried in order, and the later ones ignore the type or names. There are none if there is no such word, or if the
// search uses `or`, a negation or parentheses.
std::vector<std::string> near_filters(std::string_view search, std::int64_t now_ns, Zone zone);

// Whether the filter uses the field `near`.
bool has_near_term(std::string_view filter);

}  // namespace indoubt::view
