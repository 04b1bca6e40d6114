// SPDX-License-Identifier: GPL-3.0-or-later
// The account search. Every word must occur in the participant's id, the number, the holder or the currency. Alternatively, the whole text
// is an account number or a part of one, in any format ("IBAN LU28 9990", "lu28-9990"). A single letter beside other words names the
// participant. Text with an operator or a term such as `node:B`, `amount>100`, `state:frozen,closing` or `kind:wallet` is parsed as a
// filter expression (view/filter/row_filter.h). A value type, usable on any thread.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/filter/row_filter.h"
#include "view/fold/rows.h"
#include "view/fold/text_match.h"

namespace indoubt::view {

class AccountWords {
  public:
    // In the console, the word "held" selects the accounts with money on hold.
    explicit AccountWords(std::string_view typed, bool held_is_a_word = false);
    const Text& problem() const { return m_problem; }  // the parse error; empty if the text is valid
    // `shown` is the account number as the caller is permitted to see it.
    bool fit(const AccountRow& row, std::string_view shown) const;
    bool fit(const AccountRow& row) const { return fit(row, row.account); }

  private:
    std::string m_number;
    bool m_held_is_a_word, m_only_held = false;
    Text m_problem;
    std::optional<RowFilter> m_terms;
    std::vector<Needle> m_words;
};

}  // namespace indoubt::view
