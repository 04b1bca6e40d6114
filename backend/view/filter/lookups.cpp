// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/lookups.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "view/filter/filter_node.h"
#include "view/fold/text_match.h"

namespace indoubt::view {
namespace {

Filter lookup_filter(FilterField field, const std::set<std::string>& texts, bool whole) {
    auto term = std::make_shared<FilterNode>();
    term->op = FilterNode::Op::term;
    term->field = field;
    for (const std::string& text : texts) {
        FilterValue value;
        value.text = text;
        value.needle = Needle(text);
        value.account = account_key(value.needle.text());
        value.from_start = value.to_end = whole;
        term->values.push_back(std::move(value));
    }
    return Filter(std::move(term));
}

bool asks_for_xid(const FilterNodePtr& node) {
    constexpr std::size_t digits_min = 24;  // shorter words may be references
    if (node->op != FilterNode::Op::term) return node->op != FilterNode::Op::none_of && std::ranges::any_of(node->children, asks_for_xid);
    if (node->field != FilterField::words) return node->field == FilterField::xid;
    const FilterValue& word = node->values.front();
    return word.search && word.search->may_be_xid() && (word.text.size() >= digits_min || word.text.find("..") != std::string::npos);
}

bool requires_past_rejection(const FilterNodePtr& node) {
    if (node->op != FilterNode::Op::term)
        return node->op == FilterNode::Op::all_of && std::ranges::any_of(node->children, requires_past_rejection);
    const std::size_t first = payment_statuses + filter_choices(FilterField::state).size();
    return node->field == FilterField::status && node->values.size() == 1 &&
           names_choice(*node, first + static_cast<std::size_t>(RequestState::was_rejected));
}

}  // namespace

Filter with_reference(const std::string& text) { return lookup_filter(FilterField::ref, {text}, true); }

Filter following(const std::set<std::string>& keys) { return lookup_filter(FilterField::follows, keys, true); }

Filter with_account(const std::string& part) {
    return account_key(part).empty() ? Filter() : lookup_filter(FilterField::account, {part}, false);
}

bool names_attempt(const Filter& filter) { return filter.root() && asks_for_xid(filter.root()); }

bool names_past_rejections(const Filter& filter) { return filter.root() && requires_past_rejection(filter.root()); }

}  // namespace indoubt::view
