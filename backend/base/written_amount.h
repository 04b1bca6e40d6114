// SPDX-License-Identifier: GPL-3.0-or-later
// Parses amounts in regional formats: "1.250,50", "1,250.50", "1'250.50", "1 250,50". It uses no floating point and never rounds. Pure
// functions; any thread.
#pragma once
#include <string>
#include <string_view>

#include "base/money.h"

namespace indoubt::base {

// The text as a plain decimal ("1250.50"), assuming a decimal point and assuming a decimal comma. An invalid reading is empty.
struct DecimalReadings {
    std::string point, comma;
};
DecimalReadings decimal_readings(std::string_view number);

// Parses an amount that a user entered in this currency. Ambiguous input such as "1.250" is rejected with an error that gives both
// readings.
Result<Amount> typed_amount(std::string_view written, Currency currency);
// The same, but it may begin with a minus sign.
Result<Amount> typed_change(std::string_view written, Currency currency);
// For a limit that is stored as zero if there is none. It takes "none" for that, and refuses 0, which could also mean "nothing".
Result<Amount> typed_limit(std::string_view written, Currency currency);

}  // namespace indoubt::base
