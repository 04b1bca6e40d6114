// SPDX-License-Identifier: GPL-3.0-or-later
// Exact decimal numbers, for prices and their products. Only rounded() rounds, and an overflow is an error. Pure functions.
#pragma once
#include <string>
#include <string_view>

#include "base/wide_sum.h"

namespace indoubt::base {

struct Decimal {
    WideSum digits = 0;
    int scale = 0;  // the number of decimals
};

// A plain number such as "-120.505", of at most 18 digits.
Result<Decimal> parse_decimal(std::string_view plain);
Result<Decimal> parse_price(std::string_view plain);  // It may be a percentage: "99.5%" is 0.995.
// Converts a number in a regional format to a plain one. "1,250" is refused as ambiguous, but "99,875%" is not, and keeps its sign.
Result<std::string> plain_number(std::string_view written);
std::string exact_text(Decimal number);  // without trailing zeros

Result<Decimal> sum_of(Decimal a, Decimal b);
Result<Decimal> product_of(Decimal a, Decimal b);
// The rules treat both signs alike: half_up rounds a half away from zero, and down rounds towards zero.
enum class Rounding : std::uint8_t { none, half_up, half_even, down };
Decimal rounded(Decimal number, int decimals, Rounding rule);
// Fails unless the number is a whole number of minor units.
Result<Amount> exact_amount(Decimal number, Currency currency);

}  // namespace indoubt::base
