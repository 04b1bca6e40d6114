// SPDX-License-Identifier: GPL-3.0-or-later
// What a person types who looks for one payment: any reference or a part of it, a name, an account or its tail, an amount, a
// currency, an xid; several words in any order must all fit. Case, accents, blanks in accounts and thousands signs do not matter.
// The same word means the same in the filter language's free text.
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/text_match.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

// One word, or several that belong together ("120.00 EUR", "4711 08").
class SearchWord {
  public:
    // `alone`: it is all that was typed; beside other words a short number may also be a part of an account.
    explicit SearchWord(std::string_view text, bool alone = true);
    bool fits(const Transaction& transaction) const;
    const std::vector<std::string>& decimals() const { return m_decimals; }  // of the amount that it may be; none: it is no amount
    Currency currency() const { return m_currency; }                         // that it names, by its code, sign or word
    bool may_be_xid() const { return m_as_xid; }                             // whole, short, or its beginning
    // For an index: the other ways in which the word can fit, besides as a part of a text.
    std::string_view account() const { return m_as_account ? std::string_view(m_account) : std::string_view(); }  // empty: it is none
    const std::array<std::optional<std::int64_t>, 5>& minor_amounts() const { return m_minor; }
    bool fits_currency(Currency code) const { return !m_alone && m_decimals.empty() && !m_currency.empty() && m_currency == code; }

  private:
    bool fits_amount(const events::Amount& amount) const;
    bool fits_account(std::string_view account) const;
    bool fits_xid(const Xid& xid) const;
    Needle m_needle;
    std::string m_head, m_tail;       // of an xid: "7f3a", and what stands behind ".."
    bool m_as_xid = false, m_as_account = false, m_alone = true;
    std::string m_account;            // account_key of the text
    // Of an amount, in minor units by how many digits a currency has; nothing where it has fewer than were typed.
    std::vector<std::string> m_decimals;  // two, where 1.250 may be a thousand
    Currency m_currency;
    std::array<std::optional<std::int64_t>, 5> m_minor;
};

class SearchQuery {
  public:
    explicit SearchQuery(std::string_view typed);
    bool empty() const { return m_words.empty(); }
    bool fits(const Transaction& transaction) const;
    // The same question to a cluster's logs, in the filter language.
    static std::string as_filter(std::string_view typed);

  private:
    std::optional<SearchWord> m_whole;
    std::vector<SearchWord> m_words;
};

}  // namespace indoubt::view
