// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/letters.h"

#include <algorithm>
#include <iterator>
#include <optional>

#include "base/charset.h"
#include "base/plain_text.h"
#include "base/utf8.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

constexpr std::u32string_view without_accent = U"ßsẞsøoØoœoŒoæaÆałlŁlđdĐdıiðdÐd";  // letters that have no decomposition

// Pairs of traditional and simplified characters that occur in headers.
constexpr std::u32string_view simplified =
    U"帳账帐账賬账號号戶户額额幣币種种備备註注銀银單单編编稱称開开對对轉转匯汇員员務务應应發发時时間间執执預预約约";

bool is_mark(char32_t c) { return c >= 0x300 && c <= 0x36f; }

std::optional<char32_t> partner(std::u32string_view pairs, char32_t c) {
    for (std::size_t i = 0; i + 1 < pairs.size(); i += 2)
        if (pairs[i] == c) return pairs[i + 1];
    return std::nullopt;
}

char32_t bare(char32_t c) {
    if (c < 0xc0) return c;
    if (const auto plain = partner(without_accent, c)) return *plain;
    if (const auto plain = partner(simplified, c)) return *plain;
    return base::without_accents(c);
}

void append(std::string& out, char32_t c) {
    const auto add = [&](char32_t bits) { out += static_cast<char>(bits); };
    if (c < 0x80) return add(c);
    if (c < 0x800) {
        add(0xc0 | c >> 6);
    } else if (c < 0x10000) {
        add(0xe0 | c >> 12);
        add(0x80 | (c >> 6 & 0x3f));
    } else {
        add(0xf0 | c >> 18);
        add(0x80 | (c >> 12 & 0x3f));
        add(0x80 | (c >> 6 & 0x3f));
    }
    add(0x80 | (c & 0x3f));
}

bool is_blank(char32_t c) { return c == 0xa0 || c == 0x1680 || (c >= 0x2000 && c <= 0x200a) || c == 0x202f || c == 0x205f || c == 0x3000; }

}  // namespace

std::string_view typed_in_cell(std::string_view cell) {
    const std::string_view behind = cell.substr(std::min(cell.find_first_not_of('\''), cell.size()));
    constexpr std::string_view signs[] = {"=", "+", "-", "@", "\xef\xbc\x9d", "\xef\xbc\x8b", "\xef\xbc\x8d", "\xef\xbc\xa0"};
    const bool guarded = behind.size() < cell.size() &&
                         std::any_of(std::begin(signs), std::end(signs), [&](std::string_view sign) { return behind.starts_with(sign); });
    return guarded ? cell.substr(1) : cell;
}

std::string with_plain_spaces(std::string_view text) {
    if (is_ascii(text)) return collapse(text);
    std::string out;
    for (std::size_t at = 0; at < text.size();) {
        const char32_t c = base::next_character(text, at);
        append(out, is_blank(c) ? U' ' : c);
    }
    return collapse(out);
}

std::string tidy(std::string_view text) { return is_ascii(text) ? collapse(text) : with_plain_spaces(base::composed(text)); }

std::string folded(std::string_view text) {
    enum class Kind { none, small, capital, digit, other };
    const std::string plain = base::plain_text(text);
    if (!base::valid_utf8(plain)) return {};
    std::string out;
    Kind before = Kind::none;
    for (std::size_t at = 0; at < plain.size();) {
        char32_t c = base::next_character(plain, at);
        if (is_mark(c)) continue;
        const bool sharp = c == U'ß' || c == U'ẞ';
        c = bare(c);
        const bool is_capital = c >= 'A' && c <= 'Z', is_small = c >= 'a' && c <= 'z', is_digit = c >= '0' && c <= '9';
        const bool is_sign = c < 0xc0 || (c >= 0x2000 && c < 0x2c00) || (c >= 0x3000 && c < 0x3040);
        const Kind kind = is_capital ? Kind::capital : is_small ? Kind::small : is_digit ? Kind::digit : is_sign ? Kind::none : Kind::other;
        const bool goes_on = kind == before || (before == Kind::capital && kind == Kind::small);
        if (kind != Kind::none) {
            if (!goes_on && !out.empty() && out.back() != ' ') out += ' ';
            if (is_capital) c += 'a' - 'A';
            append(out, c);
            if (sharp) out += 's';
        } else if (!out.empty() && out.back() != ' ') {
            out += ' ';
        }
        before = kind;
    }
    if (out.ends_with(' ')) out.pop_back();
    return out;
}

bool lists_word(std::string_view list, std::string_view word) {
    return !word.empty() && list.find(" " + std::string(word) + " ") != std::string_view::npos;
}

}  // namespace indoubt::workload
