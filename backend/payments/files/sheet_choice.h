// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the sheet of a workbook that has the table.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "payments/workbook/workbook.h"

namespace indoubt::workload {

struct SheetChoice {
    std::vector<std::string> wanted;                   // the user's choice; if it is empty, all visible sheets are considered
    std::function<bool(const workbook::Sheet&)> fits;  // decides between several sheets
    std::vector<std::string> others = {};              // receives the sheets that may have content and are left out
    std::vector<std::string> candidates = {};          // after an error, the sheets from which the user can choose
};

struct NamedSheet {
    std::string name;
    workbook::Sheet values;
};
base::Result<NamedSheet> choose_sheet(workbook::Workbook& book, SheetChoice& choice);

std::string sheet_list(const std::vector<std::string>& names);
base::Error in_sheet(const std::string& name, base::Error error);

}  // namespace indoubt::workload
