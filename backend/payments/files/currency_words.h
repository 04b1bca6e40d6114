// SPDX-License-Identifier: GPL-3.0-or-later
// Currencies as people write them beside an amount, and where they are at home. Pure functions; any thread.
#pragma once
#include <string_view>

#include "base/money.h"

namespace indoubt::workload {

// "EUR", "eur", "€", "Euro", "US$", "元". Empty: it names none, or one of several, as "kr" does. The yen's and the yuan's sign is the
// yuan's in a Chinese file, and else it is neither.
base::Currency currency_named(std::string_view written, bool chinese);

// The one that a heading names, "Payments in EUR"; a word that only happens to be a code, as in "ALL PAYMENTS", names none.
base::Currency currency_in_heading(std::string_view text, bool chinese);

// Whether the text has a "$" that does not say which dollar it is. The functions above read it as USD.
bool has_bare_dollar(std::string_view text);
bool uses_dollar_sign(base::Currency iso);  // dollars and most pesos
// "Payments in CAD". It also finds codes that currency_in_heading() ignores, so use it only to interpret a "$".
base::Currency dollar_at_end(std::string_view heading);

// Of the country in which an account with this IBAN is; empty: it is no IBAN, or nobody listed the country.
base::Currency currency_of_iban(std::string_view number);

}  // namespace indoubt::workload
