// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/xlsx.h"

#include <algorithm>

#include "payments/files/csv_amounts.h"
#include "payments/files/csv_header.h"
#include "payments/files/csv_layout.h"
#include "payments/files/sheet_choice.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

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

}  // namespace

Result<PaymentFile> read_xlsx(std::string_view bytes, const std::string& name, FileRefusal* refusal, const Readings& readings) {
    FileRefusal unwanted;
    FileRefusal& why = refusal ? *refusal : unwanted;
    workbook::Workbook book;
    if (auto opened = book.open(bytes); !opened) return opened.error();
    why.sheets.clear();
    for (const workbook::SheetEntry& entry : book.sheets()) why.sheets.push_back(entry.name);
    why.sheet = readings.sheet;
    SheetChoice choice{{}, [&](const workbook::Sheet& sheet) { return may_hold_payments(sheet, readings); }};
    if (!readings.sheet.empty()) choice.wanted = {readings.sheet};
    const auto sheet = choose_sheet(book, choice);
    if (!choice.candidates.empty()) {
        why.question.emplace().about = Question::About::sheet;
        why.question->sheets = choice.candidates;
        return base::invalid_argument(msg("%1; choose one with --sheet: %2", sheet.error().message, sheet_list(choice.candidates)));
    }
    if (!sheet) return sheet.error();
    why.sheet = sheet->name;
    auto file = read_sheet(sheet->values, name, why, readings);
    if (!file) return in_sheet(sheet->name, file.error());
    file->sheet = why.sheet;
    file->sheets = why.sheets;
    if (!choice.others.empty())
        file->remarks.push_back(msg("read the sheet \"%1\"; not imported: %2", sheet->name, sheet_list(choice.others)));
    return file;
}

}  // namespace indoubt::workload
