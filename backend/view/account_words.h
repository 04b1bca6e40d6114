// SPDX-License-Identifier: GPL-3.0-or-later
// What a person types to find accounts: all words must be in the participant's id, the number, the holder or the currency; or it is all
// one number, or a part of one, however it is written ("IBAN LU28 9990", "lu28-9990"). A single letter beside other words names the
// participant. `state:frozen,closing` and `kind:wallet` ask for these, with a minus in front for all others. With a term such as `node:B`
// or `amount>100` all the rest is the language of all lists (view/row_filter.h). A value; any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "view/row_filter.h"
#include "view/text_match.h"
#include "view/view.h"

namespace indoubt::view {

class AccountWords {
  public:
    explicit AccountWords(std::string_view typed);
    const std::string& problem() const { return m_problem; }  // why nothing fits; empty: it was understood
    // `shown`: the number as whoever asks may see it.
    bool fit(const AccountRow& row, std::string_view shown) const;
    bool fit(const AccountRow& row) const { return fit(row, row.account); }

  private:
    struct Choice {  // one bit for each value
        std::uint32_t states = 0, kinds = 0;
        bool not_these = false;
        bool fits(const AccountRow& row) const;
    };
    static std::optional<Choice> choice_of(std::string_view typed);

    std::string m_number, m_problem;
    std::optional<RowFilter> m_terms;
    std::vector<Needle> m_words;
    std::vector<Choice> m_choices;
};

}  // namespace indoubt::view
