// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the values of an Excel workbook (.xlsx, ECMA-376). It calculates no formula, runs no macro and follows no external link.
// Not thread-safe. The bytes must outlive the workbook, and the workbook its sheets.
#pragma once
#include "payments/workbook/archive.h"
#include "payments/workbook/sheet.h"

namespace indoubt::workbook {

struct SheetEntry {
    std::string name, part;
    bool hidden = false;
};

class Workbook {
  public:
    base::Result<> open(std::string_view bytes);
    const std::vector<SheetEntry>& sheets() const { return m_sheets; }
    base::Result<Sheet> read(const SheetEntry& entry);  // The size limits apply to all calls together.

  private:
    class SheetReader;
    base::Result<> read_styles(pugi::xml_node root);
    base::Result<> read_strings(pugi::xml_node root);

    Archive m_archive;
    std::vector<SheetEntry> m_sheets;
    std::vector<Style> m_styles;
    std::string m_strings;
    std::vector<std::uint32_t> m_string_offsets{0};
    std::size_t m_value_bytes = 0;
    bool m_from_1904 = false, m_needs_calculation = false;
};

}  // namespace indoubt::workbook
