// SPDX-License-Identifier: GPL-3.0-or-later
// The options and messages that all commands share which read a table or write one as CSV.
#pragma once
#include "cli/common/context.h"
#include "payments/files/table_file.h"

namespace indoubt::cli {

// Adds --decimal, --sheet, --ignore and --strict, and --dates if the table has any.
void add_table_options(CLI::App& command, workload::TableAnswers& answers, bool has_dates);
void add_reading_options(CLI::App& command, workload::Readings::Decimal& decimal, workload::Readings::Dates* dates);

// Reports a refusal together with the options that would answer it.
void fail_table(Context& context, base::Error error, std::initializer_list<const workload::TableFile*> files);
void print_warnings(const Context& context, const std::vector<Text>& warnings);  // JSON documents list them instead.

// Adds --spreadsheet, --raw and --decimal, and --output for print_csv() unless the command has its own. They also set `csv`, and exclude
// the options that --csv excludes by now.
void add_spreadsheet_options(CLI::App& command, Context& context, bool* csv);
void print_csv(Context& context, const base::CsvCells& cells, bool is_header = false);

}  // namespace indoubt::cli
