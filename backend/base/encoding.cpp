// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/encoding.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <absl/strings/str_format.h>

#include <algorithm>

namespace indoubt::base {

std::string hex_of(std::string_view bytes) { return absl::BytesToHexString({bytes.data(), bytes.size()}); }

std::optional<std::string> from_hex(std::string_view text) {
    if (text.size() % 2 != 0 || text.find_first_not_of("0123456789abcdefABCDEF") != text.npos) return std::nullopt;
    return absl::HexStringToBytes({text.data(), text.size()});
}

// std::format would need a newer libgcc_s than Debian 12 has.
std::string hex_number(std::uint64_t number, std::size_t digits) { return absl::StrFormat("%0*x", static_cast<int>(digits), number); }

std::string hex_lowest_first(std::uint64_t number, std::size_t digits) {
    std::string text = hex_number(number);
    std::ranges::reverse(text);
    return text.substr(0, digits);
}

std::string base64(std::string_view bytes) { return absl::Base64Escape({bytes.data(), bytes.size()}); }

std::optional<std::string> from_base64(std::string_view text) {
    // Abseil also accepts whitespace, missing padding, and dots as padding.
    const auto is_sign = [](unsigned char c) { return absl::ascii_isalnum(c) || c == '+' || c == '/' || c == '='; };
    std::string bytes;
    if (text.size() % 4 != 0 || !std::ranges::all_of(text, is_sign) || !absl::Base64Unescape({text.data(), text.size()}, &bytes))
        return std::nullopt;
    return bytes;
}

}  // namespace indoubt::base
