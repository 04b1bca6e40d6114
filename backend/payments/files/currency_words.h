// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises currency names and symbols, and maps countries to currencies. Pure functions; any thread.
#pragma once
#include <string_view>

#include "base/money.h"

namespace indoubt::workload {

// Accepts "EUR", "eur", "€", "Euro", "US$", "元". Empty if the text is not a currency or is ambiguous, as "kr" is. The sign that the yen
// and the yuan share means yuan in a Chinese file, and is otherwise ambiguous.
base::Currency currency_named(std::string_view written, bool chinese);

// The currency in a heading such as "Payments in EUR". A word that only happens to be a code, as in "ALL PAYMENTS", is ignored.
base::Currency currency_in_heading(std::string_view text, bool chinese);

// A code in the text that markets use for a minor unit, such as "GBp" for pence. Empty if there is none. "eur" and "Eur" are not.
std::string_view minor_unit_code(std::string_view text);

// Whether the text has a "$" that does not say which dollar it is. The functions above read it as USD.
bool has_bare_dollar(std::string_view text);
bool uses_dollar_sign(base::Currency iso);  // dollars and most pesos
// "Payments in CAD". It also finds codes that currency_in_heading() ignores, so use it only to interpret a "$".
base::Currency dollar_at_end(std::string_view heading);

// The currency of the IBAN's country. Empty if the number is not an IBAN or the country is not listed.
base::Currency currency_of_iban(std::string_view number);

}  // namespace indoubt::workload
