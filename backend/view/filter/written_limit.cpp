// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/written_limit.h"

#include <algorithm>
#include <functional>
#include <iterator>

#include "base/text.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {

namespace {

// How long the result of a term stays valid for a payment or for one of its events.
enum class Holds { always, until_it_gets_on, briefly };

constexpr FilterIs brief[] = {FilterIs::stuck,   FilterIs::overdue, FilterIs::undelivered, FilterIs::unheard,     FilterIs::drill,
                              FilterIs::watched, FilterIs::mine,    FilterIs::look_again,  FilterIs::reminder_due};

bool means_who_asks(const FilterValue& value) { return lower(value.text) == "me"; }

Holds holds(const FilterNode& term) {
    switch (term.field) {
        case FilterField::age:
        case FilterField::due:
        case FilterField::since:
        case FilterField::waiting:
        case FilterField::cause:
        case FilterField::at:
        case FilterField::ended:
            return Holds::briefly;
        case FilterField::claimed:
            return std::ranges::any_of(term.values, means_who_asks) ? Holds::briefly : Holds::until_it_gets_on;
        case FilterField::is:
            return std::ranges::any_of(brief, [&](FilterIs fact) { return names_choice(term, fact); }) ? Holds::briefly
                                                                                                       : Holds::until_it_gets_on;
        case FilterField::state:
        case FilterField::status:
        case FilterField::result:
        case FilterField::took:
        case FilterField::vote:
        case FilterField::branch_vote:
        case FilterField::held:
        case FilterField::reason:
        case FilterField::refusal:
        case FilterField::label:
        case FilterField::by:
        case FilterField::batch:
        case FilterField::words:
            return Holds::until_it_gets_on;
        case FilterField::node:
        case FilterField::payer_node:
        case FilterField::payee_node:
        case FilterField::rule:
        case FilterField::verdict:
        case FilterField::score:
        case FilterField::kind:
        case FilterField::message:
        case FilterField::record:
        case FilterField::amount:
        case FilterField::currency:
        case FilterField::ref:
        case FilterField::e2e:
        case FilterField::uetr:
        case FilterField::file:
        case FilterField::account:
        case FilterField::party:
        case FilterField::near:
        case FilterField::bic:
        case FilterField::xid:
        case FilterField::protocol:
        case FilterField::manager:
        case FilterField::type:
        case FilterField::follows:
        case FilterField::meta:
            return Holds::always;
    }
    return Holds::always;
}

// The term's name as users write it.
std::string name_of(const FilterNode& term) {
    for (const FilterFieldInfo& field : filter_fields()) {
        if (field.field != term.field) continue;
        if (term.field == FilterField::claimed) return "claimed:me";
        if (term.field != FilterField::is) return std::string(field.name);
        for (const FilterIs fact : brief)
            if (names_choice(term, fact)) return "is:" + std::string(filter_choices(FilterField::is)[static_cast<std::size_t>(fact)].text);
    }
    return {};
}

const FilterNode* find_term(const FilterNode* node, const std::function<bool(Holds)>& wanted) {
    if (!node) return nullptr;
    if (node->op == FilterNode::Op::term) return wanted(holds(*node)) ? node : nullptr;
    for (const FilterNodePtr& child : node->children)
        if (const FilterNode* found = find_term(child.get(), wanted)) return found;
    return nullptr;
}

}  // namespace

std::optional<std::int64_t> written_duration_ns(std::string_view text) { return read_filter_duration(text); }

base::Result<base::Amount> written_money(std::string_view text) {
    WrittenAmount written;
    Text error;
    if (!read_written_amount(text, written, error)) return base::invalid_argument(error);
    if (written.currency.empty())
        return base::invalid_argument(msg("an amount needs a currency, as in %1 EUR", decimal_text(written.decimal)));
    return base::parse_amount(decimal_text(written.decimal), written.currency);
}

std::string passing_term(const Filter& filter) {
    const FilterNode* term = find_term(filter.root().get(), [](Holds how_long) { return how_long == Holds::briefly; });
    return term ? name_of(*term) : std::string();
}

static std::string first_unlogged_term(const FilterNode& node, bool open_payments) {
    const auto is = [&](FilterIs fact) { return node.field == FilterField::is && names_choice(node, fact); };
    if (open_payments && is(FilterIs::blocked)) return "is:blocked";
    if (open_payments && is(FilterIs::waiting)) return "is:waiting";
    // A payment that is blocked is in doubt in the logs, so a term that names both states has the same answer there.
    const auto names = [&](PaymentState state) {
        if (node.field == FilterField::status) return names_choice(node, payment_statuses + static_cast<std::size_t>(state));
        return node.field == FilterField::state && names_choice(node, state);
    };
    if (open_payments && names(PaymentState::blocked) && !names(PaymentState::in_doubt)) return "state:blocked";
    for (const FilterNodePtr& child : node.children)
        if (std::string term = first_unlogged_term(*child, open_payments); !term.empty()) return term;
    return {};
}

std::string unlogged_term(const Filter& filter, bool open_payments) {
    return filter.empty() ? std::string() : first_unlogged_term(*filter.root(), open_payments);
}

bool answers_change(const Filter& filter) {
    return find_term(filter.root().get(), [](Holds how_long) { return how_long != Holds::always; }) != nullptr;
}

}  // namespace indoubt::view
