// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/account_words.h"

#include <algorithm>

#include "base/plain_text.h"

namespace indoubt::view {

namespace {

// "no payments out" is typed no-payments-out; a beginning will do.
template <class Enum>
std::uint32_t bits_of(std::string_view values, int last) {
    std::uint32_t bits = 0;
    for (std::size_t from = 0; from <= values.size();) {
        const std::size_t to = std::min(values.find(',', from), values.size());
        const std::string_view value = values.substr(from, to - from);
        for (int i = 0; i <= last && !value.empty(); ++i) {
            std::string name(events::word(static_cast<Enum>(i)));
            std::replace(name.begin(), name.end(), ' ', '-');
            if (name.starts_with(value)) bits |= 1u << i;
        }
        from = to + 1;
    }
    return bits;
}

}  // namespace

std::optional<AccountWords::Choice> AccountWords::choice_of(std::string_view typed) {
    std::string lower(typed);
    for (char& c : lower)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    std::string_view word = lower;
    Choice choice;
    choice.not_these = word.starts_with('-');
    if (choice.not_these) word.remove_prefix(1);
    const std::size_t colon = word.find(':');
    if (colon == word.npos) return std::nullopt;
    const std::string_view field = word.substr(0, colon), values = word.substr(colon + 1);
    if (field == "state")
        choice.states = bits_of<events::AccountState>(values, events::account_states);
    else if (field == "kind")
        choice.kinds = bits_of<events::AccountKind>(values, events::account_kinds);
    else
        return std::nullopt;
    return choice;
}

bool AccountWords::Choice::fits(const AccountRow& row) const {
    const bool one = (states >> static_cast<int>(row.state) & 1) != 0 || (kinds >> static_cast<int>(row.kind) & 1) != 0;
    return one != not_these;
}

AccountWords::AccountWords(std::string_view typed) : m_number(account_key(typed)) {
    const std::string plain = base::plain_text(typed);
    std::string rest;
    for (std::size_t from = 0; from < plain.size();) {
        const std::size_t to = std::min(plain.find(' ', from), plain.size());
        const std::string_view word = std::string_view(plain).substr(from, to - from);
        if (const auto choice = choice_of(word)) {
            m_choices.push_back(*choice);
        } else if (!word.empty()) {
            m_words.emplace_back(word);
            rest.append(word).push_back(' ');
        }
        from = to + 1;
    }
    if (!RowFilter::names_a_field(rest, RowsOf::accounts)) return;
    if (auto terms = RowFilter::parse(rest, RowsOf::accounts))
        m_terms = std::move(*terms);
    else
        m_problem = terms.error().message;
}

bool AccountWords::fit(const AccountRow& row, std::string_view shown) const {
    for (const Choice& choice : m_choices)
        if (!choice.fits(row)) return false;
    if (!m_problem.empty()) return false;
    if (m_terms)
        return m_terms->matches({.node = row.node,
                                 .party = row.holder,
                                 .accounts = {shown, row.aliases},
                                 .currency = row.currency,
                                 .amount_minor = row.posted_minor,
                                 .held_minor = row.held_minor});
    const std::string node = row.node.name(), currency = row.currency.code();
    const bool all = std::all_of(m_words.begin(), m_words.end(), [&](const Needle& word) {
        const char first = word.text().front();
        if (m_words.size() > 1 && word.text().size() == 1 && first >= 'a' && first <= 'z') return word.equals(node);  // "b 1200"
        return word.within(shown) || word.within(row.holder) || word.within(node) || word.within(currency) || word.within(row.aliases);
    });
    return all || (!m_number.empty() && m_choices.empty() && account_key(shown).find(m_number) != std::string::npos);
}

}  // namespace indoubt::view
