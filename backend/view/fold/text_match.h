// SPDX-License-Identifier: GPL-3.0-or-later
// Substring search without regard to case and accents, and account numbers in any spelling. Used by search and filter.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/plain_text.h"
#include "base/spelling.h"
#include "base/strings.h"

namespace indoubt::view {

using base::lower;
using base::same_but_for_case;
using base::split_at;
using base::words_in;

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }

inline bool is_ascii(std::string_view text) {
    for (char c : text)
        if (static_cast<unsigned char>(c) >= 0x80) return false;
    return true;
}

// A text that is looked for, in whatever spelling (base/spelling.h).
class Needle {
  public:
    explicit Needle(std::string_view text) : m_text(base::spelled(text)) {}
    bool empty() const { return m_text.empty(); }
    bool within(std::string_view hay) const;
    bool equals(std::string_view hay) const;
    bool begins(std::string_view hay) const;
    bool ends(std::string_view hay) const;
    const std::string& text() const { return m_text; }  // in the one spelling

  private:
    std::string m_text;
};

// A number or a part of it in one spelling: upper case, without the blanks and hyphens between its groups and without "IBAN" in front.
// Empty when the text cannot be part of an account number.
inline std::string account_key(std::string_view text) {
    const std::string plain = is_ascii(text) ? std::string() : base::plain_text(text);
    std::string key;
    for (char c : plain.empty() ? text : std::string_view(plain)) {
        if (c == ' ' || c == '-') continue;
        c = base::upper(c);
        const bool good = (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '/' || c == '_' || c == '@';
        if (!good) return {};
        key += c;
    }
    if (constexpr std::size_t long_bic = 11; key.size() > long_bic && key.ends_with("XXX") && key[key.size() - long_bic - 1] == '@')
        key.resize(key.size() - 3);  // the same bank without XXX
    return key.size() > 4 && key.starts_with("IBAN") ? key.substr(4) : key;
}

// account_key(account).find(key), for each of many payments: most numbers are read where they stand.
bool account_holds(std::string_view account, std::string_view key);

// `account` as in the file, blanks and all; `key` from account_key.
inline bool account_ends_with(std::string_view account, std::string_view key) {
    const auto between = [](char c) { return c == ' ' || c == '-'; };
    std::size_t i = account.size(), j = key.size();
    while (j > 0) {
        while (i > 0 && between(account[i - 1])) --i;
        if (i == 0) return false;
        if (base::upper(account[i - 1]) != key[j - 1]) return false;
        --i;
        --j;
    }
    return true;
}

}  // namespace indoubt::view
