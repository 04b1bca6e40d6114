// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/card_number.h"

#include <algorithm>
#include <initializer_list>
#include <string>

namespace indoubt::base {

namespace {

constexpr std::size_t card_digits_max = 19;

// One in ten ordinary numbers has a valid Luhn check digit too, so the prefix and the length must also fit a card scheme.
bool fits_card_scheme(std::string_view digits) {
    const auto begins = [digits](std::initializer_list<std::string_view> prefixes) {
        return std::any_of(prefixes.begin(), prefixes.end(), [digits](std::string_view prefix) { return digits.starts_with(prefix); });
    };
    switch (digits.size()) {
        case 13:
            return begins({"4"});
        case 14:
            return begins({"30", "36", "38", "39"});
        case 15:
            return begins({"34", "37"});
        case 16:
            return begins({"2", "3", "4", "5", "6"});
        case 17:
        case 18:
            return begins({"6"});
        case 19:
            return begins({"35", "4", "5", "6"});
        default:
            return false;
    }
}

bool passes_luhn(const std::string& digits) {
    int sum = 0;
    for (std::size_t i = 0; i < digits.size(); ++i) {
        const int digit = (digits[digits.size() - 1 - i] - '0') * (i % 2 == 0 ? 1 : 2);
        sum += digit > 9 ? digit - 9 : digit;
    }
    return sum % 10 == 0;
}

}  // namespace

bool holds_card_number(std::string_view text) {
    const auto is_digit = [&](std::size_t i) { return i < text.size() && text[i] >= '0' && text[i] <= '9'; };
    const auto is_separator = [&](std::size_t i) { return i < text.size() && (text[i] == ' ' || text[i] == '-' || text[i] == '.'); };
    for (std::size_t start = 0; start < text.size(); ++start) {
        if (!is_digit(start) || (start > 0 && is_digit(start - 1))) continue;
        if (text.substr(0, start).ends_with('+') || text.substr(0, start).ends_with("phone:")) continue;
        std::string digits;
        for (std::size_t i = start; is_digit(i) && digits.size() < card_digits_max; i += is_separator(i + 1) ? 2 : 1) {
            digits += text[i];
            if (!is_digit(i + 1) && fits_card_scheme(digits) && passes_luhn(digits)) return true;
        }
    }
    return false;
}

}  // namespace indoubt::base
