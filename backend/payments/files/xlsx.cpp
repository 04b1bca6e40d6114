// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the sheet that has the payments.
#include "payments/files/xlsx.h"

#include <algorithm>

#include "payments/files/csv_amounts.h"
#include "payments/files/csv_header.h"
#include "payments/files/csv_layout.h"
#include "payments/files/text.h"
#include "payments/workbook/workbook.h"

namespace indoubt::workload {

namespace {

struct NamedSheet {
    std::string name;
    workbook::Sheet values;
};

std::string sheet_list(const std::vector<std::string>& names) {
    std::string list;
    for (const std::string& name : names) list += (list.empty() ? "\"" : ", \"") + name + "\"";
    return list;
}

base::Error in_sheet(const std::string& name, base::Error error) {
    error.message = msg("sheet \"%1\": %2", name, error.message);
    return error;
}

// A list with a faulty header counts too. Otherwise, a typing error in this month's sheet would select last month's.
bool may_hold_payments(const workbook::Sheet& sheet, const Readings& readings) {
    if (find_table(sheet, readings)) return true;
    return std::ranges::any_of(first_rows(CsvRows(sheet)), [](const CsvRow& row) {
        bool has_account = false, has_amount = false;
        for (const std::string& field : row.fields) {
            if (field.empty()) continue;
            const CsvColumn column = column_named(field).column;
            if (column == creditor_account || base::is_iban(base::account_number(field)))
                has_account = true;
            else if (column == amount || read_amount(field, true).fault.empty())
                has_amount = true;
        }
        return has_account && has_amount;
    });
}

base::Error ask_for_sheet(const std::vector<std::string>& names, const Text& reason, FileRefusal& refusal) {
    refusal.question.emplace().about = Question::About::sheet;
    refusal.question->sheets = names;
    return base::invalid_argument(msg("%1; choose one with --sheet: %2", reason, sheet_list(names)));
}

// `others` receives the sheets that may have content and are left out.
Result<NamedSheet> choose_sheet(workbook::Workbook& book, const Readings& readings, FileRefusal& refusal,
                                std::vector<std::string>& others) {
    std::vector<NamedSheet> filled;
    for (const workbook::SheetEntry& entry : book.sheets()) {
        if (readings.sheet.empty() ? entry.hidden : entry.name != readings.sheet) {
            others.push_back(entry.name);
            continue;
        }
        auto sheet = book.read(entry);
        if (!sheet) return in_sheet(entry.name, sheet.error());
        if (!sheet->rows.empty())
            filled.push_back({entry.name, std::move(*sheet)});
        else if (!readings.sheet.empty())
            return base::invalid_argument(msg("the sheet \"%1\" is empty", entry.name));
    }
    if (filled.empty() && others.empty()) return base::invalid_argument(msg("the workbook is empty"));
    if (filled.empty())
        return ask_for_sheet(others,
                             readings.sheet.empty() ? msg("all sheets are empty or hidden")
                                                    : msg("the workbook has no sheet \"%1\"", fitted(readings.sheet, 100)),
                             refusal);
    std::vector<std::string> all, likely;
    for (const NamedSheet& sheet : filled) {
        all.push_back(sheet.name);
        (filled.size() == 1 || may_hold_payments(sheet.values, readings) ? likely : others).push_back(sheet.name);
    }
    if (likely.empty()) return ask_for_sheet(all, msg("no sheet has a known header"), refusal);
    if (likely.size() > 1) return ask_for_sheet(likely, msg("several sheets may contain payments"), refusal);
    return std::move(*std::ranges::find(filled, likely.front(), &NamedSheet::name));
}

}  // namespace

Result<PaymentFile> read_xlsx(std::string_view bytes, const std::string& name, FileRefusal* refusal, const Readings& readings) {
    FileRefusal unwanted;
    FileRefusal& why = refusal ? *refusal : unwanted;
    workbook::Workbook book;
    if (auto opened = book.open(bytes); !opened) return opened.error();
    why.sheets.clear();
    for (const workbook::SheetEntry& entry : book.sheets()) why.sheets.push_back(entry.name);
    why.sheet = readings.sheet;
    std::vector<std::string> others;
    const auto sheet = choose_sheet(book, readings, why, others);
    if (!sheet) return sheet.error();
    why.sheet = sheet->name;
    auto file = read_sheet(sheet->values, name, why, readings);
    if (!file) return in_sheet(sheet->name, file.error());
    file->sheet = why.sheet;
    file->sheets = why.sheets;
    if (!others.empty()) file->remarks.push_back(msg("read the sheet \"%1\"; not imported: %2", sheet->name, sheet_list(others)));
    return file;
}

}  // namespace indoubt::workload
