// SPDX-License-Identifier: GPL-3.0-or-later
// Removes the formatting characters that users, web pages and spreadsheets add to text. Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>

namespace indoubt::base {

// Decodes one character of well-formed UTF-8 and advances `at` past it.
char32_t next_character(std::string_view text, std::size_t& at);

// Trims the text, normalises whitespace to single spaces and removes invisible characters. No-break spaces, Unicode hyphens and
// apostrophes, and fullwidth forms become their ASCII equivalents.
std::string plain_text(std::string_view written);

// Removes the 'TEXT or ="TEXT" quoting that stops a spreadsheet from reading text as a number, and that exports keep. `text` must be
// trimmed.
std::string_view unguarded(std::string_view text);

}  // namespace indoubt::base
