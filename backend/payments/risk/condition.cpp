// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/risk/condition.h"

#include <algorithm>
#include <utility>

#include "base/account_number.h"
#include "base/strings.h"
#include "base/time_zone.h"
#include "view/filter/filter_node.h"

namespace indoubt::risk {
namespace {

using view::FilterField;
using view::FilterFieldInfo;
using view::FilterNode;
using view::FilterType;
using view::FilterValue;

constexpr FilterFieldInfo risk_field(std::string_view name, FilterType type) { return {FilterField::waiting, name, type, {}, {}}; }

// The first ones are in the order of Feature. The type `amount` also reads a decimal number.
constexpr std::array risk_fields{
    risk_field("payer.attempts-1h", FilterType::number),
    risk_field("payer.attempts-24h", FilterType::number),
    risk_field("payer.payments-90d", FilterType::number),
    risk_field("payer.times-median", FilterType::amount),
    risk_field("payer.idle", FilterType::duration),
    risk_field("payer.pass-through", FilterType::amount),
    risk_field("payer.latest-frauds", FilterType::number),
    risk_field("payee.paid-before", FilterType::number),
    risk_field("payee.payers-7d", FilterType::number),
    risk_field("payee.latest-frauds", FilterType::number),
    risk_field("payer.sum-1h", FilterType::amount),
    risk_field("payer.sum-24h", FilterType::amount),
    risk_field("payer.sum-7d", FilterType::amount),
    risk_field("payer.sum-30d", FilterType::amount),
    risk_field("payee.sum-1h", FilterType::amount),
    risk_field("payee.sum-24h", FilterType::amount),
    risk_field("payee.sum-7d", FilterType::amount),
    risk_field("payee.sum-30d", FilterType::amount),
    risk_field("amount", FilterType::amount),
    risk_field("currency", FilterType::currency),
    risk_field("type", FilterType::text),
    risk_field("hour", FilterType::number),
    risk_field("payer", FilterType::text),
    risk_field("payee", FilterType::text),
    risk_field("account", FilterType::text),
};

// With these limits, the products in compare_with() fit into 128 bits.
constexpr std::int64_t ratio_digits_max = 1'000'000'000;
constexpr int ratio_scale_max = 6;

Truth truth(bool holds) { return holds ? Truth::yes : Truth::no; }

int compare_with(const Measure& measure, const view::FilterDecimal& bound) {
    base::WideSum left = measure.value;
    for (int i = 0; i < bound.scale; ++i) left *= 10;
    const base::WideSum right = measure.divisor * bound.digits;
    return left < right ? -1 : left > right ? 1 : 0;
}

// A sum over an incomplete history is a lower bound. It decides the term only if every larger sum would give the same result.
Condition sum_term(const FilterNode& term, Feature feature) {
    FilterNode upper_bounds = term, unbounded = term;
    for (FilterValue& value : upper_bounds.values) value.low_decimal.reset();
    std::erase_if(unbounded.values, [](const FilterValue& value) { return value.high_decimal.has_value(); });
    return [term, upper_bounds, unbounded, feature](Subject& subject) {
        const Measure& sum = subject.measure(feature);
        const base::Currency currency = subject.payment().amount.currency;
        if (sum.kind == Measure::Kind::undefined) return Truth::no;
        const std::int64_t minor = base::saturated(sum.value);
        if (sum.kind == Measure::Kind::exact) return truth(view::filter_amount_matches(term, minor, currency));
        if (view::filter_amount_matches(unbounded, minor, currency)) return Truth::yes;
        return view::filter_amount_matches(upper_bounds, minor, currency) ? Truth::unknown : Truth::no;
    };
}

bool is_among(const Names& names, const Account& account) {
    const auto listed = [&](std::uint64_t name) { return names.contains(name); };
    return listed(account.number) || listed(account.number_at_bank) || std::ranges::any_of(account.other_names, listed);
}

base::Result<Condition> feature_term(const FilterNode& term, Feature feature) {
    if (is_sum(feature)) return sum_term(term, feature);
    for (const FilterValue& value : term.values)
        for (const auto& bound : {value.low_decimal, value.high_decimal})
            if (bound && (!value.currency.empty() || bound->digits >= ratio_digits_max || bound->scale > ratio_scale_max))
                return base::invalid_argument(
                    msg("%1 takes a number without a currency, of at most 9 digits and 6 decimals", term.info->name));
    return Condition([term, feature](Subject& subject) { return in_range(term, subject.measure(feature)); });
}

base::Result<Condition> name_term(const FilterNode& term) {
    const std::string_view field = term.info->name;
    Names names;
    for (const FilterValue& value : term.values) {
        if (value.text.find('*') != std::string::npos) return base::invalid_argument(msg("%1 takes whole names, without *", field));
        if (field == "type")
            names.insert(name_hash(value.text));
        else if (auto added = add_account(names, value.text); !added)
            return added.error();
    }
    if (field == "account") return uses_account(std::move(names));
    if (field == "type") return Condition([names](Subject& subject) { return truth(names.contains(subject.payment().type)); });
    const auto side = field == "payer" ? &Observation::payer : &Observation::payee;
    return Condition([names, side](Subject& subject) { return truth(is_among(names, subject.payment().*side)); });
}

base::Result<Condition> hour_term(const FilterNode& term) {
    if (std::ranges::any_of(term.values, [](const FilterValue& value) { return value.low.value_or(0) > 23; }))
        return base::invalid_argument(msg("hour takes a number from 0 to 23"));
    return Condition([term](Subject& subject) {
        const std::int64_t local_ns = view::shown_ns(subject.payment().at_ns, base::business_offset) + day_ns;
        return in_range(term, {Measure::Kind::exact, local_ns % day_ns / hour_ns});
    });
}

base::Result<Condition> compile_term(const FilterNode& term) {
    const auto* field = term.info ? std::ranges::find(risk_fields, term.info->name, &FilterFieldInfo::name) : risk_fields.end();
    if (field == risk_fields.end()) {
        const std::string fields = base::join(risk_fields, ", ", &FilterFieldInfo::name);
        return base::invalid_argument(msg("a risk rule cannot use \"%1\"; compare one of these fields: %2",
                                          term.info ? std::string(term.info->name) : term.values.front().text, fields));
    }
    if (const auto index = static_cast<std::size_t>(field - risk_fields.begin()); index < feature_count)
        return feature_term(term, static_cast<Feature>(index));
    if (field->type == FilterType::text) return name_term(term);
    if (field->type == FilterType::number) return hour_term(term);
    return Condition([term](Subject& subject) {  // A currency is an amount without bounds.
        return truth(view::filter_amount_matches(term, subject.payment().amount.minor, subject.payment().amount.currency));
    });
}

base::Result<Condition> compile(const FilterNode& node) {
    using Op = FilterNode::Op;
    if (node.op == Op::term) return compile_term(node);
    std::vector<Condition> parts;
    for (const view::FilterNodePtr& child : node.children) {
        auto part = compile(*child);
        if (!part) return part;
        parts.push_back(std::move(part).value());
    }
    return Condition([op = node.op, parts = std::move(parts)](Subject& subject) {
        const Truth decisive = truth(op == Op::any_of);
        Truth all = truth(op != Op::any_of);
        for (auto part = parts.begin(); part != parts.end() && all != decisive; ++part)
            all = op == Op::any_of ? std::max(all, (*part)(subject)) : std::min(all, (*part)(subject));
        return op == Op::none_of && all != Truth::unknown ? truth(all == Truth::no) : all;
    });
}

}  // namespace

Truth in_range(const FilterNode& term, const Measure& measure) {
    if (measure.kind == Measure::Kind::undefined) return Truth::no;
    if (measure.kind == Measure::Kind::unknown) return Truth::unknown;
    Truth any = Truth::no;
    for (const FilterValue& value : term.values) {
        const bool below = value.low_decimal ? compare_with(measure, *value.low_decimal) < (term.compare == view::Compare::more ? 1 : 0)
                                             : value.low && measure.value < *value.low;
        const bool above = value.high_decimal ? compare_with(measure, *value.high_decimal) > (term.compare == view::Compare::less ? -1 : 0)
                                              : value.high && measure.value > *value.high;
        const bool could_change = measure.kind == Measure::Kind::at_least && !above && (below || value.high || value.high_decimal);
        any = std::max(any, could_change ? Truth::unknown : truth(!below && !above));
    }
    return any;
}

const Measure& Subject::measure(Feature feature) {
    auto& known = m_measures.at(static_cast<std::size_t>(feature));
    if (!known) known = m_history.measure(feature, m_payment);
    m_hidden = m_hidden || known->hidden;
    return *known;
}

base::Result<view::Filter> parse_risk_filter(std::string_view text) { return view::parse_filter(text, risk_fields); }

base::Result<Condition> parse_condition(std::string_view text) {
    const auto filter = parse_risk_filter(text);
    if (!filter) return filter.error();
    return filter->empty() ? compile({}) : compile(*filter->root());
}

base::Result<> add_account(Names& accounts, std::string_view written) {
    const base::AccountName name = base::read_account(written);
    const std::string number = base::account_number(name.number);
    const auto is_term = [&](const FilterFieldInfo& field) { return number.starts_with(std::string(field.name) + ':'); };
    if (number.empty() || std::ranges::any_of(risk_fields, is_term) || number.find_first_of(" ;*\"") != std::string::npos)
        return base::invalid_argument(msg("\"%1\" is not the number of one customer account; separate numbers with commas", written));
    if (const Text fault = name.bank.empty() ? base::number_fault(number) : Text(); !fault.empty())
        return base::invalid_argument(msg("%1: %2", number, fault));
    for (const base::AccountName& reading : base::readings_of(written))
        accounts.insert(name_hash(events::account_name(reading.number, reading.bank)));
    return base::Ok{};
}

Condition uses_account(Names accounts) {
    return [names = std::move(accounts)](Subject& subject) {
        const auto listed = [&](const Account& account) { return is_among(names, account); };
        const Observation& payment = subject.payment();
        return truth(listed(payment.payer) || listed(payment.payee) || std::ranges::any_of(payment.others, listed));
    };
}

}  // namespace indoubt::risk
