// SPDX-License-Identifier: GPL-3.0-or-later
// How urgent an alert is. Receivers of notifications route by these names.
#pragma once
#include <cstdint>
#include <string_view>

namespace indoubt::rules {

enum class Severity : std::uint8_t { info, warning, critical };

constexpr std::string_view word(Severity severity) {
    if (severity == Severity::critical) return "critical";
    return severity == Severity::warning ? "warning" : "info";
}

}  // namespace indoubt::rules
