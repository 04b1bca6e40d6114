// SPDX-License-Identifier: GPL-3.0-or-later
// The one rule for whoever looks for a text: which spellings are the same. Filters, search and the indexes on disk all compare what this
// makes of both sides. Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>

namespace indoubt::base {

// Of the rule below. The read model records it, and is rebuilt when it changes.
inline constexpr int spelling_version = 1;

// Small letters without accents, however these are written: "Müller" of a Mac, with the dots as a character of their own, is "muller". What
// Unicode holds for another form of the same is the same: wide letters and digits, ligatures, all kinds of hyphens and apostrophes. So is
// what people write where their keyboard lacks a letter: "ss" for a sharp s, l, o and d for those with a stroke, "ae". One blank for any
// space, none around; what is not seen goes. What is no UTF-8 stays as it is.
std::string spelled(std::string_view written);

// The same for a single character of ASCII that is no space.
constexpr char spelled(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c == '`' ? '\'' : c; }

}  // namespace indoubt::base
