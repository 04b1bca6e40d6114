// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/text_match.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include "base/strings.h"

namespace indoubt::view {

namespace {

constexpr auto one_by_one = [] {
    std::array<char, 256> spelled{};
    for (std::size_t i = 0; i < spelled.size(); ++i) spelled[i] = base::spelled(static_cast<char>(i));
    return spelled;
}();
bool same(char hay, char wanted) { return one_by_one[static_cast<unsigned char>(hay)] == wanted; }

// This runs for every payment on each keystroke.
bool holds(std::string_view hay, std::string_view text) {
    for (std::size_t i = 0; i + text.size() <= hay.size(); ++i) {
        if (!same(hay[i], text.front())) continue;
        std::size_t j = 1;
        while (j < text.size() && same(hay[i + j], text[j])) ++j;
        if (j == text.size()) return true;
    }
    return false;
}

// Whether normalising the text would leave every letter in place, so that the normalised form cannot have further matches.
bool is_plain(std::string_view hay) {
    char before = ' ';
    for (const char c : hay) {
        if (static_cast<unsigned char>(c) >= 0x80 || static_cast<unsigned char>(c) < ' ' || (c == ' ' && before == ' ')) return false;
        before = c;
    }
    return before != ' ';
}

}  // namespace

bool account_holds(std::string_view account, std::string_view key) {
    std::array<char, 64> read;  // NOLINT(cppcoreguidelines-pro-type-member-init): written before it is read
    std::size_t size = 0;
    for (char c : account) {
        if (c == ' ' || c == '-') continue;
        c = base::upper(c);
        const bool good = (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '/' || c == '_' || c == '@';
        if (!good || size == read.size()) return account_key(account).find(key) != std::string::npos;
        read[size++] = c;
    }
    std::string_view number(read.data(), size);
    if (number.size() > 4 && number.starts_with("IBAN")) number.remove_prefix(4);
    return number.find(key) != std::string_view::npos;
}

bool Needle::within(std::string_view hay) const {
    if (m_text.empty()) return true;
    if (holds(hay, m_text)) return true;
    const bool as_it_stands = m_text.find(' ') == std::string::npos ? is_ascii(hay) : is_plain(hay);
    return !as_it_stands && base::spelled(hay).find(m_text) != std::string::npos;
}

bool Needle::equals(std::string_view hay) const {
    if (is_plain(hay)) return std::equal(hay.begin(), hay.end(), m_text.begin(), m_text.end(), same);
    return base::spelled(hay) == m_text;
}

bool Needle::begins(std::string_view hay) const {
    if (is_plain(hay))
        return hay.size() >= m_text.size() &&
               std::equal(m_text.begin(), m_text.end(), hay.begin(), [](char wanted, char c) { return same(c, wanted); });
    return base::spelled(hay).starts_with(m_text);
}

bool Needle::ends(std::string_view hay) const {
    if (is_plain(hay))
        return hay.size() >= m_text.size() &&
               std::equal(m_text.rbegin(), m_text.rend(), hay.rbegin(), [](char wanted, char c) { return same(c, wanted); });
    return base::spelled(hay).ends_with(m_text);
}

}  // namespace indoubt::view
