// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/near_search.h"

#include <algorithm>
#include <vector>

#include "view/filter/filter_node.h"
#include "view/filter/typed_search.h"

namespace indoubt::view {

std::vector<std::string> near_filters(std::string_view search, std::int64_t now_ns, Zone zone) {
    using Meaning = TypedWord::Meaning;
    const TypedSearch typed(search, now_ns, zone);
    const auto has = [&](Meaning meaning) { return std::ranges::count(typed.words, meaning, &TypedWord::meaning) > 0; };
    const auto widens = [](const TypedWord& word) { return word.meaning != Meaning::reference && word.meaning != Meaning::currency; };
    if (typed.words.empty() || (!typed.punctuated && std::ranges::none_of(typed.words, widens))) return {};
    std::string others = typed.other_terms, types, every_name, any_name;
    for (const TypedWord& word : typed.words) {
        if (word.meaning == Meaning::name) {
            every_name += (every_name.empty() ? "" : " ") + word.near_term;
            any_name += (any_name.empty() ? "" : " or ") + word.near_term;
        } else if (!word.near_term.empty()) {
            (word.meaning == Meaning::type ? types : others) += word.near_term + ' ';
        }
    }
    std::vector<std::string> filters{others + types + every_name};
    if (!types.empty() && (has(Meaning::name) || has(Meaning::reference))) filters.push_back(others + every_name);
    if (has(Meaning::amount) && any_name != every_name) filters.push_back(others + types + '(' + any_name + ')');
    // A person recognises a name that no rule does.
    if (has(Meaning::amount) && has(Meaning::days) && has(Meaning::name)) filters.push_back(others + types);
    std::erase_if(filters, [](const std::string& filter) { return !Filter::parse(filter, Scope::payments); });
    return filters;
}

bool has_near_term(std::string_view filter) {
    const std::string text = plain_filter(filter).text;
    return std::ranges::any_of(tokenize_filter(text, fields_of(Scope::payments)),
                               [](const FilterToken& token) { return token.field && token.field->field == FilterField::near; });
}

}  // namespace indoubt::view
