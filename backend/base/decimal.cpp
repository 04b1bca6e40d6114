// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/decimal.h"

#include "base/plain_text.h"
#include "base/utf8.h"
#include "base/written_amount.h"

namespace indoubt::base {
namespace {

Error number_too_large() { return invalid_argument(msg("the amount is too large")); }
Error not_a_number(std::string_view text) {
    return invalid_argument(msg("\"%1\" is not a number of at most 18 digits, such as 120.50", beginning(text, 40)));
}

Decimal shortest(Decimal number) {
    for (; number.scale > 0 && number.digits % 10 == 0; --number.scale) number.digits /= 10;
    return number;
}

bool raise_scale(Decimal& number, int scale) {
    for (; number.scale < scale; ++number.scale)
        if (__builtin_mul_overflow(number.digits, 10, &number.digits)) return false;
    return true;
}

}  // namespace

Result<Decimal> parse_decimal(std::string_view plain) {
    constexpr std::size_t digits_max = 18;
    std::string digits(plain.substr(plain.starts_with('-') ? 1 : 0));
    const std::size_t point = std::min(digits.find('.'), digits.size());
    digits.erase(point, 1);
    if (digits.empty() || digits.size() > digits_max || digits.find_first_not_of("0123456789") != digits.npos) return not_a_number(plain);
    const WideSum size = std::stoll(digits);
    return shortest({plain.starts_with('-') ? -size : size, static_cast<int>(digits.size() - point)});
}

Result<Decimal> parse_price(std::string_view plain) {
    if (!plain.ends_with('%')) return parse_decimal(plain);
    const auto percent = parse_decimal(plain.substr(0, plain.size() - 1));
    return percent ? shortest({percent->digits, percent->scale + 2}) : percent;
}

Result<std::string> plain_number(std::string_view written) {
    std::string text = plain_text(written), sign;
    for (const std::string_view prefix : {"-", "−", "+"}) {
        if (!text.starts_with(prefix)) continue;
        text.erase(0, prefix.size());
        sign = prefix == "+" ? "" : "-";
        break;
    }
    const std::string unit = text.ends_with('%') ? "%" : "";
    if (!unit.empty()) text.erase(text.find_last_not_of(' ', text.size() - 2) + 1);
    const auto [point, comma] = decimal_readings(text);
    if (point.empty() && comma.empty()) return not_a_number(written);
    if (point.empty() || comma.empty() || point == comma) return sign + (point.empty() ? comma : point) + unit;
    const bool point_is_whole = !point.contains('.');
    if (!unit.empty()) return sign + (point_is_whole ? comma : point) + unit;
    return invalid_argument(msg("%1 is ambiguous: write %2 or %3", text, point_is_whole ? point : comma, text + "0"));
}

std::string exact_text(Decimal number) {
    number = shortest(number);
    std::string text;
    WideSum rest = number.digits;
    for (int place = 0; rest != 0 || place <= number.scale; ++place, rest /= 10) {
        if (place != 0 && place == number.scale) text.insert(0, ".");
        text.insert(0, std::to_string(std::abs(static_cast<int>(rest % 10))));
    }
    return number.digits < 0 ? "-" + text : text;
}

Result<Decimal> sum_of(Decimal a, Decimal b) {
    if (!raise_scale(a, b.scale) || !raise_scale(b, a.scale) || __builtin_add_overflow(a.digits, b.digits, &a.digits))
        return number_too_large();
    return shortest(a);
}

Result<Decimal> product_of(Decimal a, Decimal b) {
    if (__builtin_mul_overflow(a.digits, b.digits, &a.digits)) return number_too_large();
    return shortest({a.digits, a.scale + b.scale});
}

Decimal rounded(Decimal number, int decimals, Rounding rule) {
    if (rule == Rounding::none) return number;
    const int sign = number.digits < 0 ? -1 : 1;
    int first_dropped = 0;
    bool more_dropped = false;
    for (; number.scale > decimals; --number.scale, number.digits /= 10) {
        more_dropped = more_dropped || first_dropped != 0;
        first_dropped = sign * static_cast<int>(number.digits % 10);
    }
    const bool is_half = first_dropped == 5 && !more_dropped;
    const bool stays = first_dropped < 5 || rule == Rounding::down || (is_half && rule == Rounding::half_even && number.digits % 2 == 0);
    return shortest({number.digits + (stays ? 0 : sign), number.scale});
}

Result<Amount> exact_amount(Decimal number, Currency currency) {
    constexpr WideSum minor_max = WideSum{1} << 62;
    number = shortest(number);
    if (number.scale > currency.minor_digits())
        return invalid_argument(msg("%1 has more decimals than %2 allows (%3), and nothing is rounded", exact_text(number), currency.code(),
                                    currency.minor_digits()));
    if (!raise_scale(number, currency.minor_digits()) || number.digits >= minor_max || number.digits <= -minor_max)
        return number_too_large();
    return Amount{static_cast<std::int64_t>(number.digits), currency};
}

}  // namespace indoubt::base
