// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/account_words.h"

#include <algorithm>

#include "base/plain_text.h"

namespace indoubt::view {

AccountWords::AccountWords(std::string_view typed, bool held_is_a_word) : m_number(account_key(typed)), m_held_is_a_word(held_is_a_word) {
    if (RowFilter::is_expression(typed)) {
        m_words.emplace_back(typed);
        if (auto terms = RowFilter::parse(typed, RowsOf::accounts))
            m_terms = std::move(*terms);
        else
            m_problem = terms.error().message;
        return;
    }
    const std::string plain = base::plain_text(typed);
    std::string others;
    for (const std::string_view word : words_in(plain)) {
        if (held_is_a_word && word == "held") {
            m_only_held = true;
            continue;
        }
        m_words.emplace_back(word);
        (others += word) += ' ';
    }
    if (m_only_held) m_number = account_key(others);
}

bool AccountWords::fit(const AccountRow& row, std::string_view shown) const {
    if (!m_problem.empty() || (m_only_held && row.held_minor == 0)) return false;
    if (m_terms && m_words.front().within(row.holder)) return true;  // A name such as "Not Just Cakes" also reads as an expression.
    if (m_terms)
        return m_terms->matches({.node = row.node,
                                 .party = row.holder,
                                 .type = events::word(row.kind),
                                 .state = row.state,
                                 .kind = row.kind,
                                 .accounts = {shown, row.aliases},
                                 .currency = row.currency,
                                 .amount_minor = row.posted_minor,
                                 .held_minor = row.held_minor,
                                 .held_is_a_word = m_held_is_a_word});
    const std::string node = row.node.name(), currency = row.currency.code();
    const bool all = std::ranges::all_of(m_words, [&](const Needle& word) {
        const char first = word.text().front();
        if (m_words.size() > 1 && word.text().size() == 1 && first >= 'a' && first <= 'z') return word.equals(node);  // "b 1200"
        return word.within(shown) || word.within(row.holder) || word.within(node) || word.within(currency) || word.within(row.aliases);
    });
    return all || (!m_number.empty() && account_key(shown).find(m_number) != std::string::npos);
}

}  // namespace indoubt::view
