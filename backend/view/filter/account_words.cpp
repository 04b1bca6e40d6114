// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/account_words.h"

#include <algorithm>

#include "base/plain_text.h"

namespace indoubt::view {

AccountWords::AccountWords(std::string_view typed) : m_number(account_key(typed)) {
    if (RowFilter::names_a_field(typed)) {
        if (auto terms = RowFilter::parse(typed, RowsOf::accounts))
            m_terms = std::move(*terms);
        else
            m_problem = terms.error().message;
        return;
    }
    const std::string plain = base::plain_text(typed);
    for (const std::string_view word : words_in(plain)) m_words.emplace_back(word);
}

bool AccountWords::fit(const AccountRow& row, std::string_view shown) const {
    if (!m_problem.empty()) return false;
    if (m_terms)
        return m_terms->matches({.node = row.node,
                                 .party = row.holder,
                                 .type = as_typed(events::word(row.kind)),
                                 .state = as_typed(events::word(row.state)),
                                 .accounts = {shown, row.aliases},
                                 .currency = row.currency,
                                 .amount_minor = row.posted_minor,
                                 .held_minor = row.held_minor});
    const std::string node = row.node.name(), currency = row.currency.code();
    const bool all = std::ranges::all_of(m_words, [&](const Needle& word) {
        const char first = word.text().front();
        if (m_words.size() > 1 && word.text().size() == 1 && first >= 'a' && first <= 'z') return word.equals(node);  // "b 1200"
        return word.within(shown) || word.within(row.holder) || word.within(node) || word.within(currency) || word.within(row.aliases);
    });
    return all || (!m_number.empty() && account_key(shown).find(m_number) != std::string::npos);
}

}  // namespace indoubt::view
