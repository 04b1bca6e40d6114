// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include <cstdint>
#include <string>

namespace indoubt::view {

std::string duration_text(std::int64_t ns);  // "2.9 ms", "41 s", "12 min"

}  // namespace indoubt::view
