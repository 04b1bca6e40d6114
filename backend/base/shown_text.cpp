// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/shown_text.h"

#include <utf8proc.h>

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

// Removes the first character of the text, and returns its width.
std::size_t take_width(std::string_view& text) {
    utf8proc_int32_t c = 0;
    const auto size = utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &c);
    text.remove_prefix(size > 0 ? static_cast<std::size_t>(size) : 1);
    // Unlike utf8proc, terminals give a column to a spacing mark. A control character takes one when it is shown.
    if (size <= 0 || utf8proc_category(c) == UTF8PROC_CATEGORY_MC || utf8proc_category(c) == UTF8PROC_CATEGORY_CC) return 1;
    return static_cast<std::size_t>(utf8proc_charwidth(c));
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

std::size_t display_width(std::string_view text) {
    std::size_t width = 0;
    while (!text.empty()) width += take_width(text);
    return width;
}

std::string cut_to_width(std::string_view text, std::size_t columns) {
    if (display_width(text) <= columns) return std::string(text);
    std::size_t used = 2, end = 0;
    for (std::string_view rest = text; (used += take_width(rest)) <= columns;) end = text.size() - rest.size();
    return std::string(text.substr(0, end)) + "..";
}

}  // namespace indoubt::base
