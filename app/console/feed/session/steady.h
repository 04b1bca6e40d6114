// SPDX-License-Identifier: GPL-3.0-or-later
// A clock that never jumps, for lengths of time on this machine.
#pragma once
#include <chrono>
#include <cstdint>

namespace indoubt::console::feed {

inline std::int64_t steadyNs() { return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::steady_clock::now().time_since_epoch()).count(); }

}  // namespace indoubt::console::feed
