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

// Of the country in which an account with this IBAN is; empty: it is no IBAN, or nobody listed the country.
base::Currency currency_of_iban(std::string_view number);

}  // namespace indoubt::workload
