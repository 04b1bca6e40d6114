// SPDX-License-Identifier: GPL-3.0-or-later
// Rows of a list that are no payments by their own words: "Summe;;370,00", "2 payments", "合计人数：1", "Seite 1 von 2", "Signature: ...".
// What they say of the payments above is checked, so that nobody's payment is left out because its account is missing. Pure functions;
// any thread.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "payments/files/csv_amounts.h"
#include "payments/files/csv_names.h"
#include "payments/files/csv_rows.h"

namespace indoubt::workload {

// "2 payments": has to be true of those above.
struct Claim {
    FooterWords about = FooterWords::total;
    AmountReadings number;
    bool surely = true;  // else "Subtotal workshop", or a company of that name: only the payments above can tell
};

struct Footer {
    FooterWords about = FooterWords::total;
    std::vector<Claim> claims;
    std::string written;  // empty: there is nothing to tell of
};

// `amount_at`: the column of the amounts. `chinese` as for read_amount(). Nothing: it may be a payment.
std::optional<Footer> read_footer(const CsvRow& row, std::size_t amount_at, bool chinese);

// Of one cell: whether it begins like a row of that kind.
bool is_footer_text(std::string_view written);

}  // namespace indoubt::workload
