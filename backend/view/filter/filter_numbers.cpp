// SPDX-License-Identifier: GPL-3.0-or-later
// Parses numbers, amounts and durations as users write them, and decides whether a value continues after a space.
#include <algorithm>
#include <iterator>

#include "base/strings.h"
#include "base/text.h"
#include "view/filter/filter_node.h"

namespace indoubt::view {

namespace {

struct DigitGroups {
    std::vector<std::string_view> digits;
    std::string kinds;  // the separators between the groups
};

std::optional<DigitGroups> groups_of(std::string_view text) {
    DigitGroups groups;
    while (true) {
        const std::size_t count = digits_at_start(text);
        if (count == 0) return std::nullopt;
        groups.digits.push_back(text.substr(0, count));
        text.remove_prefix(count);
        if (text.empty()) return groups;
        if (std::string_view(",.' ").find(text.front()) == std::string_view::npos) return std::nullopt;
        groups.kinds += text.front();
        text.remove_prefix(1);
    }
}

// 1,250.00 and 1.250,00: the last separator is the decimal mark if it differs from the others or cannot separate thousands.
bool ends_in_decimals(const DigitGroups& groups) {
    const char last = groups.kinds.back();
    if (last != '.' && last != ',') return false;
    if (groups.kinds.size() > 1) return groups.kinds.find(last) == groups.kinds.size() - 1;
    return last == '.' || groups.digits.back().size() != 3 || groups.digits.front() == "0";
}

bool is_one_of(std::string_view spellings, std::string_view word) {
    const auto all = words_in(spellings);
    return std::find(all.begin(), all.end(), word) != all.end();
}

std::int64_t unit_ns(std::string_view name) {
    static constexpr std::pair<std::string_view, std::int64_t> units[] = {
        {"ns", 1},
        {"us \u00b5s \u03bcs", 1'000},
        {"ms \u6beb\u79d2", 1'000'000},
        {"s sec secs second seconds \u79d2", 1'000'000'000},
        {"m min mins minute minutes \u5206 \u5206\u949f", 60'000'000'000},
        {"h hr hrs hour hours \u5c0f\u65f6", 3'600'000'000'000},
        {"d day days \u5929", 86'400'000'000'000},
        {"w week weeks", 604'800'000'000'000},
    };
    for (const auto& [spellings, ns] : units)
        if (is_one_of(spellings, lower(name))) return ns;
    return 0;
}

constexpr std::pair<std::string_view, std::string_view> currency_words[] = {
    {"\u20ac euro euros \u6b27\u5143", "EUR"}, {"$ us$ \u7f8e\u5143", "USD"}, {"\u00a3 \u82f1\u9551", "GBP"},
    {"\u5143 \u4eba\u6c11\u5e01 rmb", "CNY"},  {"\u65e5\u5143", "JPY"},
};

// The part before the first digit or sign that belongs to numbers.
std::string_view word_of(std::string_view text) { return text.substr(0, text.find_first_of("0123456789 \t\n\r,.()-~")); }

bool is_currency(std::string_view text) {
    Text why;
    return !text.empty() && (!read_filter_currency(text, &why).empty() || !why.empty());
}

constexpr std::string_view range_signs[] = {"..", "-", "\u2013", "\u2014", "~"};

// "100 .. 200", "100 - 200", "100 to 200".
bool range_goes_on(std::string_view before, std::string_view rest) {
    const auto number = [](std::string_view text) {
        return !without_blanks(text).empty() && (is_digit(without_blanks(text).front()) || is_currency(word_of(without_blanks(text))));
    };
    if (rest.starts_with("to ")) return number(rest.substr(3));
    if (before.ends_with(" to")) return number(rest);
    for (const std::string_view dash : range_signs) {
        if (before.size() > dash.size() && before.ends_with(dash)) return number(rest);
        const bool alone = dash == ".." || (rest.size() > dash.size() && is_blank(rest[dash.size()]));  // -200 is another term
        if (rest.starts_with(dash) && alone) return number(rest.substr(dash.size()));
    }
    return false;
}

// "1 250": three digits after a group of one to three.
bool thousands_go_on(std::string_view before, std::string_view rest) {
    const std::size_t ahead = digits_at_end(before), behind = digits_at_start(rest);
    if (ahead == 0 || ahead > 3 || behind != 3) return false;
    const std::string_view left = before.substr(0, before.size() - ahead);
    if (!left.empty() && (left.back() == '.' ? !left.ends_with("..") : left.back() == ',')) return false;  // "100.50 200" is two numbers
    const std::string_view after = rest.substr(behind);
    return after.empty() || is_blank(after.front()) || after.front() == ')' || after.front() == ',' || after.front() == '.' ||
           is_currency(word_of(after));
}

bool amount_goes_on(std::string_view before, std::string_view rest) {
    if (range_goes_on(before, rest) || thousands_go_on(before, rest)) return true;
    const std::string_view last = before.substr(std::min(before.size(), before.find_last_of(" ,.~-") + 1));
    if (is_digit(rest.front())) return is_currency(last);
    return is_digit(before.back()) && is_currency(word_of(rest));
}

bool duration_goes_on(std::string_view before, std::string_view rest) {
    if (range_goes_on(before, rest)) return true;
    if (is_digit(before.back())) return unit_ns(word_of(rest)) != 0;
    std::size_t count = digits_at_start(rest);
    if (count == 0) return false;
    while (count < rest.size() && is_blank(rest[count])) ++count;
    return unit_ns(word_of(rest.substr(count))) != 0;
}

// "0": a digit, "+": a sign, else the character itself.
bool looks_like(std::string_view text, std::string_view form) {
    if (text.size() < form.size()) return false;
    return std::equal(form.begin(), form.end(), text.begin(), [](char wanted, char c) {
        return wanted == '0' ? is_digit(c) : wanted == '+' ? c == '+' || c == '-' : c == wanted;
    });
}

// Times are printed with spaces, and users paste them that way: 2026-11-20 09:15:30.221 +01:00
bool time_goes_on(std::string_view before, std::string_view rest) {
    constexpr std::string_view date = "0000-00-00";
    const auto clock = [](std::string_view text) { return looks_like(text, "00:00") || looks_like(text, "0:00"); };
    if (clock(rest) &&
        ((before.size() >= date.size() && looks_like(before.substr(before.size() - date.size()), date)) || before.back() == ','))
        return true;  // 21 Nov, 09:15
    const std::size_t digits = digits_at_end(before), day_at = before.size() - digits;
    const std::string_view word = rest.substr(0, rest.find_first_of(" .)"));
    if (digits > 0 && digits <= 2 && (day_at == 0 || before[day_at - 1] == '.' || before[day_at - 1] == ' ' || before[day_at - 1] == ',') &&
        is_month(word))
        return true;
    const std::size_t last = before.rfind(' ');
    if (last != before.npos && is_month(before.substr(last + 1)) && before.back() != ',' && looks_like(rest, "0000")) return true;
    const bool utc = rest.starts_with("UTC") &&
                     (rest.size() == 3 || !((rest[3] >= 'a' && rest[3] <= 'z') || (rest[3] >= 'A' && rest[3] <= 'Z') || is_digit(rest[3])));
    if (is_digit(before.back()) && (looks_like(rest, "+00:00") || utc)) return true;
    return range_goes_on(before, rest);
}

// "in doubt" is in-doubt.
bool choice_goes_on(std::string_view before, std::string_view rest, const FilterFieldInfo& field) {
    const std::string_view last = without_blanks(before.substr(std::min(before.size(), before.rfind(',') + 1)));
    const std::string whole = lower(last) + "-" + lower(rest.substr(0, rest.find_first_of(" ,)")));
    return std::ranges::any_of(field_choices(field), [&](const FilterChoice& one) { return one.text == whole; });
}

// An IBAN in its groups of four.
bool account_goes_on(std::string_view before, std::string_view rest) {
    const auto letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
    if (before.size() < 4 || !letter(before[0]) || !letter(before[1]) || !is_digit(before[2]) || !is_digit(before[3])) return false;
    const std::string_view group = rest.substr(0, rest.find_first_of(" ,)"));
    return group.size() <= 4 && std::ranges::any_of(group, is_digit) &&
           std::ranges::all_of(group, [&](char c) { return letter(c) || is_digit(c); });
}

}  // namespace

std::string_view without_blanks(std::string_view text) { return base::trimmed(text); }

std::optional<FilterDecimal> read_filter_number(std::string_view text) {
    const auto groups = groups_of(text);
    if (!groups) return std::nullopt;
    const std::size_t whole = groups->digits.size() - (groups->kinds.empty() || !ends_in_decimals(*groups) ? 0 : 1);
    for (std::size_t i = 0; whole > 1 && i < whole; ++i) {
        const std::size_t size = groups->digits[i].size();
        if (i == 0 ? size > 3 : size != 3 || groups->kinds[i - 1] != groups->kinds.front()) return std::nullopt;
    }
    FilterDecimal decimal;
    std::size_t count = 0;
    constexpr std::size_t digits_most = 15;
    for (std::size_t i = 0; i < groups->digits.size(); ++i)
        for (const char c : groups->digits[i]) {
            if (++count > digits_most) return std::nullopt;
            decimal.digits = decimal.digits * 10 + (c - '0');
            decimal.scale += i >= whole;
        }
    return decimal;
}

std::string decimal_text(const FilterDecimal& decimal) {
    std::string text = std::to_string(decimal.digits);
    const auto scale = static_cast<std::size_t>(decimal.scale);
    if (scale == 0) return text;
    if (text.size() <= scale) text.insert(0, scale + 1 - text.size(), '0');
    return text.insert(text.size() - scale, ".");
}

bool may_be_thousands(const FilterDecimal& decimal) { return decimal.scale == 3 && decimal.digits >= 1000 && decimal.digits < 1'000'000; }

std::optional<std::int64_t> read_filter_duration(std::string_view text) {
    double ns = 0;
    for (text = without_blanks(text); !text.empty(); text = without_blanks(text)) {
        const auto* end = std::ranges::find_if(text, [](char c) { return !is_digit(c) && c != '.' && c != ','; });
        const auto size = static_cast<std::size_t>(end - text.begin());
        const auto number = read_filter_number(text.substr(0, size));
        text = without_blanks(text.substr(size));
        const std::string_view unit = word_of(text);
        if (!number || unit_ns(unit) == 0) return std::nullopt;
        double value = static_cast<double>(number->digits) * static_cast<double>(unit_ns(unit));
        for (int i = 0; i < number->scale; ++i) value /= 10;
        ns += value;
        text.remove_prefix(unit.size());
        if (without_blanks(text).empty()) return ns > 9e18 ? std::nullopt : std::optional(static_cast<std::int64_t>(ns));
    }
    return std::nullopt;
}

Currency read_filter_currency(std::string_view text, Text* why) {
    const std::string wanted = lower(text);
    for (const auto& [spellings, currency] : currency_words)
        if (is_one_of(spellings, wanted)) return Currency::of(currency);
    if ((wanted == "\u00a5" || wanted == "\uffe5") && why) *why = msg("¥ is ambiguous: write JPY or CNY");
    const auto parsed = Currency::parse_any(base::upper(wanted));
    return parsed ? *parsed : Currency();
}

std::pair<std::string_view, std::optional<std::string_view>> filter_range(std::string_view text) {
    if (const auto to = text.find(" to "); to != text.npos)
        return {without_blanks(text.substr(0, to)), without_blanks(text.substr(to + 4))};
    for (const std::string_view dash : range_signs) {
        const auto at = text.find(dash, 1);
        if (at == text.npos) continue;
        std::string_view second = text.substr(at + dash.size());
        while (dash == ".." && second.starts_with(".")) second.remove_prefix(1);  // 100...200
        return {without_blanks(text.substr(0, at)), without_blanks(second)};
    }
    return {text, std::nullopt};
}

bool filter_value_goes_on(std::string_view text, std::size_t from, std::size_t at, std::size_t next, const FilterFieldInfo& field) {
    const std::string_view before = text.substr(from, at - from), rest = text.substr(next);
    if (before.empty() || rest.empty()) return false;
    if (field.field == FilterField::since) return time_goes_on(before, rest) || duration_goes_on(before, rest);
    if (field.field == FilterField::account) return account_goes_on(before, rest);
    switch (field.type) {
        case FilterType::amount:
            return amount_goes_on(before, rest);
        case FilterType::number:
            return range_goes_on(before, rest) || thousands_go_on(before, rest);
        case FilterType::duration:
            return duration_goes_on(before, rest);
        case FilterType::time:
            return time_goes_on(before, rest);
        case FilterType::choice:
            return choice_goes_on(before, rest, field);
        default:
            return false;
    }
}

}  // namespace indoubt::view
