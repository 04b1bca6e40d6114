// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/row_filter.h"

#include <algorithm>

#include "base/text.h"
#include "events/record.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {

namespace {

// In the order of events::AccountState and events::AccountKind.
constexpr FilterChoice account_state_choices[] = {{"open", {}}, {"no-payments-out", {}}, {"frozen", {}}, {"closing", {}}, {"closed", {}}};
constexpr FilterChoice account_kind_choices[] = {{"current", {}}, {"wallet", {}},     {"loan", {}},  {"own", {}},
                                                 {"outside", {}}, {"settlement", {}}, {"mirror", {}}};
static_assert(std::size(account_state_choices) == events::account_states + 1 &&
              std::size(account_kind_choices) == events::account_kinds + 1);
constexpr FilterChoice position_choices[] = {{"open", {}}, {"stuck", {}}};
enum class PositionIs : std::uint8_t { open, stuck };

constexpr FilterFieldInfo account_fields[] = {
    {FilterField::node, "node", FilterType::node, {}, {}},
    {FilterField::account, "account", FilterType::text, {}, {}},
    {FilterField::party, "party", FilterType::text, {}, {}},
    {FilterField::currency, "currency", FilterType::currency, {}, {}},
    {FilterField::amount, "amount", FilterType::amount, {}, {}},
    {FilterField::held, "held", FilterType::amount, {}, {}},
    {FilterField::state, "state", FilterType::choice, {}, {}, account_state_choices, true},
    {FilterField::kind, "kind", FilterType::choice, {}, {}, account_kind_choices, true},
};
constexpr FilterFieldInfo position_fields[] = {
    {FilterField::node, "node", FilterType::node, {}, {}},
    {FilterField::party, "party", FilterType::text, {}, {}},
    {FilterField::currency, "currency", FilterType::currency, {}, {}},
    {FilterField::amount, "amount", FilterType::amount, {}, {}},
    {FilterField::is, "is", FilterType::choice, {}, {}, position_choices},
};
constexpr FilterFieldInfo type_fields[] = {
    {FilterField::type, "type", FilterType::text, {}, {}},
    {FilterField::follows, "follows", FilterType::text, {}, {}},
    {FilterField::account, "account", FilterType::text, {}, {}},
};

OwnFields row_fields(RowsOf rows) {
    if (rows == RowsOf::accounts) return account_fields;
    return rows == RowsOf::positions ? OwnFields(position_fields) : type_fields;
}

bool row_says(const FilterValue& value, const ListedRow& row) {
    if (row.held_is_a_word && value.text == "held") return row.held_minor != 0;
    const auto has = [&](std::string_view text) { return value.needle.within(text); };
    if (value.text.size() == 1 && !is_digit(value.text.front()) && !row.node.empty())
        return value.needle.equals(row.node.name());  // "b 1200"
    return value.needle.equals(row.node.name()) || value.needle.equals(row.currency.code()) || has(row.party) || has(row.type) ||
           std::ranges::any_of(row.accounts, has) || std::ranges::any_of(row.follows, has);
}

bool row_has(const FilterNode& term, const FilterValue& value, const ListedRow& row) {
    const auto fits = [&](std::string_view text) { return filter_text_matches(value, text); };
    const auto is_account = [&](std::string_view text) {
        if (value.from_start && value.to_end) return fits(text) || (!value.account.empty() && account_key(text) == value.account);
        return fits(text) || (!value.account.empty() && account_key(text).find(value.account) != std::string::npos);
    };
    switch (term.field) {
        case FilterField::node:
            return value.node == row.node;
        case FilterField::party:
            return fits(row.party);
        case FilterField::type:
            return fits(row.type);
        case FilterField::state:
            return names_choice(term, row.state);
        case FilterField::kind:
            return names_choice(term, row.kind);
        case FilterField::follows:
            return std::ranges::any_of(row.follows, fits);
        case FilterField::account:
            return std::ranges::any_of(row.accounts, is_account);
        case FilterField::currency:
            return value.currency == row.currency;
        case FilterField::amount:
            return filter_amount_matches(term, row.amount_minor, row.currency);
        case FilterField::held:
            return filter_amount_matches(term, row.held_minor, row.currency);
        case FilterField::is:
            return (row.open && names_choice(term, PositionIs::open)) || (row.stuck && names_choice(term, PositionIs::stuck));
        default:
            return row_says(value, row);
    }
}

}  // namespace

base::Result<RowFilter> RowFilter::parse(std::string_view text, RowsOf rows) {
    auto filter = parse_filter(text, row_fields(rows), OtherFields::rejected);
    if (!filter) return filter.error();
    RowFilter parsed;
    parsed.m_filter = std::move(*filter);
    return parsed;
}

bool RowFilter::is_expression(std::string_view text) {
    const std::string plain = plain_filter(text).text;
    const auto tokens = tokenize_filter(plain);
    const auto is_operator = [&plain](const FilterToken& token) {
        using enum FilterToken::Kind;
        if (token.kind == minus) return !is_digit(plain[token.to]);  // "-9990" is a part of a number.
        return token.kind == word_and || token.kind == word_or || token.kind == word_not || token.kind == open;
    };
    if (std::ranges::any_of(tokens, [](const FilterToken& token) { return token.field != nullptr; })) return true;
    return std::ranges::any_of(tokens, is_operator) && parse(text, RowsOf::accounts).ok();
}

bool RowFilter::matches(const ListedRow& row) const {
    return m_filter.empty() || tree_holds(*m_filter.root(), [&](const FilterNode& term) {
               return std::ranges::any_of(term.values, [&](const FilterValue& value) { return row_has(term, value, row); });
           });
}

}  // namespace indoubt::view
