// SPDX-License-Identifier: GPL-3.0-or-later
// Column mappings as text: the argument of --map, and the file in which both programs save a mapping. Any thread.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "payments/files/csv_names.h"

namespace indoubt::workload {

inline constexpr std::string_view ignored_field = "ignore";
inline constexpr std::size_t table_columns_max = 500, header_line_max = 50, map_file_bytes_max = 64u << 10;

CsvColumn column_of_field(std::string_view field);  // no_column: ignored or unknown
// The form in which column names are compared: case and the kind of white space do not matter.
std::string comparable_name(std::string_view name);

// "Payee=creditor_name,3=amount". A name in double quotes is never a position, and may contain any character.
// For another table than payments, its reader checks the fields.
Result<std::vector<MappedColumn>> parse_columns(std::string_view text, bool of_payments = true);

// "Status=Approved"
Result<> add_value_answer(std::string_view text, bool pay, Readings& readings);

// A saved mapping holds everything in the readings except the debtor account and today's date.
std::string map_text(const Readings& readings);
Result<Readings> parse_map(std::string_view bytes);
Result<Readings> load_map(const std::string& path);

// The value of events::SourceRow::mapping.
std::uint32_t map_digest(Readings readings);

}  // namespace indoubt::workload
