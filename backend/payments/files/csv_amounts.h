// SPDX-License-Identifier: GPL-3.0-or-later
// Parses amounts in common formats: "1.234,56", "1,234.56 €", "CHF 1'234.50", "1 234,56", "12,34,567.00". It uses no floating point and
// never rounds. Pure functions; any thread.
#pragma once
#include <string>
#include <string_view>

#include "base/money.h"
#include "base/text.h"

namespace indoubt::workload {

struct AmountReadings {
    // The amount as a plain decimal ("1234.56") if the decimal mark is a point, and if it is a comma. An impossible reading is empty.
    std::string point, comma;
    base::Currency currency;   // beside the number
    Text fault;                // why it is not a payable amount; the other fields are then empty
    bool bare_dollar = false;  // `currency` is USD only because of a "$"

    bool is_open() const { return !point.empty() && !comma.empty() && point != comma; }
    const std::string& either() const { return point.empty() ? comma : point; }
};
// `chinese` selects whether the sign that the yuan and the yen share means yuan.
AmountReadings read_amount(std::string_view written, bool chinese);

}  // namespace indoubt::workload
