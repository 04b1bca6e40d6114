// SPDX-License-Identifier: GPL-3.0-or-later
// Hexadecimal digits and Base64. Encoders write lowercase digits, and decoders return nothing for malformed text. Any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace indoubt::base {

std::string hex_of(std::string_view bytes);
std::optional<std::string> from_hex(std::string_view text);
// Pads the number with zeros to at least so many digits.
std::string hex_number(std::uint64_t number, std::size_t digits = 16);
// The lowest digits of the number in reverse order, as the ids of XA transactions and of differences have them.
std::string hex_lowest_first(std::uint64_t number, std::size_t digits);

// The standard alphabet, with padding and without whitespace (RFC 4648, section 4).
std::string base64(std::string_view bytes);
std::optional<std::string> from_base64(std::string_view text);

}  // namespace indoubt::base
