// SPDX-License-Identifier: GPL-3.0-or-later
// Payments in an Excel workbook. The rows of one sheet take the same path as those of a CSV file.
#pragma once
#include "payments/files/csv_rows.h"
#include "payments/files/payment_file.h"

namespace indoubt::workload {

Result<PaymentFile> read_xlsx(std::string_view bytes, const std::string& name, FileRefusal* refusal = nullptr,
                              const Readings& readings = {});

// Defined with the CSV reader.
Result<PaymentFile> read_sheet(const workbook::Sheet& sheet, const std::string& name, FileRefusal& refusal, const Readings& readings);

}  // namespace indoubt::workload
