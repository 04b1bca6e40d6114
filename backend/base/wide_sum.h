// SPDX-License-Identifier: GPL-3.0-or-later
// Sums of money that may exceed 64 bits. One balance is at most 2^62 minor units, so the sum of two can already overflow.
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>

#include "base/money.h"

namespace indoubt::base {

// An exact sum of minor units.
__extension__ typedef __int128 WideSum;

// The nearest 64-bit value.
inline std::int64_t saturated(WideSum sum) {
    using Limits = std::numeric_limits<std::int64_t>;
    return static_cast<std::int64_t>(std::clamp<WideSum>(sum, Limits::min(), Limits::max()));
}

// The same value in 64 bits, or nothing if it does not fit.
inline std::optional<std::int64_t> narrowed(WideSum sum) {
    const std::int64_t near = saturated(sum);
    return near == sum ? std::optional(near) : std::nullopt;
}

// Formats a sum exactly: "120,000,000,000,000,000.00 EUR".
inline std::string wide_sum_text(WideSum sum, Currency currency) {
    const auto decimals = static_cast<std::size_t>(currency.minor_digits());
    std::string reversed;
    WideSum rest = sum < 0 ? -sum : sum;
    for (std::size_t place = 0; rest != 0 || place <= decimals; ++place, rest /= 10) {
        if (place != 0 && place == decimals) reversed += '.';
        if (place > decimals && (place - decimals) % 3 == 0) reversed += ',';
        reversed += static_cast<char>('0' + static_cast<int>(rest % 10));
    }
    if (sum < 0) reversed += '-';
    return std::string(reversed.rbegin(), reversed.rend()) + " " + currency.code();
}

// A 64-bit total (events::Sums) stops at the largest value when it overflows. It is then only a lower bound.
inline bool is_saturated(std::int64_t total) { return total == std::numeric_limits<std::int64_t>::max(); }

// Formats a 64-bit total, with a "greater than or equal" sign before it if it is saturated.
inline std::string total_text(const Amount& total) { return (is_saturated(total.minor) ? "≥ " : "") + text(total, true); }

}  // namespace indoubt::base
