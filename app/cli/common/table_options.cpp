// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/table_options.h"

#include <filesystem>

#include "base/charset.h"
#include "cli/common/doubts.h"
#include "cli/common/render.h"
#include "payments/files/column_map.h"

namespace indoubt::cli {
namespace {

using workload::Readings;

CLI::App& root_of(CLI::App& command) { return command.get_parent() ? root_of(*command.get_parent()) : command; }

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

void add_encoding_option(CLI::App& command, std::string& encoding) {
    command.add_option("--encoding", encoding, "the encoding of a CSV file that is not in Unicode, such as windows-1252 or gb18030")
        ->type_name("NAME")
        ->check([](const std::string& name) {
            const auto known = base::check_encoding(name);
            return known ? "" : known.error().message.english();
        });
}

void add_table_options(CLI::App& command, Context& context, workload::TableAnswers& answers, bool has_dates) {
    add_reading_options(command, answers.decimal, has_dates ? &answers.dates : nullptr);
    add_encoding_option(command, answers.encoding);
    const auto set_columns = [&answers](const std::string& text) {
        auto columns = workload::parse_columns(text, false);
        if (!columns) throw CLI::ValidationError("--map", columns.error().message.english());
        answers.columns = std::move(*columns);
    };
    command.add_option_function<std::string>("--map", set_columns, "the fields of columns, which are given by name or by position from 1")
        ->type_name("COLUMN=FIELD,...")
        ->join(',');
    add_doubt_options(command, context, {base::DoubtKind::shifted_cells, base::DoubtKind::zeros, base::DoubtKind::minor_units});
    command.add_option("--sheet", answers.sheets, "a sheet to read, if several of a workbook have such a table")
        ->type_name("NAME")
        ->allow_extra_args(false);
    command.add_option("--ignore", answers.ignored, "a column or title that does not affect the rows")
        ->type_name("TEXT")
        ->allow_extra_args(false);
    command.add_flag("--strict", answers.strict, "reject a file with a further column or a title that --ignore does not name");
}

bool answer_refusal(Context& context, base::Error error, std::initializer_list<workload::TableFile*> files) {
    const auto is_pipe = [](const workload::TableFile* file) {
        std::error_code unreadable;
        return !file->path.empty() && !std::filesystem::is_regular_file(file->path, unreadable);
    };
    std::vector<std::string> options;
    Json details = Json::object();
    for (workload::TableFile* file : files)
        for (const workload::TableChoice& choice : file->choices) {
            if (!std::ranges::contains(options, choice.option)) options.push_back(choice.option);
            if (!choice.doubt) continue;
            details = doubt_json(*choice.doubt);
            if (file->answers.strict || std::ranges::any_of(files, is_pipe) || !ask_doubt(context, *choice.doubt, {error.message}))
                continue;
            file->answers = choice.answers;
            for (workload::TableFile* one : files) *one = {one->path, one->answers};
            return true;
        }
    // One of them may be the cause.
    for (const workload::TableFile* file : files)
        for (const Text& note : file->notes) tell("note: {}{}\n", file->path.empty() ? "" : file->path + ": ", note);
    if (!options.empty()) error.message = error.message.english() + "; if the input is correct, specify " + join(options, " or ");
    context.fail(error, details);
    return false;
}

void print_notes(const Context& context, const std::vector<Text>& notes) {
    if (context.json) return;
    for (const Text& note : notes) tell("note: {}\n", note);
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

void add_list_outputs(CLI::App& group, Context& context) {
    for (CLI::App* command : group.get_subcommands({})) {
        add_list_outputs(*command, context);
        const bool prints_file = group.get_name() == "risk" || group.get_name() == "type";  // in the format that `load` reads
        if (command->get_name() != "list" || prints_file || command->get_option_no_throw("--output")) continue;
        add_spreadsheet_options(*command, context, nullptr);
        for (const char* name : {"--spreadsheet", "--decimal"}) command->get_option(name)->needs("--output");
        command->get_option("--output")->excludes(root_of(group).get_option("--json"));
        command->get_option("--output")->each([&context](const std::string&) {
            export_first_table([&context](const base::CsvCells& cells, bool is_header) { print_csv(context, cells, is_header); });
        });
    }
}

void print_csv(Context& context, const base::CsvCells& cells, bool is_header) {
    const base::CsvStyle style = context.csv_style_for(context.list_file.has_value());
    if (!context.list_file && is_terminal(stdout)) return say("{}\n", style.row(cells));
    const std::string line = is_header ? style.header(cells) : style.line(cells);
    context.list_file ? context.list_file->append(line) : say("{}", Document{line});
}

}  // namespace indoubt::cli
