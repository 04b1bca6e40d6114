// SPDX-License-Identifier: GPL-3.0-or-later
// A filter's result can change only at the values that it names. So each field is tried at and beside those values, while all other
// fields stay unknown. If the result is always "no", the filter cannot match.
#include "payments/risk/outline.h"

#include <algorithm>
#include <map>

#include "payments/risk/condition.h"
#include "view/filter/filter_node.h"

namespace indoubt::risk {
namespace {

using view::FilterNode;
using view::FilterValue;
using ValuesByField = std::map<std::string_view, std::vector<const FilterValue*>>;

constexpr std::size_t probed_values_max = 200;  // The effort is quadratic.
constexpr int probe_scale = 7;                  // one more decimal than a ratio can have
constexpr std::int64_t probe_unit = 10'000'000;

void collect_values(const FilterNode& node, ValuesByField& values) {
    for (const view::FilterNodePtr& child : node.children) collect_values(*child, values);
    for (const FilterValue& value : node.values) {
        values[node.info->name].push_back(&value);
        if (!value.currency.empty()) values["currency"].push_back(&value);
    }
}

template <class Term>
Truth tree_truth(const FilterNode& node, const Term& term) {
    using Op = FilterNode::Op;
    if (node.op == Op::term) return term(node);
    Truth all = node.op == Op::any_of ? Truth::no : Truth::yes;
    for (const view::FilterNodePtr& child : node.children)
        all = node.op == Op::any_of ? std::max(all, tree_truth(*child, term)) : std::min(all, tree_truth(*child, term));
    if (node.op != Op::none_of || all == Truth::unknown) return all;
    return all == Truth::no ? Truth::yes : Truth::no;
}

// Counts end where the history of an account ends.
std::int64_t highest_value(std::string_view field) {
    if (field == "hour") return 23;
    if (field == "payer.idle") return after_all_ns;
    return static_cast<std::int64_t>(field.ends_with("frauds") ? account_labels_max : account_payments_max);
}

bool some_number_fits(const FilterNode& root, std::string_view field, const std::vector<const FilterValue*>& values) {
    std::vector<Measure> probes{{Measure::Kind::exact, 0}};
    if (field.find('.') != std::string_view::npos) probes.push_back({Measure::Kind::undefined});
    for (const FilterValue* value : values)
        for (const int step : {-1, 0, 1}) {
            for (const auto& bound : {value->low, value->high})
                if (bound)
                    probes.push_back({Measure::Kind::exact, std::min<base::WideSum>(base::WideSum{*bound} + step, highest_value(field))});
            for (const auto& bound : {value->low_decimal, value->high_decimal}) {
                if (!bound) continue;
                if (bound->scale >= probe_scale) return true;
                base::WideSum scaled = bound->digits;
                for (int scale = bound->scale; scale < probe_scale; ++scale) scaled *= 10;
                probes.push_back({Measure::Kind::exact, scaled + step, probe_unit});
            }
        }
    return std::ranges::any_of(probes, [&](const Measure& probe) {
        const auto term_truth = [&](const FilterNode& term) {
            if (term.info->name != field) return Truth::unknown;
            const bool any_currency = std::ranges::all_of(term.values, [](const FilterValue& value) { return value.currency.empty(); });
            return std::min(in_range(term, probe), any_currency ? Truth::yes : Truth::unknown);
        };
        return probe.value >= 0 && tree_truth(root, term_truth) != Truth::no;
    });
}

// For the type and the currency.
bool some_name_fits(const FilterNode& root, std::string_view field, std::vector<const FilterValue*> values) {
    const FilterValue unnamed;
    values.push_back(&unnamed);
    return std::ranges::any_of(values, [&](const FilterValue* probe) {
        const auto term_truth = [&](const FilterNode& term) {
            const bool is_field = term.info->name == field;
            const auto fits = [&](const FilterValue& value) {
                if (field == "type") return !is_field || name_hash(value.text) == name_hash(probe->text);
                return value.currency.empty() || value.currency == probe->currency;
            };
            if (std::ranges::none_of(term.values, fits)) return Truth::no;
            return is_field ? Truth::yes : Truth::unknown;
        };
        return tree_truth(root, term_truth) != Truth::no;
    });
}

}  // namespace

Outline outline_of(std::string_view filter) {
    Outline outline;
    const auto parsed = parse_risk_filter(filter);
    if (!parsed || parsed->empty()) return outline;
    const FilterNode& root = *parsed->root();
    ValuesByField fields;
    collect_values(root, fields);
    for (const auto& [field, values] : fields) {
        const bool is_party = field == "payer" || field == "payee", is_account = is_party || field == "account";
        for (const FilterValue* value : values) {
            if (is_account) outline.accounts.push_back(value->text);
            if (is_party) outline.parties.push_back(value->text);
            if (field == "type") outline.types.push_back(value->text);
        }
        outline.has_sum = outline.has_sum || field.find(".sum-") != std::string_view::npos;
        if (is_account || values.size() > probed_values_max) continue;
        const bool is_name = field == "type" || field == "currency";
        if (!(is_name ? some_name_fits(root, field, values) : some_number_fits(root, field, values))) outline.impossible_field = field;
    }
    return outline;
}

}  // namespace indoubt::risk
