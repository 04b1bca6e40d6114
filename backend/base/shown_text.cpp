// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/shown_text.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/plain_text.h"
#include "base/strings.h"
#include "base/utf8.h"

namespace indoubt::base {

namespace {

constexpr std::string_view replacement = "\xef\xbf\xbd";

bool is_steering(char32_t c) {
    return c < 0x20 || (c >= 0x7f && c < 0xa0) ||  // C0 and C1 control characters
           c == 0x2028 || c == 0x2029 ||           // line and paragraph separators
           (c >= 0x202a && c <= 0x202e) ||         // bidirectional embeddings and overrides (Unicode annex 9)
           (c >= 0x2066 && c <= 0x2069);           // isolates
}

// Whether a byte can be neither one of the characters above nor the start of one.
bool is_harmless(char c) {
    const auto byte = static_cast<unsigned char>(c);
    return (byte >= 0x20 && byte < 0x7f) || (byte >= 0x80 && byte != 0xc2 && byte != 0xe2);
}

std::string sign_of(char32_t c) {
    if (c >= 0x20 && c != 0x7f) return "<U+" + upper(hex_number(c, 4)) + ">";
    const char32_t picture = c == 0x7f ? 0x2421 : 0x2400 + c;
    return {'\xe2', '\x90', static_cast<char>(0x80 | (picture & 0x3f))};
}

}  // namespace

bool steers_screen(std::string_view typed) {
    if (!valid_utf8(typed)) return true;
    if (std::all_of(typed.begin(), typed.end(), is_harmless)) return false;
    for (std::size_t at = 0; at < typed.size();)
        if (is_steering(next_character(typed, at))) return true;
    return false;
}

std::string shown(std::string_view typed) {
    if (!steers_screen(typed)) return std::string(typed);
    std::string out;
    for (std::size_t at = 0; at < typed.size();) {
        const auto lead = static_cast<unsigned char>(typed[at]);
        const std::string_view one = typed.substr(at, lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4);
        if (!valid_utf8(one)) {
            out += replacement;
            ++at;
            continue;
        }
        const char32_t c = next_character(typed, at);
        out += is_steering(c) ? sign_of(c) : std::string(one);
    }
    return out;
}

}  // namespace indoubt::base
