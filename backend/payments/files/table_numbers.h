// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the numbers of a table under the one decimal mark of its file. Nothing is rounded.
#pragma once
#include "payments/files/conventions.h"
#include "payments/files/table_file.h"

namespace indoubt::workload {

struct TableNumber {
    std::string written;
    AmountReadings size = {};  // without the sign
    bool negative = false, percent = false;
};
// It accepts the amounts of payment files, a percent sign, and -5, 5- and (5) as negative numbers.
TableNumber read_table_number(std::string written);

class TableNumbers {
  public:
    explicit TableNumbers(TableFile& file) : m_file(file) {}

    // All numbers must be added before the first is read.
    void add(const TableNumber& number, std::size_t line);
    base::Result<> check_marks() const;

    // These return a plain decimal, or an empty string for an empty cell. `decimals` are those that the quantity normally has.
    base::Result<std::string> quantity(const TableNumber& number, int decimals);
    base::Result<std::string> price(const TableNumber& number, base::Currency unit);  // It keeps a percent sign.
    base::Result<base::Amount> amount(const TableNumber& number, base::Currency unit);

  private:
    base::Result<std::string> plain(const TableNumber& number, base::Currency unit, int decimals);
    base::Error ask(const TableNumber& number);

    TableFile& m_file;
    DecimalMarks m_marks;
    bool m_padded = false;  // The file fills numbers up to three decimals, as in 5012.500.
};

}  // namespace indoubt::workload
