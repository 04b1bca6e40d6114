// SPDX-License-Identifier: GPL-3.0-or-later
// Where the table of a CSV file begins, what separates its fields, and which column says what. Above the table there may be titles, also
// such as "Debit account: DE24..." that hold for every row. Pure functions; any thread.
#pragma once
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "payments/files/csv_names.h"
#include "payments/files/csv_rows.h"

namespace indoubt::workload {

// Said once for all rows, and on which line.
struct SaidAbove {
    std::string text;
    std::size_t line = 0;
};

struct CsvHeader {
    std::size_t line = 0;
    std::vector<std::string> written;                      // the names, tidy
    std::array<std::vector<std::size_t>, csv_columns> at;  // where a column is; several are read as one text, in their order
    std::vector<std::size_t> unused;                       // columns that say nothing about a payment, or less surely than another one
    std::vector<std::size_t> types;                        // columns that name the type or method of a payment
    std::vector<std::size_t> done;                         // columns such as "Date paid"
    std::vector<std::size_t> due;     // unused columns such as "Due date", if one of `done` is read as the execution date
    std::optional<std::size_t> time;  // a column with the time of day of the execution date
    std::string_view debtor_clearing, creditor_clearing;  // "DEBLZ": whose numbers the columns of branches hold
    SaidAbove debtor_account, execution_date;
    bool several_currencies = false;  // in the titles: then none of them counts
    base::Currency currency;          // in a title, or in the name of the amounts
    bool bare_dollar = false;         // that currency is USD only because of a "$"
    base::Currency dollar;            // what the header or a title says that a "$" means
    Readings::Dates dates = Readings::Dates::unsaid;
    std::vector<std::size_t> rival_amounts;  // columns that may be what is paid too: they have to say the same
    bool own_ids = false;                    // a column end_to_end_id of our own: each payment has one
    bool chinese = false;
    bool absent = false;            // the table has no header, and `line` is that of its first payment
    bool cents_may_follow = false;  // nothing says what the column after the amounts is
    std::vector<Text> remarks;      // how a mapping treated the first rows

    bool has(CsvColumn column) const { return !at[column].empty(); }
    // As an error message calls it: what stands in the file.
    std::string name_of(CsvColumn column) const;
};

// `rows` then stands behind the header.
struct CsvTable {
    CsvHeader header;
    CsvRows rows;
};

struct TableSource {
    TableSource(std::string_view csv) : text(csv) {}
    TableSource(const workbook::Sheet& cells) : text(cells.content), sheet(&cells) {}
    std::string_view text;
    const workbook::Sheet* sheet = nullptr;
};
// Sets `ambiguous` if the error is about unclear columns, which a mapping can resolve.
base::Result<CsvTable> find_table(TableSource source, const Readings& readings = {}, bool* ambiguous = nullptr);
Text with_mapping_hint(const Text& problem);

// Whether a row names both the creditor's account and the amount.
bool has_known_header(TableSource source);
// `table` is null if none was found.
TableSample sample_of(TableSource source, const CsvTable* table);

}  // namespace indoubt::workload
