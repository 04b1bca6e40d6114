// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/row_filter.h"

#include <algorithm>

#include "base/text.h"
#include "events/record.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {

namespace {

struct RowFields {
    std::vector<FilterField> known;
    Text refusal;
    bool has(FilterField field) const { return std::find(known.begin(), known.end(), field) != known.end(); }
};

RowFields row_fields(RowsOf rows) {
    using F = FilterField;
    switch (rows) {
        case RowsOf::accounts:
            return {{F::node, F::account, F::party, F::currency, F::amount, F::held, F::state, F::kind},
                    msg("accounts can be filtered by text and by node, account, party, currency, amount, held, state and kind")};
        case RowsOf::positions:
            return {{F::node, F::party, F::currency, F::amount, F::is},
                    msg("positions can be filtered by text and by node, party, currency, amount, is:open and is:stuck")};
        case RowsOf::types:
            break;
    }
    return {{F::type, F::follows, F::account}, msg("types can be filtered by text and by type, follows and account")};
}

// Of the values of `is:` a row knows two.
bool rows_can_answer(const FilterNode& node) {
    if (node.op != FilterNode::Op::term)
        return std::ranges::all_of(node.children, [](const auto& child) { return rows_can_answer(*child); });
    constexpr std::uint64_t known = 1u << static_cast<unsigned>(FilterIs::open) | 1u << static_cast<unsigned>(FilterIs::stuck);
    const auto unknown = [](const FilterValue& value) { return (value.bits & ~known) != 0; };
    return node.field != FilterField::is || std::ranges::none_of(node.values, unknown);
}

// The parser knows `state:` and `kind:` only with the values of payments and events. So for accounts these two fields are renamed to
// two that take any text, and their values are checked here.
constexpr FilterField account_state_field = FilterField::reason, account_kind_field = FilterField::file;

template <class Choice>
bool begins_a_choice(const FilterValue& value, int last) {
    for (int choice = 0; choice <= last; ++choice)
        if (value.needle.begins(as_typed(events::word(static_cast<Choice>(choice))))) return true;
    return false;
}

base::Result<> check_account_choices(const FilterNode& node) {
    for (const auto& child : node.children)
        if (auto known = check_account_choices(*child); !known) return known;
    for (const FilterValue& value : node.values) {
        if (node.field == account_state_field && !begins_a_choice<events::AccountState>(value, events::account_states))
            return base::invalid_argument(msg("the state of an account is open, no-payments-out, frozen, closing or closed"));
        if (node.field == account_kind_field && !begins_a_choice<events::AccountKind>(value, events::account_kinds))
            return base::invalid_argument(msg("the kind of an account is current, wallet, loan, own, outside, settlement or mirror"));
    }
    return base::Ok{};
}

std::string with_texts_for_choices(std::string plain, const std::vector<FilterToken>& tokens) {
    for (auto token = tokens.rbegin(); token != tokens.rend(); ++token) {
        if (!token->field || (token->field->field != FilterField::state && token->field->field != FilterField::kind)) continue;
        plain.replace(token->from, token->op_at - token->from, token->field->field == FilterField::state ? "reason" : "file");
    }
    return plain;
}

bool row_says(const FilterValue& value, const ListedRow& row) {
    const auto has = [&](std::string_view text) { return value.needle.within(text); };
    if (value.text.size() == 1 && !is_digit(value.text.front()) && !row.node.empty())
        return value.needle.equals(row.node.name());  // "b 1200"
    return value.needle.equals(row.node.name()) || value.needle.equals(row.currency.code()) || has(row.party) || has(row.type) ||
           std::ranges::any_of(row.accounts, has) || std::ranges::any_of(row.follows, has);
}

bool row_has(const FilterNode& term, const FilterValue& value, const ListedRow& row) {
    const auto fits = [&](std::string_view text) { return filter_text_matches(value, text); };
    const auto is_account = [&](std::string_view text) {
        return fits(text) || (!value.account.empty() && account_key(text).find(value.account) != std::string::npos);
    };
    switch (term.field) {
        case FilterField::node:
            return value.node == row.node;
        case FilterField::party:
            return fits(row.party);
        case FilterField::type:
            return fits(row.type);
        case account_state_field:  // a beginning will do
            return value.needle.begins(row.state);
        case account_kind_field:
            return value.needle.begins(row.type);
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
            return (row.open && names_choice(term, FilterIs::open)) || (row.stuck && names_choice(term, FilterIs::stuck));
        default:
            return row_says(value, row);
    }
}

}  // namespace

std::string as_typed(std::string_view word) {
    std::string typed(word);
    std::replace(typed.begin(), typed.end(), ' ', '-');
    return typed;
}

base::Result<RowFilter> RowFilter::parse(std::string_view text, RowsOf rows) {
    const RowFields fields = row_fields(rows);
    // Before the parser speaks: it would offer the fields and the values of payments.
    const std::string plain = plain_filter(text).text;
    const auto tokens = tokenize_filter(plain);
    for (const FilterToken& token : tokens)
        if (token.kind == FilterToken::Kind::term && !(token.field && fields.has(token.field->field)))
            return base::invalid_argument(fields.refusal);
    auto filter = Filter::parse(rows == RowsOf::accounts ? with_texts_for_choices(plain, tokens) : std::string(text));
    if (!filter) return filter.error();
    if (!filter->empty() && !rows_can_answer(*filter->root())) return base::invalid_argument(fields.refusal);
    if (!filter->empty())
        if (auto known = check_account_choices(*filter->root()); !known) return known.error();
    RowFilter parsed;
    parsed.m_filter = std::move(*filter);
    return parsed;
}

bool RowFilter::names_a_field(std::string_view text) {
    const std::string plain = plain_filter(text).text;
    const auto tokens = tokenize_filter(plain);
    return std::ranges::any_of(tokens, [](const FilterToken& token) { return token.field != nullptr; });
}

bool RowFilter::matches(const ListedRow& row) const {
    return m_filter.empty() || tree_holds(*m_filter.root(), [&](const FilterNode& term) {
               return std::ranges::any_of(term.values, [&](const FilterValue& value) { return row_has(term, value, row); });
           });
}

}  // namespace indoubt::view
