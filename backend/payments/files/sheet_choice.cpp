// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/sheet_choice.h"

#include <algorithm>

#include "payments/files/text.h"

namespace indoubt::workload {

std::string sheet_list(const std::vector<std::string>& names) {
    std::string list;
    for (const std::string& name : names) list += (list.empty() ? "\"" : ", \"") + name + "\"";
    return list;
}

base::Error in_sheet(const std::string& name, base::Error error) {
    error.message = msg("sheet \"%1\": %2", name, error.message);
    return error;
}

base::Result<NamedSheet> choose_sheet(workbook::Workbook& book, SheetChoice& choice) {
    const auto ask = [&choice](const std::vector<std::string>& names, const Text& reason) {
        choice.candidates = names;
        return base::invalid_argument(reason);
    };
    std::vector<NamedSheet> filled;
    for (const workbook::SheetEntry& entry : book.sheets()) {
        if (choice.wanted.empty() ? entry.hidden : !std::ranges::contains(choice.wanted, entry.name)) {
            choice.others.push_back(entry.name);
            continue;
        }
        auto sheet = book.read(entry);
        if (!sheet) return in_sheet(entry.name, sheet.error());
        if (!sheet->rows.empty())
            filled.push_back({entry.name, std::move(*sheet)});
        else if (!choice.wanted.empty())
            return base::invalid_argument(msg("the sheet \"%1\" is empty", entry.name));
    }
    if (filled.empty() && choice.others.empty()) return base::invalid_argument(msg("the workbook is empty"));
    if (filled.empty())
        return ask(choice.others, choice.wanted.empty() ? msg("all sheets are empty or hidden")
                                                        : msg("the workbook has no sheet \"%1\"", fitted(choice.wanted.front(), 100)));
    std::vector<std::string> all, likely;
    for (const NamedSheet& sheet : filled) {
        all.push_back(sheet.name);
        (filled.size() == 1 || choice.fits(sheet.values) ? likely : choice.others).push_back(sheet.name);
    }
    if (likely.empty()) return ask(all, msg("no sheet has a known header"));
    if (likely.size() > 1) return ask(likely, msg("several sheets may contain the table"));
    return std::move(*std::ranges::find(filled, likely.front(), &NamedSheet::name));
}

}  // namespace indoubt::workload
