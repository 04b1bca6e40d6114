// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/written_amount.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/plain_text.h"
#include "base/strings.h"

namespace indoubt::base {

namespace {

bool all_digits(std::string_view text) {
    return std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

// Converts "1,234,567" to "1234567". `between` must separate groups of three digits, or of two before the last group (12,34,567). Otherwise
// nothing is returned.
std::optional<std::string> without_groups(std::string_view whole, char between) {
    std::vector<std::string_view> groups;
    for (std::size_t from = 0; from <= whole.size();) {
        const std::size_t end = std::min(whole.find(between, from), whole.size());
        groups.push_back(whole.substr(from, end - from));
        from = end + 1;
    }
    const auto inner = [&](std::size_t size) {
        return std::all_of(groups.begin() + 1, groups.end() - 1, [size](std::string_view group) { return group.size() == size; });
    };
    const bool indian = groups.size() > 2 && between == ',' && groups.front().size() <= 2 && inner(2);
    // 0,500 never means five hundred.
    if (groups.front().empty() || groups.front().size() > 3 || groups.front().front() == '0' || groups.back().size() != 3 ||
        !(inner(3) || indian))
        return std::nullopt;
    std::string digits;
    for (const std::string_view group : groups) {
        if (!all_digits(group)) return std::nullopt;
        digits += group;
    }
    return digits;
}

// Reads `mark` as the decimal separator. Other separators are allowed only between groups of digits.
std::string as_decimal(std::string_view text, char mark) {
    const std::size_t at = text.find(mark);
    const std::string_view whole = text.substr(0, at), decimals = at == text.npos ? std::string_view() : text.substr(at + 1);
    if (!all_digits(decimals) || (at != text.npos && decimals.empty())) return {};
    std::string digits(whole.empty() ? "0" : whole);
    if (const std::size_t other = whole.find_first_of(".,' "); other != whole.npos) {
        const auto joined_groups = without_groups(whole, whole[other]);
        if (!joined_groups) return {};
        digits = *joined_groups;
    } else if (!all_digits(whole)) {
        return {};
    }
    return decimals.empty() ? digits : digits + "." + std::string(decimals);
}

// Users paste amounts as they are displayed, such as "1.250,50 EUR".
std::string_view without_currency(std::string_view text, const std::string& code) {
    if (text.starts_with(code))
        text.remove_prefix(code.size());
    else if (text.ends_with(code))
        text.remove_suffix(code.size());
    return trimmed(text, " ");
}

}  // namespace

DecimalReadings decimal_readings(std::string_view number) {
    if (number.empty()) return {};
    return {as_decimal(number, '.'), as_decimal(number, ',')};
}

Result<Amount> typed_amount(std::string_view written, Currency currency) {
    const std::string plain = plain_text(written);
    const std::string_view text = currency.empty() ? std::string_view(plain) : without_currency(plain, currency.code());
    const auto [point, comma] = decimal_readings(text);
    if (point.empty() && comma.empty()) return parse_amount(text, currency);  // parse_amount() accepts "+1.00" and reports any other error
    if (point.empty() || comma.empty() || point == comma) return parse_amount(point.empty() ? comma : point, currency);
    // There is a single separator, followed by three digits.
    const bool point_parts = comma.find('.') == comma.npos;
    const std::string& whole = point_parts ? comma : point;
    std::string decimal = point_parts ? point : comma;
    const int digits = currency.minor_digits();
    // 1.25 yen is impossible, and 120,000 is the display format. However, a program may write 120 yen as 120.000.
    const bool may_be_small = point_parts && decimal.ends_with(".000");
    if (digits == 0 && !may_be_small) return parse_amount(whole, currency);
    if (digits > 2 && point_parts) return parse_amount(decimal, currency);  // "812.450 KWD" is this program's own format
    for (int behind = 3; behind > digits && decimal.ends_with('0'); --behind) decimal.pop_back();
    if (decimal.ends_with('.')) decimal.pop_back();
    if (const auto small = parse_amount(decimal, currency); !small)
        return invalid_argument(msg("%1; if thousands are meant, write %2", small.error().message, whole));
    return invalid_argument(msg("%1 is ambiguous: write %2 or %3", text, whole, decimal));
}

Result<Amount> typed_limit(std::string_view written, Currency currency) {
    if (lower(plain_text(written)) == "none") return Amount{0, currency};
    auto amount = typed_amount(written, currency);
    if (amount && amount->minor == 0)
        return invalid_argument(msg("a limit of 0 is ambiguous; enter \"none\" for no limit, or an amount above 0"));
    return amount;
}

Result<Amount> typed_change(std::string_view written, Currency currency) {
    const std::string plain = plain_text(written);
    for (const std::string_view minus : {"-", "\u2212"}) {
        if (!plain.starts_with(minus)) continue;
        auto amount = typed_amount(plain.substr(minus.size()), currency);
        if (amount) amount->minor = -amount->minor;
        return amount;
    }
    return typed_amount(plain, currency);
}

}  // namespace indoubt::base
