// SPDX-License-Identifier: GPL-3.0-or-later
// Parses the value of a field, and reports invalid values.
#include <algorithm>
#include <array>
#include <span>

#include "base/strings.h"
#include "base/text.h"
#include "view/filter/filter_node.h"
#include "view/fold/causes/causes.h"
#include "view/fold/xa.h"

namespace indoubt::view {

std::string_view word(Compare compare) {
    constexpr std::array signs{":", "<", "<=", ">", ">="};
    return signs.at(static_cast<std::size_t>(compare));
}

namespace {

std::string choices_text(std::span<const FilterChoice> choices) {
    const std::string text = base::join(choices.first(std::min<std::size_t>(choices.size(), 8)), ", ", &FilterChoice::text);
    return choices.size() > 8 ? text + ", ..." : text;
}

// As it was written, if that is one word; else with the units that every version reads.
std::string span_text(std::string_view written, std::int64_t ns) {
    if (std::ranges::all_of(written, [](char c) { return is_digit(c) || c == '.' || (c >= 'a' && c <= 'z'); })) return std::string(written);
    constexpr std::int64_t second = 1'000'000'000, milli = 1'000'000;
    if (ns % second == 0) return std::to_string(ns / second) + "s";
    return ns % milli == 0 ? std::to_string(ns / milli) + "ms" : std::to_string(ns) + "ns";
}

// One value as its field's type reads it. Each reader fills `value`, or says in `error` what is wrong.
struct ValueReader {
    const FilterFieldInfo& field;
    const Compare compare;
    FilterValue& value;
    Text& error;
    const std::string name{field.name};
    std::string_view text{value.text};
    const std::pair<std::string_view, std::optional<std::string_view>> ends = filter_range(text);

    bool wrong(Text why) {
        error = std::move(why);
        return false;
    }
    bool half_a_range(const char* whole) { return wrong(msg("%1 needs both ends of a range, as in %2", name, name + ":" + whole)); }
    bool refuse_range() { return wrong(msg("%1 takes a range after ':' only, as in %2", name, name + ":" + value.text)); }

    bool read() {
        switch (field.type) {
            case FilterType::text:
                return read_words();
            case FilterType::choice:
                return read_choice();
            case FilterType::node:
                return read_node();
            case FilterType::duration:
                return field.field == FilterField::since ? read_since() : read_span();
            case FilterType::number:
                return read_count();
            case FilterType::amount:
                return read_money();
            case FilterType::currency:
                return read_currency();
            case FilterType::time:
                return read_instant();
        }
        return false;
    }

    bool read_words() {
        if (compare != Compare::has) return wrong(msg("%1 is a text field; use %2", name, name + ":"));
        if (field.field == FilterField::claimed && !meant_person()) return false;
        if (field.field == FilterField::cause && !meant_cause()) return false;
        bool open_start = false, open_end = false;
        if (text.size() > 1 && text.front() == '*') open_start = true, text.remove_prefix(1);
        if (text.size() > 1 && text.back() == '*') open_end = true, text.remove_suffix(1);
        value.from_start = open_end && !open_start;
        value.to_end = open_start && !open_end;
        const bool whole_bic = field.name == "bic" && !open_start && base::looks_like_bic(text);
        value.needle = whole_bic ? Needle(base::bank_code(text)) : Needle(text);
        value.account = account_key(value.needle.text());
        if (field.field != FilterField::account) return true;
        value.name = base::read_account(text);
        if (std::string key = account_key(value.name.number); !key.empty()) value.name.number = std::move(key);
        return true;
    }

    // Detects synonyms of "me" and "none", which would otherwise be read as a name and match nothing.
    bool meant_person() {
        const std::string word = lower(text);
        if (word == "mine" || word == "myself") return wrong(msg("use claimed:me for payments that you have claimed"));
        if (word == "nobody" || word == "unclaimed") return wrong(msg("use claimed:none for unclaimed payments"));
        return true;
    }

    // An impossible cause id, such as "no-answer.Aamount>5", would match nothing and wrongly suggest that there is no problem.
    bool meant_cause() {
        const auto wrong_name = [this] {
            return wrong(msg("unknown cause \"%1\"; use the name shown in Watch and alerts, such as node-down.T", value.text));
        };
        if (auto ended = ended_cause(text)) {
            value.ended = std::make_shared<const EndedCause>(std::move(*ended));
            return true;
        }
        const auto pieces = split_at(text.substr(0, text.size() - text.ends_with('.')), '.');
        const auto kind = cause_kind(pieces.front());
        if (!kind) return wrong_name();
        if (kind == Cause::Kind::rule)
            return wrong(msg("an alert rule is not a cause; use the rule's own filter, which \"alert-rule list\" shows"));
        for (const std::string_view& piece : std::span(pieces).subspan(1)) {
            const bool since = &piece == &pieces.back() && std::ranges::all_of(piece, is_digit);
            if (!since && !NodeId::parse(piece)) return wrong_name();
        }
        return true;
    }

    bool read_choice() {
        const auto choices = field_choices(field);
        const std::string written(text);
        std::string wanted = lower(text);
        std::replace(wanted.begin(), wanted.end(), '_', '-');
        std::replace(wanted.begin(), wanted.end(), ' ', '-');
        if (field.field == FilterField::is && wanted == "damage") wanted = "damaged";
        if (field.abbreviated) std::erase(wanted, '*');
        for (std::size_t i = 0; i < choices.size(); ++i)
            if (field.abbreviated ? choices[i].text.starts_with(wanted) : choices[i].text == wanted) value.bits |= std::uint64_t{1} << i;
        value.text = wanted;
        if (compare != Compare::has) return wrong(msg("%1 supports only ':'", name));
        const bool of_attempts = field.field == FilterField::state && field.own_choices.empty();
        if (value.bits == 0 && (of_attempts || field.field == FilterField::status))  // a fact of a payment in any state, such as heuristic
            for (const auto& fact : filter_choices(FilterField::is))
                if (fact.text == wanted) return wrong(msg("\"%1\" is not a state; use %2", written, "is:" + wanted));
        if (value.bits == 0)
            return wrong(msg("\"%1\" is not a valid value for %2; expected one of %3", written, name, choices_text(choices)));
        return true;
    }

    bool read_node() {
        if (compare != Compare::has) return wrong(msg("%1 supports only ':'", name));
        const auto node = parse_node_or_server(text);
        if (!node) return wrong(node.error().message);
        value.node = *node;
        return true;
    }

    bool read_currency() {
        if (compare != Compare::has) return wrong(msg("%1 supports only ':'", name));
        value.currency = read_filter_currency(text, &error);
        if (value.currency.empty()) return error.empty() ? wrong(msg("unknown currency \"%1\"", value.text)) : false;
        value.text = value.currency.code();
        return true;
    }

    bool read_span() {
        if (ends.second) {
            if (compare != Compare::has) return refuse_range();
            if (ends.second->empty()) return half_a_range("1s..30s");
            const auto high = read_filter_duration(*ends.second);
            std::string first(ends.first);
            if (!first.empty() && is_digit(first.back()))
                first += ends.second->substr(ends.second->find_last_of("0123456789 ") + 1);  // 1..30s
            const auto low = read_filter_duration(first);
            if (!low || !high || *low > *high) return wrong(msg("invalid range; write the shorter duration first, as in 1s..30s"));
            value.low = low;
            value.high = high;
            value.text = span_text(first, *low) + ".." + span_text(*ends.second, *high);
            return true;
        }
        const auto span = read_filter_duration(text);
        if (!span) return wrong(msg("a duration is a number with a unit (ms, s, m, h, d), such as 30s"));
        if (compare == Compare::has && field.field != FilterField::since)
            return wrong(msg("%1 needs < or > or a range, as in %2", name, name + ">30s"));
        if (compare == Compare::has || compare == Compare::most) value.high = span;
        if (compare == Compare::less) value.high = *span - 1;
        if (compare == Compare::more) value.low = *span + 1;
        if (compare == Compare::least) value.low = span;
        value.text = span_text(text, *span);
        return true;
    }

    // A duration before now, or a clock time at which the range begins.
    bool read_since() {
        const auto time = compare == Compare::has ? read_time(text) : std::nullopt;
        if (time) {
            take(*time, *time, false);
            value.high.reset();
            return value.clock = true;
        }
        const bool clocks = text.find(':') != text.npos;
        if (clocks && text.find("..") != text.npos) return wrong(msg("since: does not take a range; use %1", "at:" + value.text));
        if (clocks || !read_filter_duration(text))
            return wrong(msg("since: takes a duration (30s, 15m) or a time (09:15, 09:15:30, 2026-11-20T09:15)"));
        return read_span();
    }

    // A time zone given for only one end of a range applies to both.
    void take(WrittenTime begin, WrittenTime end, bool range) {
        const auto zone = begin.offset_s ? begin.offset_s : end.offset_s;
        if (zone) {
            begin = begin.at_offset(*zone);
            end = end.at_offset(end.offset_s.value_or(*zone));
        }
        value.utc = zone.has_value();
        value.of_day = begin.of_day;
        value.of_year = begin.of_year;
        value.low = begin.covers.from;
        value.high = range ? std::min(end.covers.to, end.covers.from + 999'999'999)
                           : end.covers.to;  // up to the named second, not through its minute
    }

    bool read_count() {
        const auto whole = [](std::string_view one) -> std::optional<std::int64_t> {
            const auto number = read_filter_number(one);
            return number && number->scale == 0 ? std::optional(number->digits) : std::nullopt;
        };
        if (ends.second && compare != Compare::has) return refuse_range();
        if (ends.second && ends.second->empty()) return half_a_range("1..10");
        const auto low = whole(ends.first), high = ends.second ? whole(*ends.second) : low;
        if (!low || !high || *low > *high) return wrong(msg("%1 must be a whole number", name));
        value.text = std::to_string(*low) + (ends.second ? ".." + std::to_string(*high) : "");
        if (compare == Compare::has || compare == Compare::most) value.high = high;
        if (compare == Compare::has || compare == Compare::least) value.low = low;
        if (compare == Compare::less) value.high = *low - 1;
        if (compare == Compare::more) value.low = *low + 1;
        return true;
    }

    bool read_money() {
        WrittenAmount low, high;
        const bool range = ends.second && !text.starts_with('-');
        if (range && compare != Compare::has) return refuse_range();
        if (range && ends.second->empty()) return half_a_range("100..200");
        if (!read_written_amount(range ? ends.first : text, low, error) || (range && !read_written_amount(*ends.second, high, error)))
            return false;
        if (!low.currency.empty() && !high.currency.empty() && low.currency != high.currency)
            return wrong(msg("both ends of a range must have the same currency"));
        value.currency = low.currency.empty() ? high.currency : low.currency;
        // Few currencies have three decimals, and a user who means one of them can name it.
        for (const WrittenAmount* one : {&low, &high})
            if (may_be_thousands(one->decimal) && (value.currency.empty() || value.currency.minor_digits() < 3)) {
                const std::string digits = std::to_string(one->decimal.digits);
                return wrong(msg("%1 is ambiguous: write %2 or %3", decimal_text(one->decimal), digits,
                                 digits.substr(0, digits.size() - 3) + "." + digits.substr(digits.size() - 3, 2)));
            }
        if (range && decimal_value(low.decimal) > decimal_value(high.decimal))
            return wrong(msg("invalid range; write the smaller amount first, as in 100..200"));
        value.text = decimal_text(low.decimal) + (range ? ".." + decimal_text(high.decimal) : "") + value.currency.code();
        if (range || (compare != Compare::less && compare != Compare::most)) value.low_decimal = low.decimal;
        if (range)
            value.high_decimal = high.decimal;
        else if (compare != Compare::more && compare != Compare::least)
            value.high_decimal = low.decimal;
        return true;
    }

    static long double decimal_value(const FilterDecimal& decimal) {
        long double amount = static_cast<long double>(decimal.digits);
        for (int i = 0; i < decimal.scale; ++i) amount /= 10;
        return amount;
    }

    // 09:00-10:00 is ambiguous: usually a time range, but also 09:00 at Honolulu's UTC offset.
    bool range_or_zone() const {
        const auto dash = text.find('-', 1);
        if (dash == text.npos || text.find(':') > dash || is_blank(text[dash - 1])) return false;
        const auto first = read_time(text.substr(0, dash)), second = read_time(text.substr(dash + 1));
        return first && second && first->of_day && second->of_day && second->covers.from > first->covers.from;
    }

    bool read_instant() {
        std::string_view first = text, second;
        for (const std::string_view sign : {"..", "\u2013", "\u2014", "~", " - ", " to "})
            if (const auto at = text.find(sign); at != text.npos && second.empty()) {
                first = without_blanks(text.substr(0, at));
                second = without_blanks(text.substr(at + sign.size()));
                if (second.empty()) second = "?";
            }
        if (second.empty() && range_or_zone()) {
            const std::string from(text.substr(0, text.find('-'))), to(text.substr(text.find('-') + 1));
            if (read_time(text))
                return wrong(msg("%1 could be a time range or a time with a UTC offset: write %2 or %3", value.text, from + ".." + to,
                                 "\"" + from + " -" + to + "\""));
            first = text.substr(0, from.size());
            second = text.substr(from.size() + 1);
        }
        const bool range = !second.empty();
        if (range && compare != Compare::has) return refuse_range();
        const auto begin = read_time(first), end = range ? read_time(second) : begin;
        if (!begin || !end || begin->of_day != end->of_day || begin->of_year != end->of_year)
            return wrong(msg("invalid time; write 09:00, 09:00:30, 2026-11-20T09:00 or a range such as 09:00..09:15"));
        take(*begin, *end, range);
        if (range) value.text = std::string(first) + ".." + std::string(second);
        const std::int64_t from = *value.low, last = *value.high;
        if (compare == Compare::less || compare == Compare::most) value.low.reset();
        if (compare == Compare::more || compare == Compare::least) value.high.reset();
        if (compare == Compare::less) value.high = from - 1;
        if (compare == Compare::more) value.low = last + 1;
        return true;
    }
};

}  // namespace

bool read_written_amount(std::string_view text, WrittenAmount& amount, Text& error) {
    const auto none = [&] {
        error = msg("invalid amount; write a number with an optional currency, such as 120.00EUR");
        return false;
    };
    text = without_blanks(text);
    if (text.starts_with("-")) {
        error = msg("an amount cannot be negative");
        return false;
    }
    if (text.starts_with("+")) text = without_blanks(text.substr(1));
    const auto* first = std::ranges::find_if(text, is_digit);
    if (first == text.end()) return none();
    const std::string_view ahead = without_blanks(text.substr(0, static_cast<std::size_t>(first - text.begin())));
    text.remove_prefix(static_cast<std::size_t>(first - text.begin()));
    const auto* unit =
        std::ranges::find_if(text, [](char c) { return !is_digit(c) && std::string_view(",.' ").find(c) == std::string_view::npos; });
    std::size_t size = static_cast<std::size_t>(unit - text.begin());
    while (!is_digit(text[size - 1])) --size;
    const auto number = read_filter_number(text.substr(0, size));
    if (!number) return none();
    amount.decimal = *number;
    const std::string_view behind = without_blanks(text.substr(size));
    if (!ahead.empty() && !behind.empty()) return none();
    const std::string_view named = ahead.empty() ? behind : ahead;
    if (named.empty()) return true;
    amount.currency = read_filter_currency(named, &error);
    if (!amount.currency.empty()) return true;
    if (error.empty()) error = msg("unknown currency \"%1\"", named);
    return false;
}

void make_exact(const FilterFieldInfo& field, FilterValue& value) {
    if (value.text.starts_with('*') || value.text.ends_with('*')) return;
    value.from_start = value.quoted = true;
    value.to_end = field.name != "bic" || !base::looks_like_bic(value.text);  // The needle of a BIC lacks the branch code.
}

bool read_filter_value(const FilterFieldInfo& field, Compare compare, const FilterPiece& piece, FilterValue& value, Text& error) {
    value.text = piece.text;
    value.quoted = piece.quoted;
    return ValueReader{field, compare, value, error}.read();
}

}  // namespace indoubt::view
