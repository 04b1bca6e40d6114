// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises footer rows by their wording: "Summe;;370,00", "2 payments", "合计人数：1", "Seite 1 von 2", "Signature: ...". Their totals
// and counts are checked against the rows above, so that a payment with a missing account is not silently skipped. Pure functions; any
// thread.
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

// A total or a count, such as "2 payments", that must match the rows above.
struct Claim {
    FooterWords about = FooterWords::total;
    AmountReadings number;
    bool surely = true;  // false for "Subtotal workshop", which may be a company name; the rows above decide
};

struct Footer {
    FooterWords about = FooterWords::total;
    std::vector<Claim> claims;
    std::string written;  // empty: there is nothing to report
};

// `amount_at` is the amount column, and `chinese` is as for read_amount(). Returns nothing if the row may be a payment.
std::optional<Footer> read_footer(const CsvRow& row, std::size_t amount_at, bool chinese);

// Removes the names of months from a folded text.
std::string without_months(std::string_view words);

// Whether a cell begins like a footer row.
bool is_footer_text(std::string_view written);

}  // namespace indoubt::workload
