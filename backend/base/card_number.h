// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises full card numbers (ISO/IEC 7812), which must never be stored. Pure function.
#pragma once
#include <string_view>

namespace indoubt::base {

// Whether the text contains digits with the prefix and length of a card scheme and a valid Luhn check digit, in one piece or in groups with
// a space, hyphen or dot between them. Digits after "+" or "phone:" are a telephone number.
bool holds_card_number(std::string_view text);

}  // namespace indoubt::base
