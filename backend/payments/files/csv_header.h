// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the table in a CSV file, its separator and the meaning of its columns. Titles may precede the table, including some that apply to
// every row, such as "Debit account: DE24...". Pure functions; any thread.
#pragma once
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "payments/files/csv_names.h"
#include "payments/files/table_source.h"

namespace indoubt::workload {

// A value that a title gives for all rows, and its line.
struct SaidAbove {
    std::string text;
    std::size_t line = 0;
};

struct CsvHeader {
    std::size_t line = 0;
    std::vector<std::string> written;                      // the column names, after tidy()
    std::array<std::vector<std::size_t>, csv_columns> at;  // the columns of each field; several are joined in order
    std::vector<std::size_t> unused;                       // columns that are irrelevant, or are a weaker match than another one
    std::vector<std::size_t> types;                        // columns that name the type or method of a payment
    std::vector<std::size_t> done;                         // columns such as "Date paid"
    std::vector<std::size_t> due;     // unused columns such as "Due date", if one of `done` is read as the execution date
    std::optional<std::size_t> time;  // a column with the time of day of the execution date
    std::string_view debtor_clearing, creditor_clearing;  // the clearing systems of the branch columns, such as "DEBLZ"
    SaidAbove debtor_account, execution_date;
    bool several_currencies = false;  // the titles name several currencies, so all are ignored
    base::Currency currency;          // from a title, or from the name of the amount column
    bool bare_dollar = false;         // that currency is USD only because of a "$"
    base::Currency dollar;            // what the header or a title says that a "$" means
    Readings::Dates dates = Readings::Dates::unsaid;
    std::vector<std::size_t> rival_amounts;  // other columns that may be the amount to pay; they must agree with it
    bool own_ids = false;                    // it has Indoubt's own end_to_end_id column, so every payment has an id
    bool chinese = false;
    bool absent = false;            // the table has no header, and `line` is that of its first payment
    bool cents_may_follow = false;  // the column after the amount is unidentified
    std::vector<CsvRow> titles;
    std::vector<std::size_t> mapped;  // the columns that the user has mapped, also to `ignore`
    std::vector<Text> remarks;        // how a mapping treated the first rows

    bool has(CsvColumn column) const { return !at[column].empty(); }
    // The column's name as written in the file, for error messages.
    std::string name_of(CsvColumn column) const;
};

// `rows` is positioned after the header.
struct CsvTable {
    CsvHeader header;
    CsvRows rows;
};

// Sets `ambiguous` if the error is about unclear columns, which a mapping can resolve.
base::Result<CsvTable> find_table(TableSource source, const Readings& readings = {}, bool* ambiguous = nullptr);
Text with_mapping_hint(const Text& problem);

// Whether a row names both the creditor's account and the amount.
bool has_known_header(TableSource source);
// `table` is null if none was found.
TableSample sample_of(TableSource source, const CsvTable* table);

}  // namespace indoubt::workload
