// SPDX-License-Identifier: GPL-3.0-or-later
// The limits and defaults of a webhook's options.
#pragma once
#include <cstdint>
#include <string_view>

namespace indoubt::outbox {

inline constexpr std::uint32_t parallel_max = 64, application_parallel = 8;
inline constexpr std::string_view default_content_type = "application/json";  // Released receivers expect it.

}  // namespace indoubt::outbox
