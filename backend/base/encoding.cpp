// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/encoding.h"

#include <absl/strings/escaping.h>

#include <algorithm>
#include <format>

namespace indoubt::base {

std::string hex_of(std::string_view bytes) { return absl::BytesToHexString({bytes.data(), bytes.size()}); }

std::optional<std::string> from_hex(std::string_view text) {
    if (text.size() % 2 != 0 || text.find_first_not_of("0123456789abcdefABCDEF") != text.npos) return std::nullopt;
    return absl::HexStringToBytes({text.data(), text.size()});
}

std::string hex_number(std::uint64_t number, std::size_t digits) { return std::format("{:0{}x}", number, digits); }

std::string hex_lowest_first(std::uint64_t number, std::size_t digits) {
    std::string text = hex_number(number);
    std::ranges::reverse(text);
    return text.substr(0, digits);
}

}  // namespace indoubt::base
