// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves what depends on all rows of a CSV file: the payer if no column names one, the currency, and how to read values such as 1.234 and
// 03/04/2026. If neither the file nor the import options decide, the file is rejected with a question for the user.
#pragma once
#include <string>
#include <vector>

#include "payments/files/csv_amounts.h"
#include "payments/files/csv_dates.h"
#include "payments/files/csv_footers.h"
#include "payments/files/csv_header.h"
#include "payments/files/csv_subtotals.h"

namespace indoubt::workload {

// The spelling of an account in message ids and keys, which must never change. `number` is a result of base::account_number(). Unlike
// that function, it also joins an identifier that begins like an IBAN: de12ab34-5678-... becomes DE12AB345678...
std::string hashed_account(const std::string& number);

// The unresolved cells of one payment, parallel to PaymentFile::orders.
struct OpenCells {
    std::size_t line = 0;
    std::string amount_written, date_written;
    AmountReadings amount;
    DateReadings date;
    base::Currency currency;   // in a column of its own
    bool bare_dollar = false;  // that column says only "$"
    std::string hashed_debtor;
    std::string name_written;  // the payee's, before its accents were composed; empty if it is in ASCII
};

// A footer's total or count. It covers all payments above it, or those since the previous footer.
struct ClaimBelow {
    std::size_t line = 0, orders = 0;  // orders: the number of payments above it
    std::string written;
    Claim claim;
};

struct CsvRowsRead {
    std::vector<OpenCells> cells;
    std::vector<ClaimBelow> claims;
    std::vector<TotalSigns> signs;  // by order
    std::vector<RowKind> kinds;     // by order, once the cells are resolved
};

// Fills what is missing in the orders of `file`.
base::Result<> settle_open_cells(const CsvHeader& header, CsvRowsRead& rows, const Readings& readings, PaymentFile& file,
                                 FileRefusal& refusal);

}  // namespace indoubt::workload
