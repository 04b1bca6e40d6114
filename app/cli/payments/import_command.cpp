// SPDX-License-Identifier: GPL-3.0-or-later
// import FILE: a pain.001 or CSV file of payments, a result line each, and a pain.002 status report.
#include "base/shell_command.h"
#include "cli/common/confirm.h"
#include "cli/payments/import_command.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>

#include "cli/common/doubts.h"
#include "cli/common/json.h"
#include "cli/payments/import_progress.h"
#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "cli/payments/import_questions.h"
#include "client/import/saved_answers.h"
#include "payments/files/column_map.h"
#include "payments/files/csv_names.h"
#include "client/import/status_report.h"
#include "payments/files/text.h"

namespace indoubt::cli {

namespace {

constexpr std::int64_t booked_most_ms = 10'000;  // a branch that is down may stay so: then its payments are pending in the report
constexpr std::size_t lines_most = 100;          // on a terminal; of more payments only those are listed that need a look

using workload::Readings;


// The names of our own that a CSV file may do without, over as many lines as they need.
std::string optional_columns() {
    constexpr std::size_t line_most = 108;
    const std::string indent(12, ' ');
    std::string text, line = indent;
    for (std::size_t i = 0; i < workload::own_names.size(); ++i) {
        if (i == workload::debtor_account || i == workload::creditor_account || i == workload::amount) continue;
        const std::string_view name = workload::own_names[i].name;
        if (line.size() + 1 + name.size() > line_most) {
            text += line + '\n';
            line = indent;
        }
        line += (line == indent ? "" : " ") + std::string(name);
    }
    return (text + line).substr(indent.size());
}

// What settles the question, each as the words to add and what the file then says.
struct Remedy {
    std::string words, reading;
};
std::vector<Remedy> remedies_of(const workload::Question& question) {
    using About = workload::Question::About;
    if (question.about == About::payer) return {{"--from ACCOUNT", "the debtor account"}};
    if (question.about == About::encoding) {
        std::vector<Remedy> encodings;
        for (const auto& [name, preview] : question.encodings)
            if (!std::ranges::contains(encodings, preview, &Remedy::reading)) encodings.push_back({"--encoding " + name, preview});
        return encodings;
    }
    if (question.about == About::sheet) {
        std::vector<Remedy> sheets;
        for (const std::string& sheet : question.sheets) sheets.push_back({base::command_text("--sheet {}", sheet), sheet});
        return sheets;
    }
    if (question.about == About::dates) {
        const auto words = [](Readings::Dates order) { return "--dates " + std::string(workload::word(order)); };
        return {{words(question.first_dates), question.first}, {words(question.second_dates), question.second}};
    }
    return {{"--decimal point", question.first}, {"--decimal comma", question.second}};
}

void tell_remedies(const Context& context, const workload::Question& question) {
    const auto remedies = remedies_of(question);
    if (remedies.empty()) return;
    std::string command;
    // These options may be given only once.
    const std::string replaced = question.about == workload::Question::About::encoding ? "--encoding" : "--sheet";
    const bool replaces = remedies.front().words.starts_with(replaced);
    for (std::size_t i = 0; i < context.words.size(); ++i) {
        const std::string& word = context.words[i];
        if (replaces && word == replaced)
            ++i;
        else if (!replaces || !word.starts_with(replaced + "="))
            command += base::command_text("{} ", word);
    }
    context.message(remedies.size() > 1 ? "Choose one of these commands:" : "Use this command:");
    for (const Remedy& remedy : remedies) context.message(fmt::format("  {}{}   # {}", command, remedy.words, remedy.reading));
}

Json question_json(const workload::Question& question) {
    constexpr std::array subjects{"payer", "dates", "decimal", "sheet", "encoding"};
    Json answers = Json::array();
    for (const Remedy& remedy : remedies_of(question)) answers.push_back({{"option", remedy.words}, {"reading", remedy.reading}});
    return {{"about", subjects.at(static_cast<std::size_t>(question.about))},
            {"column", question.column},
            {"written", question.written},
            {"answers", answers}};
}

Json result_json(const workload::PaymentOrder& order, const workload::OrderResult& result) {
    Json json{{"id", order.refs.end_to_end_id},
              {"position", order.position},
              {"xid", nullable(result.xid)},
              {"outcome", std::string(workload::word(result.outcome))},
              {"duplicate", result.duplicate},
              {"reason", result.reason},
              {"code", result.code},
              {"remark", result.remark}};
    json["amount_minor"] = order.amount.minor;
    json["currency"] = order.amount.currency.code();
    json["suspected"] = result.suspected;
    json["parked_until"] = result.parked_until;
    json["held"] = result.held;
    json["doubt"] = doubt_name(result.doubt);
    json["name_check"] = word(result.name_check);
    json["earlier"] = earlier_json(result.earlier);
    return json;
}

void print_line(const workload::PaymentOrder& order, const workload::OrderResult& result) {
    const bool paid_before = result.duplicate && result.outcome != workload::OrderOutcome::scheduled;
    const std::string outcome = result.held ? "held" : paid_before ? "already paid" : result.suspected ? "suspected duplicate"
                                : result.outcome == workload::OrderOutcome::scheduled ? "scheduled" : std::string(workload::word(result.outcome));
    std::string why = events::display_text(result.reason.empty() || paid_before ? result.remark : result.reason);
    if (paid_before && result.earlier) why = paid_then(*result.earlier) + (why.empty() ? "" : "; " + why);
    if (result.outcome == workload::OrderOutcome::scheduled && !result.reason.empty() && !result.remark.empty()) why += "; " + events::display_text(result.remark);
    if (!result.code.empty()) why = result.code + " " + why;
    say("{:>6}  {:<19}  {:>18}  {:<35}  {:<23}  {}\n", order.position, outcome, money(order.amount.minor, order.amount.currency),
               known_as(order), result.xid.empty() ? "" : result.xid.short_text(), why);
}

// Lists the columns by position, with their first values.
void print_columns(const Context& context, const workload::TableSample& sample) {
    constexpr std::size_t values_shown = 3, columns_shown = 40;
    std::vector<std::string> columns;
    std::size_t rows = 0;
    for (const auto& row : sample.rows) {
        if (std::ranges::count_if(row.cells, [](const std::string& cell) { return !cell.empty(); }) < 2) continue;  // a title
        columns.resize(std::clamp(row.cells.size(), columns.size(), columns_shown));
        for (std::size_t i = 0; i < std::min(columns.size(), row.cells.size()); ++i)
            columns[i] += (columns[i].empty() ? "\"" : ", \"") + workload::fitted(row.cells[i], 60) + '"';
        if (++rows == values_shown) break;
    }
    context.message("The columns begin with:");
    for (std::size_t i = 0; i < columns.size(); ++i) context.message(fmt::format("{:>4}  {}", i + 1, columns[i]));
    context.message("Map them by name or position: --map COLUMN=creditor_account,COLUMN=amount,... Add --minor-units if 1250 means 12.50.");
}

base::Result<> write_map(const std::string& path, const Readings& readings) {
    std::error_code unreadable;
    if (std::filesystem::is_regular_file(path, unreadable) && !std::filesystem::is_empty(path, unreadable) && !workload::load_map(path))
        return base::invalid_argument("--save-map: " + path + " exists and is not a column mapping; choose another name");
    auto file = ReportFile::open(path, "--save-map", OutputFormat::text, true);
    if (!file) return file.error();
    return file->write(workload::map_text(readings));
}

void refuse(Context& context, const ImportWords& words, const base::Error& error, const workload::FileRefusal& refusal, ReportFile& report,
            const std::vector<workload::IgnoredPart>& uncovered) {
    const bool unreadable = error.code == base::ErrorCode::not_found;
    context.message("indoubtctl: " + words.file + ": " + error.message);
    if (refusal.question) tell_remedies(context, *refusal.question);
    if (refusal.needs_mapping && !refusal.question) print_columns(context, refusal.sample);
    print_uncovered(context, uncovered);
    context.message("Nothing was paid.");
    context.exit_code = exit_bad_input;
    if (!unreadable)
        if (auto written = report.write(workload::status_report(refusal, error.message, now_ns())); !written)
            context.message(written.error().message);
    if (!context.json) return;
    Json document{{"file", words.file},
                  {"payments", 0},
                  {"accepted", 0},
                  {"committed", 0},
                  {"rejected", 0},
                  {"duplicates", 0},
                  {"results", Json::array()},
                  {"error", error_json(base::invalid_argument(error.message))}};
    if (!uncovered.empty() && !uncovered.front().evidence.empty()) document["error"].update(doubt_json(uncovered.front().doubt_kind()));
    document["error"]["reason_code"] = refusal.code;
    if (!uncovered.empty()) document["error"]["ignored"] = ignored_json(uncovered);
    if (refusal.needs_mapping) document["error"]["needs_mapping"] = true;
    if (refusal.question) document["error"]["question"] = question_json(*refusal.question);
    context.print(document);
}

void finish(Context& context, const ImportWords& words, const workload::PaymentFile& file, const workload::ImportReport& report,
            ReportFile& report_file) {
    const auto written = report_file.write(workload::status_report(file, report, now_ns()));
    if (!written) context.message("indoubtctl: " + written.error().message + ", and import the file again; nothing is paid twice");
    const auto contradictions = static_cast<std::size_t>(std::ranges::count_if(report.results, &workload::OrderResult::contradicts_file));
    if (report.rejected > 0 || report.unknown > 0 || contradictions > 0 || !written) context.fail_expectation();
    const auto not_begun = std::count_if(report.results.begin(), report.results.end(), [](const workload::OrderResult& result) { return result.not_begun; });
    if (context.json) {
        Json results = Json::array();
        for (std::size_t i = 0; i < file.orders.size(); ++i) results.push_back(result_json(file.orders[i], report.results[i]));
        Json document{{"file", file.name},
                      {"message_id", file.message_id},
                      {"payments", file.orders.size()},
                      {"accepted", report.accepted},
                      {"committed", report.committed},
                      {"rejected", report.rejected},
                      {"duplicates", report.duplicates},
                      {"suspected", report.suspected},
                      {"unknown", report.unknown},
                      {"not_begun", not_begun},
                      {"parked", report.scheduled},
                      {"held", std::ranges::count_if(report.results, &workload::OrderResult::held)},
                      {"accounts_opened", report.accounts_opened},
                      {"remarks", file.remarks},
                      {"results", results}};
        if (!written) document["report_error"] = written.error().message;
        return context.print(document);
    }
    say("{}: {}, {} committed, {} rejected, {} already paid{}\n", file.name, counted(file.orders.size(), "payment"), report.committed,
               report.rejected - static_cast<std::uint64_t>(not_begun), report.duplicates,
               report.unknown > 0 ? fmt::format(", {} not decided yet (it is safe to import the file again)", report.unknown) : "");
    if (not_begun > 0) say("{} not started, because the import was stopped. Import the file again; nothing is paid twice\n", not_begun);
    std::map<base::DoubtKind, std::size_t> doubts;
    for (const workload::OrderResult& result : report.results)
        if (result.doubt) ++doubts[*result.doubt];
    say_doubt_counts(doubts);
    say_contradictions(contradictions);
    const auto held = static_cast<std::uint64_t>(std::ranges::count_if(report.results, &workload::OrderResult::held));
    if (held > 0) say("{} held for review; see `indoubtctl review list`\n", held);
    if (report.scheduled > held) say("{} scheduled for a later execution date; see `indoubtctl scheduled list`\n", report.scheduled - held);
    if (report.accounts_opened > 0) say("{} opened with {} each\n", counted(report.accounts_opened, "account"), words.open_accounts);
    if (report.strangers > 0 && words.open_accounts.empty())
        say("{} rejected because of an unknown account; use --open-accounts 0 to open unknown accounts\n", report.strangers);
    if (written && report_file.wanted()) say("status report: {}\n", report_file.name());
}

void import(Context& context, const ImportWords& words) {
    auto report_file = ReportFile::open(words.report, "--output", OutputFormat::xml);
    if (!context.take(report_file)) return;
    const auto file = read_file(context, words, *report_file);
    if (!file) return;
    auto* client = context.client();
    if (!client) return;
    auto mapping = mapping_for(*client, words);
    if (!context.take(mapping)) return;
    workload::ImportOptions how = words.options(context);
    if (report_file->wanted()) how.booked_ms = std::min(how.patience_ms, booked_most_ms);
    ImportProgress progress;
    const bool all_lines = ::isatty(STDOUT_FILENO) != 1 || file->orders.size() <= lines_most;
    std::stop_source stop;
    how.stop = stop.get_token();
    const auto look_whether_to_stop = [&stop] {
        if (ended_by() != 0) stop.request_stop();
    };
    how.stage = [&](workload::ImportStage stage, std::size_t payments) {
        look_whether_to_stop();
        progress.begin(stage, payments);
    };
    how.progress = [&](const workload::PaymentOrder& order, const workload::OrderResult& result) {
        const bool ordinary = result.outcome == workload::OrderOutcome::committed || (result.outcome == workload::OrderOutcome::scheduled && !result.held && !result.contradicts_file && result.remark.empty());
        if (!context.json && !result.not_begun && (all_lines || !ordinary || result.name_check >= statements::NameCheck::close_match)) {
            progress.clear();
            print_line(order, result);
        }
        progress.one_more();
        look_whether_to_stop();
    };
    if (!words.strict && can_answer(context))
        how.ask = [&](base::DoubtKind kind, const std::vector<Text>& evidence) {
            progress.clear();
            return ended_by() == 0 && ask_doubt(context, kind, evidence);
        };
    end_politely();
    auto report = workload::import_payments(*client, *file, *mapping, how);
    progress.clear();
    context.ended_by = ended_by();
    if (!context.take(report)) return;
    finish(context, words, *file, *report, *report_file);
}

}  // namespace

base::Result<Readings> ImportWords::readings() const {
    auto given = map_file.empty() ? base::Result<Readings>(Readings{}) : workload::load_map(map_file);
    if (!given) return base::invalid_argument("--map-file: " + given.error().message);
    given->from = from;
    if (dates != Readings::Dates::unsaid) given->dates = dates;
    if (decimal != Readings::Decimal::unsaid) given->decimal = decimal;
    given->minor_units = given->minor_units || minor_units;
    if (header_line) given->header_line = header_line;
    if (!sheet.empty()) given->sheet = sheet;
    if (!currency.empty()) {
        const auto code = base::Currency::parse(currency);
        if (!code) return base::invalid_argument("--currency: " + code.error().message);
        given->currency = *code;
    }
    if (!map.empty()) {
        auto columns = workload::parse_columns(map);
        if (!columns) return base::invalid_argument("--map: " + columns.error().message);
        given->columns = std::move(*columns);
    }
    Readings answers;
    answers.answers.ignored = ignore;
    answers.answers.encoding = encoding;
    for (const bool pay : {true, false})
        for (const std::string& answer : pay ? pay_if : skip_if)
            if (auto added = workload::add_value_answer(answer, pay, answers); !added)
                return base::invalid_argument((pay ? "--pay-if: " : "--skip-if: ") + added.error().message);
    workload::add_answers(*given, answers);
    return given;
}

void say_contradictions(std::size_t rows) {
    if (rows > 0) say("{} still scheduled by an earlier import, although this file says not to pay. Use the command shown for each\n", counted(rows, "row"));
}

workload::ImportOptions ImportWords::options(const Context& context) const {
    workload::ImportOptions how;
    how.actor = context.actor;
    if (!open_accounts.empty()) how.open_accounts = open_accounts;
    how.now_ns = now_ns();
    how.answered = context.answered;
    how.in_flight_max = in_flight;
    how.patience_ms = patience_s * 1000;
    return how;
}

std::optional<workload::PaymentFile> read_file(Context& context, const ImportWords& words, ReportFile& report) {
    if (std::error_code missing; std::filesystem::equivalent(words.file, words.report, missing)) {
        context.fail(base::invalid_argument("--output: " + words.report + " is the file to import; choose another name"));
        return std::nullopt;
    }
    auto readings = words.readings();
    if (!context.take(readings)) return std::nullopt;
    workload::FileRefusal refusal;
    if (!context.use_cluster_time_zone(words.check_only)) return std::nullopt;
    // An answer needs a second reading, which a pipe does not allow.
    std::error_code unreadable;
    const bool asks = !words.strict && can_answer(context) && std::filesystem::is_regular_file(words.file, unreadable);
    auto file = asks ? read_and_ask(context, words.file, words.ask_again, refusal, *readings) : workload::read_payment_file(words.file, &refusal, *readings);
    std::vector<workload::IgnoredPart> uncovered;
    if (const auto understood = file ? workload::check_ignored(*file, words.strict) : base::Ok{}; !understood) {
        uncovered = workload::uncovered_parts(*file, words.strict);
        file = understood.error();
    }
    if (file) {
        for (const std::string& remark : file->remarks) context.message(file->name + ": " + remark);
        if (!words.save_map.empty()) {
            if (auto saved = write_map(words.save_map, *readings); !context.take(saved)) return std::nullopt;
            context.message("The mapping was saved. Reuse it with " + base::command_text("--map-file {}", words.save_map));
        }
        return std::move(*file);
    }
    refuse(context, words, file.error(), refusal, report, uncovered);
    return std::nullopt;
}

base::Result<workload::Mapping> mapping_for(client::OperatorClient& client, const ImportWords& words) {
    auto mapping = workload::mapping_of(client);
    if (!mapping || words.mapping.empty()) return mapping;
    if (auto read = mapping->read_file(words.mapping); !read) return read.error();
    return mapping;
}

std::string known_as(const workload::PaymentOrder& order) {
    constexpr std::size_t width = 35;  // as long as an id may be
    const std::string& id = order.refs.end_to_end_id;
    if (!id.empty() && id != "NOTPROVIDED") return id;
    std::string purpose = order.refs.reference;
    while (workload::utf8_length(purpose) > width) purpose = workload::fitted(purpose, purpose.size() - 1);
    return purpose;
}

Json earlier_json(const std::optional<client::EarlierPayment>& earlier) {
    if (!earlier) return nullptr;
    return {{"xid", nullable(earlier->xid)},
            {"paid_on", earlier->paid_on},
            {"execution_date", earlier->execution_date},
            {"id", earlier->end_to_end_id},
            {"reference", earlier->reference},
            {"file", earlier->file},
            {"parked_until", earlier->parked_until},
            {"withdrawn_on", earlier->withdrawn_on},
            {"withdrawn_by", earlier->withdrawn_by},
            {"withdrawn_reason", earlier->withdrawn_reason}};
}

std::string paid_then(const client::EarlierPayment& earlier) {
    std::string text = "paid on " + earlier.paid_on;
    for (const std::string* part : {&earlier.reference, &earlier.file})
        if (!part->empty()) text += ", " + *part;
    return text;
}

void add_import(CLI::App& app, Context& context) {
    auto* command =
        app.add_subcommand("import", "import payments from an ISO 20022 pain.001 (.03 to .12), CSV or .xlsx file; a repeated import pays "
                                     "nothing twice");
    auto options = std::make_shared<ImportWords>();
    command->add_option("file", options->file, "the file to import")->required();
    command
        ->add_option("--open-accounts", options->open_accounts, "open unknown accounts with this balance (default: reject their "
                                                                "payments)")
        ->type_name("AMOUNT");
    command
        ->add_option("--mapping", options->mapping,
                     "a file of BIC=NODE lines and one default=hash|NODE|refuse (default: the account's node, then the cluster's BICs, "
                     "then hash)")
        ->type_name("FILE");
    command->add_option("--output", options->report, "write a pain.002 status report to this file, once all branches have posted or "
                                                     "after 10 s")->type_name("OUT");
    command->add_option("--from", options->from, "the debtor account, if the file has none")->type_name("ACCOUNT");
    add_reading_options(*command, options->decimal, &options->dates);
    add_encoding_option(*command, options->encoding);
    auto* map = command->add_option("--map", options->map, "the fields of columns, which are given by name or by position from 1; the field \"ignore\" skips a column")
                    ->type_name("COLUMN=FIELD,...")->join(',');
    command->add_flag("--minor-units", options->minor_units, "amounts are in minor units: 1250 means 12.50 EUR");
    command->add_option("--header-line", options->header_line, "the line that names the columns, or 0 if there is none")
        ->type_name("N")->check(CLI::Range(0, static_cast<int>(workload::header_line_max)));
    command->add_option("--currency", options->currency, "the currency of all rows, if the file has none")->type_name("CODE");
    command->add_option("--sheet", options->sheet, "the sheet of a workbook to import")->type_name("NAME");
    command->add_option("--save-map", options->save_map, "save the column mapping and the format options to this file; add --dry-run to pay nothing")->type_name("OUT");
    command->add_option("--map-file", options->map_file, "use a column mapping that was saved with --save-map or in the console")->type_name("FILE")->excludes(map);
    auto* strict = command->add_flag("--strict", options->strict, "reject the file if it has a column, title or status value that no mapping covers");
    command->add_option("--ignore", options->ignore, "a column or title that does not affect the payments")->type_name("TEXT")->allow_extra_args(false);
    command->add_option("--pay-if", options->pay_if, "pay the rows with this value; every other value of the column needs an answer too")
        ->type_name("COLUMN=VALUE")->allow_extra_args(false);
    command->add_option("--skip-if", options->skip_if, "do not pay the rows with this value")->type_name("COLUMN=VALUE")->allow_extra_args(false);
    command->add_flag("--ask-again", options->ask_again, "at a terminal, ask about every unused column and title, and replace your saved answers for this layout")->excludes(strict);
    using enum base::DoubtKind;
    add_doubt_options(*command, context, {other_name, duplicate, cancelled, repeated_row, total, shifted_cells, zeros, minor_units});
    command->add_flag("--dry-run", options->check_only, "show the result for each payment without paying; without a cluster, "
                                                      "only validate the file");
    command->add_option("--in-flight", options->in_flight, "the number of concurrent payments")
        ->capture_default_str()
        ->check(CLI::Range(1, 4096));
    command->add_option("--timeout", options->patience_s, "seconds to wait for any reply before the remaining results are reported as unknown")
        ->capture_default_str()
        ->check(CLI::Range(1, 3600));
    command->footer(
        "Without --dry-run, the command pays. A payment with a future execution date is scheduled. Ctrl+C stops after the payments in\n"
        "progress; import the file again to pay the rest.\n"
        "\n"
        "CSV: exports from banks, spreadsheets and accounting software are accepted, also with title lines and a total line. The header\n"
        "line may use common column names in English, German, French, Spanish, Italian, Dutch, Portuguese or Chinese, or these names:\n"
        "  required: creditor_account amount, and debtor_account or --from\n"
        "  optional: " + optional_columns() + "\n"
        "If the header is missing or has other names, assign these fields with --map.\n"
                                              "\n"
                                              "The whole file is rejected, before any money moves, if it is malformed or ambiguous, does not match its own counts or totals, or\n"
                                              "has an amount that is invalid in its currency. Only credit transfers are supported: a file of direct debits is rejected.\n"
                                              "A row is rejected if it is marked as cancelled or paid, has another type, or has an execution time later today.\n"
                                              "Accounts may be given by alias. If funds or limits do not cover all rows, the rows are paid in file order.\n"
                                              "\n"
                                              "A row that was paid before is not paid again, even if the file was sorted or saved again. A row that raises a doubt, such as another\n"
                                              "payee's name or a corrected amount, is paid only if you answer that doubt at the terminal or with its option.\n"
                                              "\n"
                                              "Exit code 1: some payments were rejected, are in doubt, or are not decided yet. With --dry-run, the exit code is 0 for\n"
                                              "every readable file.");
    command->callback([&context, options] { options->check_only ? check_file(context, *options) : import(context, *options); });
}

}  // namespace indoubt::cli
