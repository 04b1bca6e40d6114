// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/archive_query.h"

#include <algorithm>
#include <utility>

#include "view/filter/filter_node.h"
#include "view/fold/transaction.h"

namespace indoubt::view {
namespace {

using events::SearchTerms;
using TermOp = SearchTerms::Op;

bool of_open_payments(FilterIs property) {
    switch (property) {
        case FilterIs::stuck:
        case FilterIs::blocked:
        case FilterIs::waiting:
        case FilterIs::open:
        case FilterIs::overdue:
        case FilterIs::to_approve:
        case FilterIs::undelivered:
        case FilterIs::unheard: return true;
        default: return false;
    }
}

bool can_be_finished(const FilterNode& term) {
    if (term.field == FilterField::state) return names_choice(term, PaymentState::committed) || names_choice(term, PaymentState::aborted);
    if (term.field == FilterField::cause) return std::any_of(term.values.begin(), term.values.end(), [](const FilterValue& value) { return value.ended != nullptr; });
    if (term.field != FilterField::is) return true;
    for (std::size_t i = 0; i <= static_cast<std::size_t>(FilterIs::mine); ++i)
        if (names_choice(term, i) && !of_open_payments(static_cast<FilterIs>(i))) return true;
    return false;
}

SearchTerms any_of(std::vector<SearchTerms> parts) {
    const bool all = std::any_of(parts.begin(), parts.end(), [](const SearchTerms& part) { return part.op == TermOp::anything; });
    if (all) return {};
    if (parts.size() == 1) return std::move(parts.front());
    return {.op = TermOp::any_of, .parts = std::move(parts)};
}

SearchTerms holds(std::string key) { return key.empty() ? SearchTerms{} : SearchTerms{.op = TermOp::text, .text = std::move(key)}; }

SearchTerms text_term(const FilterValue& value) {
    if (value.needle.text() == "*") return {};
    SearchTerms term = holds(events::search_key(value.needle.text()));
    term.from_start = value.from_start;
    term.to_end = value.to_end;
    return term;
}

// Whoever writes "IBAN" before a number means the number; so does the index.
SearchTerms account_term(const FilterValue& value) {
    const std::string key = events::search_key(account_key(value.needle.text()));
    if (key.empty()) return {.op = TermOp::any_of};  // no account has such a number
    return {.op = TermOp::text, .text = key, .to_end = value.to_end};
}

SearchTerms amount_term(const FilterNode& term, const FilterValue& value) {
    const auto &low = value.low_decimal, &high = value.high_decimal;
    const bool one = low && high && low->digits == high->digits && low->scale == high->scale && low->digits >= 0;
    if (!one || term.compare == Compare::less || term.compare == Compare::more) return {};
    return {.op = TermOp::amount, .text = events::amount_key(decimal_text(*low))};
}

SearchTerms xid_term(std::string_view typed) {
    const std::size_t dots = std::min(typed.find(".."), typed.size());
    return {.op = TermOp::xid, .text = std::string(typed.substr(0, dots)), .tail = std::string(typed.substr(std::min(dots + 2, typed.size())))};
}

SearchTerms words_term(const FilterValue& value) {
    const Needle& needle = value.needle;
    if (needle.within(word(PaymentState::committed))) return {};
    std::vector<SearchTerms> alternatives{holds(events::search_key(needle.text()))};
    if (std::string number = events::search_key(account_key(needle.text())); !number.empty() && number != alternatives.front().text) alternatives.push_back(holds(std::move(number)));
    if (value.search)
        for (const std::string& decimal : value.search->decimals()) alternatives.push_back({.op = TermOp::amount, .text = events::amount_key(decimal)});
    if (value.search && value.search->decimals().empty() && !value.search->currency().empty() && !needle.equals(value.search->currency().code()))
        alternatives.push_back(holds(events::search_key(value.search->currency().code())));  // written as a sign or a word
    if (value.search && value.search->may_be_xid()) alternatives.push_back(xid_term(needle.text()));
    if (needle.within(word(PaymentState::aborted))) alternatives.push_back({.op = TermOp::aborted});
    return any_of(std::move(alternatives));
}

SearchTerms time_term(const FilterNode& term, const FilterContext& context) {
    std::vector<SearchTerms> times;
    const bool begun = term.field != FilterField::ended;  // what ended then may have begun at any time before
    for (const Stretch& time : times_of(term, context)) times.push_back({.op = TermOp::begun, .from_ns = begun ? time.from : 0, .until_ns = time.to});
    return any_of(std::move(times));
}

SearchTerms value_term(const FilterNode& term, const FilterValue& value) {
    switch (term.field) {
        case FilterField::ref:
        case FilterField::e2e:
        case FilterField::uetr:
        case FilterField::file:
        case FilterField::party:
        case FilterField::follows:
        case FilterField::bic: return text_term(value);
        case FilterField::type: return value.needle.within("transfer") ? SearchTerms{} : text_term(value);  // most payments name no type
        case FilterField::account: return account_term(value);
        case FilterField::currency: return holds(events::search_key(value.currency.code()));
        case FilterField::amount: return amount_term(term, value);
        case FilterField::xid: return xid_term(value.needle.text());
        case FilterField::words: return words_term(value);
        case FilterField::cause: return value.ended ? SearchTerms{.op = TermOp::begun, .until_ns = value.ended->until_hlc} : SearchTerms{};
        case FilterField::is: return value.text == "refused" ? SearchTerms{.op = TermOp::aborted} : SearchTerms{};
        case FilterField::state: return value.text == word(PaymentState::aborted) ? SearchTerms{.op = TermOp::aborted} : SearchTerms{};
        default: return {};
    }
}

SearchTerms look(const FilterNode& node, const FilterContext& context, ArchiveQuery& query, bool sure) {
    using NodeOp = FilterNode::Op;
    if (node.op == NodeOp::all_of || node.op == NodeOp::any_of) {
        SearchTerms terms{.op = node.op == NodeOp::all_of ? TermOp::all_of : TermOp::any_of};
        for (const auto& child : node.children) terms.parts.push_back(look(*child, context, query, sure && node.op == NodeOp::all_of));
        return terms.op == TermOp::any_of ? any_of(std::move(terms.parts)) : terms;
    }
    if (node.op != NodeOp::term) return {};
    query.finished = query.finished && (!sure || can_be_finished(node));
    if (sure && node.field == FilterField::xid && node.values.size() == 1) query.xid = node.values.front().text;
    if (node.field == FilterField::at || node.field == FilterField::ended || node.field == FilterField::since) return time_term(node, context);
    std::vector<SearchTerms> values;
    for (const FilterValue& value : node.values) values.push_back(value_term(node, value));
    return any_of(std::move(values));
}

}  // namespace

ArchiveQuery archive_query(const Filter& filter, const FilterContext& context) {
    ArchiveQuery query;
    if (filter.root()) query.terms = look(*filter.root(), context, query, true);
    return query;
}

}  // namespace indoubt::view
