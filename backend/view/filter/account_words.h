// SPDX-License-Identifier: GPL-3.0-or-later
// What a person types to find accounts: all words must be in the participant's id, the number, the holder or the currency; or it is all
// one number, or a part of one, however it is written ("IBAN LU28 9990", "lu28-9990"). A single letter beside other words names the
// participant. With a term such as `node:B`, `amount>100`, `state:frozen,closing` or `kind:wallet` all of it is the language of all
// lists (view/filter/row_filter.h). A value; any thread.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "view/filter/row_filter.h"
#include "view/fold/text_match.h"
#include "view/fold/view.h"

namespace indoubt::view {

class AccountWords {
  public:
    explicit AccountWords(std::string_view typed);
    const Text& problem() const { return m_problem; }  // why nothing fits; empty: it was understood
    // `shown`: the number as whoever asks may see it.
    bool fit(const AccountRow& row, std::string_view shown) const;
    bool fit(const AccountRow& row) const { return fit(row, row.account); }

  private:
    std::string m_number;
    Text m_problem;
    std::optional<RowFilter> m_terms;
    std::vector<Needle> m_words;
};

}  // namespace indoubt::view
