// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/table_options.h"

namespace indoubt::cli {
namespace {

using workload::Readings;

std::optional<Readings::Dates> dates_of(const std::string& word) {
    const std::string plain = CLI::detail::to_lower(word);
    if (plain == "day-first" || plain == "day" || plain == "dmy") return Readings::Dates::day_first;
    if (plain == "month-first" || plain == "month" || plain == "mdy") return Readings::Dates::month_first;
    if (plain == "year-first" || plain == "year" || plain == "ymd") return Readings::Dates::year_first;
    return std::nullopt;
}

std::optional<Readings::Decimal> decimal_of(const std::string& word) {
    const std::string plain = CLI::detail::to_lower(word);
    if (plain == "point" || plain == "dot" || plain == ".") return Readings::Decimal::point;
    if (plain == "comma" || plain == ",") return Readings::Decimal::comma;
    return std::nullopt;
}

}  // namespace

void add_reading_options(CLI::App& command, Readings::Decimal& decimal, Readings::Dates* dates) {
    if (dates)
        command
            .add_option_function<std::string>(
                "--dates", [dates](const std::string& word) { *dates = *dates_of(word); },
                "how to read ambiguous dates such as 03/04/2026 or 26-12-28: day-first, month-first or year-first")
            ->type_name("ORDER")
            ->check([](const std::string& word) { return dates_of(word) ? "" : "must be day-first, month-first or year-first"; });
    command
        .add_option_function<std::string>(
            "--decimal", [&decimal](const std::string& word) { decimal = *decimal_of(word); },
            "the decimal separator in ambiguous numbers such as 1.234 or 1,234: point or comma")
        ->type_name("SIGN")
        ->check([](const std::string& word) { return decimal_of(word) ? "" : "must be point or comma"; });
}

void add_table_options(CLI::App& command, workload::TableAnswers& answers, bool has_dates) {
    add_reading_options(command, answers.decimal, has_dates ? &answers.dates : nullptr);
    command.add_option("--sheet", answers.sheets, "a sheet to read, if several of a workbook have such a table")
        ->type_name("NAME")
        ->allow_extra_args(false);
    command.add_option("--ignore", answers.ignored, "a column or title that does not affect the rows")
        ->type_name("TEXT")
        ->allow_extra_args(false);
    command.add_flag("--strict", answers.strict, "reject a file with a further column or a title that --ignore does not name");
}

void fail_table(Context& context, base::Error error, std::initializer_list<const workload::TableFile*> files) {
    std::string options;
    for (const workload::TableFile* file : files) {
        // One of them may be the cause.
        for (const Text& warning : file->warnings) tell("warning: {}: {}\n", file->path, warning);
        for (const workload::TableChoice& choice : file->choices) options += (options.empty() ? "" : " or ") + choice.option;
    }
    if (!options.empty()) error.message = error.message.english() + "; to read the file unchanged, specify " + options;
    context.fail(error);
}

void print_warnings(const Context& context, const std::vector<Text>& warnings) {
    if (context.json) return;
    for (const Text& warning : warnings) tell("warning: {}\n", warning);
}

void add_spreadsheet_options(CLI::App& command, Context& context, bool* csv) {
    const auto select_csv = [csv] {
        if (csv) *csv = true;
    };
    const auto protect = [&context, select_csv] {
        context.csv_style.spreadsheet = true;
        select_csv();
    };
    const auto set_decimal = [&context, select_csv](const std::string& word) {
        context.csv_style.decimal_comma = word == "comma";
        select_csv();
    };
    const auto open_file = [&context, select_csv](const std::string& name) {
        select_csv();
        if (name == "-") return;
        auto file = name.empty() ? base::invalid_argument("--output: a file name is required")
                                 : ReportFile::open(name, "--output", OutputFormat::csv);
        if (!file) throw CLI::ValidationError(file.error().message.english());
        context.list_file = std::move(*file);
    };
    std::vector<CLI::Option*> added;
    if (!command.get_option_no_throw("--output"))
        added.push_back(
            command.add_option_function<std::string>("--output", open_file, "write the list to this CSV file")->type_name("FILE"));
    added.push_back(command.add_flag_callback("--spreadsheet", protect,
                                              "write CSV in which a spreadsheet cannot change texts such as 0001 (default for a file)"));
    command.add_flag("--raw", context.raw_csv, "write a CSV file for a program, without that protection")
        ->excludes(added.back())
        ->needs("--output");
    added.push_back(
        command
            .add_option_function<std::string>("--decimal", set_decimal,
                                              "the decimal separator of your spreadsheet; with comma, semicolons separate the cells")
            ->type_name("SIGN")
            ->default_str("point")
            ->check(CLI::IsMember({"point", "comma"})));
    if (const CLI::Option* plain = command.get_option_no_throw("--csv"))
        for (CLI::Option* option : added)
            for (CLI::Option* other : plain->get_excludes()) option->excludes(other);
}

void print_csv(Context& context, const base::CsvCells& cells, bool is_header) {
    const base::CsvStyle style = context.csv_style_for(context.list_file.has_value());
    if (!context.list_file && is_terminal(stdout)) return say("{}\n", style.row(cells));
    const std::string line = is_header ? style.header(cells) : style.line(cells);
    context.list_file ? context.list_file->append(line) : say("{}", Document{line});
}

}  // namespace indoubt::cli
