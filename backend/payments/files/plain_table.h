// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a table with a fixed set of columns, in any order, from a CSV file or a workbook. It shares its rules with payment files: what is
// ambiguous is refused with its line, and nothing is ignored without a note.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "payments/files/sheet_cells.h"
#include "payments/files/table_file.h"

namespace indoubt::workload {

struct TableColumn {
    enum class Need : std::uint8_t { value, column, none };  // a value in every row; the column, whose cells may be empty; neither
    std::string_view name;
    CellRole role = CellRole::text;
    Need need = Need::value;
};

// A title, or a cell of a column that the format does not have.
struct FurtherCell {
    std::string_view column, text;
    bool is_title = false;
    std::string_view absent = {};  // a column of numbers that the format has and the file lacks
    bool ends_number = false;      // After a comma, it could be the rest of the number before it.
};

struct TableFormat {
    std::vector<TableColumn> columns;
    std::size_t rows_max = 0, bytes_max = 16U << 20;
    std::function<bool(const FurtherCell&)> changes_row = {};  // evidence in addition to that of payment files
    bool is_history = false;      // Its rows move no money, so no further column is in doubt, and an ID of 0 is ordinary.
    bool shares_mapping = false;  // The user's mapping is also for another file.
};

// The columns are named as in the format. The cells of a column that the file lacks are empty.
class TableRow {
  public:
    virtual std::size_t line() const = 0;
    virtual bool has_column(std::string_view column) const = 0;
    // A date has the form YYYY-MM-DD. A time is in ISO 8601, unless it is a number or cannot be read.
    virtual const std::string& text(std::string_view column) const = 0;
    // See TableNumbers.
    virtual base::Result<std::string> quantity(std::string_view column, int decimals = 0) = 0;
    virtual base::Result<std::string> price(std::string_view column, base::Currency unit) = 0;
    virtual base::Result<base::Amount> amount(std::string_view column, base::Currency unit) = 0;

  protected:
    ~TableRow() = default;
};

// The whole file is checked before the first row is passed to `take`, whose errors get the line. A file without rows is an error.
using TakeRow = std::function<base::Result<>(TableRow&)>;
base::Result<> read_plain_table(TableFile& file, const TableFormat& format, const TakeRow& take);

}  // namespace indoubt::workload
