// SPDX-License-Identifier: GPL-3.0-or-later
// The options and messages that all commands share which read a table or write one as CSV.
#pragma once
#include "cli/common/context.h"
#include "payments/files/table_file.h"

namespace indoubt::cli {

// Adds the options that say how to read a table. --dates is among them if the table has any.
void add_table_options(CLI::App& command, Context& context, workload::TableAnswers& answers, bool has_dates);
void add_reading_options(CLI::App& command, workload::Readings::Decimal& decimal, workload::Readings::Dates* dates);
void add_encoding_option(CLI::App& command, std::string& encoding);

// Asks at a terminal about the doubt that has refused one of the files, and returns true if they are to be read again. Otherwise it reports
// the refusal, with the options that would answer it.
bool answer_refusal(Context& context, base::Error error, std::initializer_list<workload::TableFile*> files);

// Calls `read`, which returns a Result, until the files are accepted or a refusal has been reported.
template <class Read>
auto read_tables(Context& context, std::initializer_list<workload::TableFile*> files, const Read& read) {
    for (workload::TableFile* file : files) file->answers.answered = context.answered;
    auto result = read();
    while (!result && answer_refusal(context, result.error(), files)) result = read();
    return result;
}

void print_notes(const Context& context, const std::vector<Text>& notes);  // JSON documents list them as "warnings" instead.

// Adds --spreadsheet, --raw and --decimal, and --output for print_csv() unless the command has its own. They also set `csv`, and exclude
// the options that --csv excludes by now.
void add_spreadsheet_options(CLI::App& command, Context& context, bool* csv);
// Adds --output to each list that has no CSV of its own. The file gets the table that the command would print.
void add_list_outputs(CLI::App& group, Context& context);
void print_csv(Context& context, const base::CsvCells& cells, bool is_header = false);

}  // namespace indoubt::cli
