// SPDX-License-Identifier: GPL-3.0-or-later
// Parses the time in an option such as --at.
#pragma once
#include <cstdint>
#include <string>

#include "base/result.h"

namespace indoubt::cli {

// A time with milliseconds, as copied from a list, covers that whole millisecond. This selects its end or its beginning.
enum class Meant : std::uint8_t { end, begin };
// Returns UTC ns, or 0 if no time was given. The syntax is that of filters, and the date defaults to today. `option` is named in errors.
base::Result<std::int64_t> time_given(const std::string& option, const std::string& text, Meant meant = Meant::end);

}  // namespace indoubt::cli
