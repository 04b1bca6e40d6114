// SPDX-License-Identifier: GPL-3.0-or-later
// A time of an option, such as --at.
#pragma once
#include <cstdint>
#include <string>

#include "base/result.h"

namespace indoubt::cli {

// What names thousandths was copied from a list, and means all of them.
enum class Meant : std::uint8_t { end, begin };
// UTC ns. As in filters; without a date it is of today. 0: none was given. `option` names it in errors.
base::Result<std::int64_t> time_given(const std::string& option, const std::string& text, Meant meant = Meant::end);

}  // namespace indoubt::cli
