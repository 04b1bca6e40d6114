// SPDX-License-Identifier: GPL-3.0-or-later
// Amounts as spreadsheets, banks and people write them: "1.234,56", "1,234.56 €", "CHF 1'234.50", "1 234,56", "12,34,567.00". Never a
// number of floating point, and nothing is rounded. Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>

#include "base/money.h"
#include "base/text.h"

namespace indoubt::workload {

struct AmountReadings {
    // As a plain decimal, "1234.56", where the decimal mark is a point, and where it is a comma. One is empty where the text can only be
    // read the other way.
    std::string point, comma;
    base::Currency currency;   // beside the number
    Text fault;                // why it is no amount to pay; then nothing else is filled
    bool bare_dollar = false;  // `currency` is USD only because of a "$"

    bool is_open() const { return !point.empty() && !comma.empty() && point != comma; }
    const std::string& either() const { return point.empty() ? comma : point; }
};
// `chinese`: what the sign of the yuan, which is the yen's too, stands for.
AmountReadings read_amount(std::string_view written, bool chinese);

}  // namespace indoubt::workload
