// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/plain_text.h"

#include "base/strings.h"
#include "base/utf8.h"

namespace indoubt::base {

namespace {

bool within(char32_t c, char32_t first, char32_t last) { return c >= first && c <= last; }
bool is_space(char32_t c) {
    return c == ' ' || within(c, 0x09, 0x0d) || c == 0x85 || c == 0xa0 || c == 0x1680 || within(c, 0x2000, 0x200a) || c == 0x2028 ||
           c == 0x2029 || c == 0x202f || c == 0x205f || c == 0x3000;
}
// Joiners, directional marks, soft hyphens and byte order marks, which come with text copied from web pages and PDF files.
bool is_unseen(char32_t c) {
    return c == 0xad || c == 0x61c || within(c, 0x200b, 0x200f) || within(c, 0x202a, 0x202e) || within(c, 0x2060, 0x2064) || c == 0xfeff;
}
bool is_hyphen(char32_t c) { return within(c, 0x2010, 0x2015) || c == 0x2212 || c == 0xfe58 || c == 0xfe63 || c == 0xff0d; }
bool is_apostrophe(char32_t c) { return c == 0x2018 || c == 0x2019 || c == 0x60 || c == 0xb4; }

}  // namespace

char32_t next_character(std::string_view text, std::size_t& at) {
    const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
    const unsigned char first = byte(at);
    const int more = first < 0x80 ? 0 : first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3;
    char32_t value = more == 0 ? first : first & (0x3fu >> more);
    for (int i = 1; i <= more; ++i) value = value << 6 | (byte(at + static_cast<std::size_t>(i)) & 0x3f);
    at += static_cast<std::size_t>(more) + 1;
    return value;
}

std::string plain_text(std::string_view written) {
    if (!valid_utf8(written)) return std::string(written);
    std::string out;
    for (std::size_t at = 0; at < written.size();) {
        const std::size_t from = at;
        const char32_t c = next_character(written, at);
        if (is_unseen(c)) continue;
        if (is_space(c)) {
            if (!out.empty() && out.back() != ' ') out += ' ';
        } else if (is_hyphen(c)) {
            out += '-';
        } else if (is_apostrophe(c)) {
            out += '\'';
        } else if (within(c, 0xff01, 0xff5e)) {  // fullwidth forms
            out += static_cast<char>(c - 0xff01 + '!');
        } else {
            out.append(written.substr(from, at - from));
        }
    }
    if (out.ends_with(' ')) out.pop_back();
    return out;
}

std::string_view unguarded(std::string_view text) {
    const auto trim = [](std::string_view part) { return trimmed(part, " "); };
    for (std::size_t before = text.size() + 1; text.size() < before;) {
        before = text.size();
        const std::string_view behind = text.starts_with('=') ? trim(text.substr(1)) : text;
        if (behind.size() > 2 && behind.front() == '"' && behind.back() == '"')
            text = trim(behind.substr(1, behind.size() - 2));
        else if (text.size() > 1 && text.front() == '\'')
            text = trim(text.substr(1, text.size() - (text.back() == '\'' && text.size() > 2 ? 2 : 1)));
    }
    return text;
}

}  // namespace indoubt::base
