// SPDX-License-Identifier: GPL-3.0-or-later
// Percent decoding of a part of a URI (RFC 3986, section 2.1).
#pragma once
#include <charconv>
#include <string>
#include <string_view>

namespace indoubt::base {

// A percent sign without two hexadecimal digits stays as it is, and sets `malformed`. So does %00, which would end a C string early.
inline std::string percent_decoded(std::string_view text, bool* malformed = nullptr) {
    std::string decoded;
    while (!text.empty()) {
        unsigned char byte = 0;
        const bool escaped =
            text.size() >= 3 && text[0] == '%' && std::from_chars(&text[1], &text[1] + 2, byte, 16).ptr == &text[1] + 2 && byte != 0;
        if (malformed && text[0] == '%' && !escaped) *malformed = true;
        decoded += escaped ? static_cast<char>(byte) : text[0];
        text.remove_prefix(escaped ? 3 : 1);
    }
    return decoded;
}

}  // namespace indoubt::base
