// SPDX-License-Identifier: GPL-3.0-or-later
// Escapes user input for display on one line of a screen or terminal. Characters that control the display (colours, cursor movement, line
// breaks, text direction) are replaced by visible symbols. Everything else is unchanged. Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>

namespace indoubt::base {

// A control character becomes its Unicode control picture (from U+2400: a line feed is "␊", an escape "␛"). One without a picture is shown
// as its code point, such as <U+202E>. Invalid UTF-8 becomes U+FFFD.
std::string shown(std::string_view typed);

// Whether `shown` would change it.
bool steers_screen(std::string_view typed);

}  // namespace indoubt::base
