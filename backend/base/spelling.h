// SPDX-License-Identifier: GPL-3.0-or-later
// Text normalisation for searching. Filters, search and the indexes on disk all compare the normalised forms of both operands. Pure
// functions; any thread.
#pragma once
#include <string>
#include <string_view>

#include "base/strings.h"

namespace indoubt::base {

// The version of the normalisation rule. The read model records it, and is rebuilt when it changes.
inline constexpr int spelling_version = 1;

// Converts to lower case and removes accents, whether composed or decomposed (as on macOS): "Müller" becomes "muller". Fullwidth letters
// and digits, ligatures, and variants of hyphens and apostrophes become their plain forms. Special letters become their usual ASCII
// substitutes: "ss" for a sharp s, l, o and d for those with a stroke, and "ae". Whitespace is trimmed and normalised to single spaces, and
// invisible characters are removed. Invalid UTF-8 is unchanged.
std::string spelled(std::string_view written);

// The same for a single character of ASCII that is no space.
constexpr char spelled(char c) { return c == '`' ? '\'' : lower(c); }

}  // namespace indoubt::base
