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

// The columns that a terminal needs: two for a Chinese character, none for a combining accent, and one for a byte of invalid UTF-8.
std::size_t display_width(std::string_view text);
// Shortens a text that is wider than `columns`, and ends it with two dots.
std::string cut_to_width(std::string_view text, std::size_t columns);

}  // namespace indoubt::base
