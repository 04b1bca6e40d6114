// SPDX-License-Identifier: GPL-3.0-or-later
// Totals that look like payments, because their account cell is merged with the rows above or repeats them. Totals without an account
// are footers (csv_footers.h).
#pragma once
#include <cstdint>
#include <vector>

#include "payments/files/csv_rows.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

// The indications that a row is a total. The masks have one bit per column, modulo 64.
struct TotalSigns {
    std::uint64_t mentions = 0;  // cells such as "Velo Total" or "Total Energies"
    std::uint64_t labels = 0;    // cells such as "Total" or "Subtotal Velo"
    std::size_t wording = 0;     // a hash of the mentions, which "Total Energies May" and "Total Energies June" share
    bool unmistakable = false;   // a label that is no name or purpose, such as "Subtotal"
    bool in_account = false;     // "12345678 Total"
    bool formula = false;        // The amount adds up other cells of its column.
    bool merged = false;         // The account cell belongs to a row above.
};
// `sheet` is null for CSV.
TotalSigns total_signs(const CsvRow& row, const workbook::Sheet* sheet, std::size_t account_at, std::size_t amount_at);

enum class RowKind : std::uint8_t { payment, possible_total, total };
// Compares the signs of each order with the amounts around it.
std::vector<RowKind> classify_rows(const std::vector<PaymentOrder>& orders, const std::vector<TotalSigns>& signs);
// The indexes of the payments that equal the sum of several before them: of all, or of the latest ones to the same account. A row
// with its own id, its own document number, or a new payee and a description is not among them.
std::vector<std::size_t> rows_equal_to_sums(const std::vector<PaymentOrder>& orders);

}  // namespace indoubt::workload
