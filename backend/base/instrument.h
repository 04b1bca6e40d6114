// SPDX-License-Identifier: GPL-3.0-or-later
// Packs an instrument into a Currency. Stored digests contain the packed value, so the packing must not change. Pure functions.
#pragma once
#include <string>
#include <string_view>

#include "base/money.h"

namespace indoubt::base {

inline constexpr int instrument_decimals_max = 8;

// A code as the user typed it, in upper case and without the surrounding spaces.
std::string normal_code(std::string_view typed);
// `code` is an ISIN, or an exchange's code of up to 11 capital letters, digits, full stops and hyphens.
Result<Currency> make_instrument(std::string_view code, int decimals);
std::string instrument_code(Currency instrument);
int instrument_decimals(Currency instrument);

// An instrument as the API writes it: the code and the decimals, such as "DE0007164600:0".
std::string instrument_id(Currency instrument);
Result<Currency> parse_instrument_id(std::string_view id);
Result<Currency> parse_unit(std::string_view currency_or_id);

// A text that sorts currencies and instruments as their packed values do.
std::string unit_sort_text(Currency unit);
Currency unit_of_sort_text(const std::string& text);

}  // namespace indoubt::base
