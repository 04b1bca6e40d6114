// SPDX-License-Identifier: GPL-3.0-or-later
// Exact decimal numbers, for prices and their products. Nothing is rounded, and an overflow is an error. Pure functions.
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
// Converts a number in a regional format to a plain one. `mark` is the decimal separator; if it is 0, "1,250" is refused as ambiguous.
Result<std::string> plain_number(std::string_view written, char mark = 0);
std::string exact_text(Decimal number);  // without trailing zeros

Result<Decimal> sum_of(Decimal a, Decimal b);
Result<Decimal> product_of(Decimal a, Decimal b);
// Fails unless the number is a whole number of minor units.
Result<Amount> exact_amount(Decimal number, Currency currency);

}  // namespace indoubt::base
