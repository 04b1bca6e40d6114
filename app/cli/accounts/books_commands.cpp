// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl books trial-balance` and `indoubtctl books journal`
#include "cli/accounts/statement_commands.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "cli/common/table_options.h"
#include "view/fold/accounts/account_choice.h"

namespace indoubt::cli {
namespace {

constexpr const char* day_help = "today (the default), yesterday or YYYY-MM-DD, in the cluster's time zone";

struct BooksOptions {
    books::Period period;
    std::string output;
};

Json books_json(const books::TrialBalance& trial, const ReportFile& file) {
    return {{"day", trial.period.last},
            {"time_zone", trial.zone},
            {"provisional", trial.provisional},
            {"balanced", trial.balances()},
            {"partly_posted", list_of(trial.partly_posted,
                                      [](const books::TrialBalance::PartlyPosted& one) {
                                          return Json{{"xid", one.xid.text()},
                                                      {"reference", one.reference},
                                                      {"currency", one.currency.code()},
                                                      {"posted_minor", wide_sum_json(one.minor)}};
                                      })},
            {"omits_external_accounts", trial.external},
            {"file", file.wanted() ? Json(file.name()) : Json()}};
}

void print_trial_table(const books::TrialBalance& trial) {
    Table table({{"NODE"}, {"ACCOUNT"}, {"HOLDER"}, {"DEBIT", Align::right}, {"CREDIT", Align::right}});
    for (const auto& [currency, total] : trial.totals) {
        for (const auto& [account, minor] : trial.lines)
            if (account.currency == currency)
                table.row({account.node.name(), view::full_name(account), account.holder, minor < 0 ? money(-minor, currency) : "",
                           minor < 0 ? "" : money(minor, currency)});
        table.row({"", "", "Opening balances", base::wide_sum_text(total.opening, currency), ""});
        table.row(
            {"", "", "Total", base::wide_sum_text(total.debit + total.opening, currency), base::wide_sum_text(total.credit, currency)});
    }
    say("Trial balance at the end of {}\n", trial.period.last);
    if (table.empty()) return say("No account was open.\n");
    table.print();
}

void show_trial_balance(Context& context, client::OperatorClient& client, const BooksOptions& options) {
    auto file = ReportFile::open(options.output, "--output", OutputFormat::csv);
    if (!context.take(file)) return;
    const auto trial = books::trial_balance(client, options.period.last);
    if (!context.take(trial) || !context.take(file->write(books::trial_balance_csv(*trial, context.csv_style_for(true))))) return;
    if (!trial->balances() && !trial->external) context.fail_expectation();
    if (!context.json) {
        file->wanted() ? say("Wrote {}: {}.\n", file->name(), counted(trial->lines.size(), "account")) : print_trial_table(*trial);
        return say("{}\n", join(trial->remarks(), " "));
    }
    Json document = books_json(*trial, *file);
    document["accounts"] = list_of(trial->lines, [](const books::TrialBalance::Line& line) {
        return Json{{"node", line.account.node.name()},
                    {"account", line.account.account},
                    {"holder", line.account.holder},
                    {"currency", line.account.currency.code()},
                    {"balance_minor", line.balance_minor}};
    });
    document["totals"] = list_of(trial->totals, [](const auto& one) {
        return Json{{"currency", one.first.code()},
                    {"debit_minor", wide_sum_json(one.second.debit + one.second.opening)},
                    {"credit_minor", wide_sum_json(one.second.credit)},
                    {"opening_minor", wide_sum_json(one.second.opening)}};
    });
    context.print(document);
}

void export_journal(Context& context, client::OperatorClient& client, const BooksOptions& options) {
    auto file = ReportFile::open(options.output, "--output", OutputFormat::csv);
    if (!context.take(file) || !context.use_cluster_time_zone()) return;
    const auto journal = books::journal(client, options.period, context.csv_style_for(true));
    if (!context.take(journal) || !context.take(file->write(journal->csv))) return;
    const books::TrialBalance& closing = journal->closing;
    Json document = books_json(closing, *file);
    document.update({{"first_day", closing.period.first}, {"rows", journal->rows}});
    if (context.json) return context.print(document);
    context.message(
        fmt::format("Wrote {}: {} from {} to {}.", file->name(), counted(journal->rows, "row"), closing.period.first, closing.period.last));
    context.message(join(closing.remarks(), " "));
}

}  // namespace

void add_period_options(CLI::App& command, books::Period& period) {
    auto* day = command
                    .add_option_function<std::string>(
                        "--day",
                        [&period](const std::string& one) {
                            period = {one, one};
                        },
                        day_help)
                    ->type_name("DAY");
    auto* since = command.add_option("--since", period.first, "the first day of a longer period")->type_name("DAY")->excludes(day);
    command.add_option("--until", period.last, "its last day (default: today)")->type_name("DAY")->needs(since);
}

void add_books_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "books", "show the trial balance and export the journal");
    auto options = std::make_shared<BooksOptions>();
    auto* trial =
        group->add_subcommand("trial-balance", "list all balances at the end of a day; the exit code is 1 if debits and credits differ");
    trial->add_option("--day", options->period.last, day_help)->type_name("DAY");
    trial->callback([&context, options] { context.connected(show_trial_balance, *options); });
    auto* journal = group->add_subcommand("journal", "export every posted leg of a period as CSV");
    add_period_options(*journal, options->period);
    journal->callback([&context, options] { context.connected(export_journal, *options); });
    for (auto* command : {trial, journal}) {
        command->add_option("--output", options->output, "the CSV file to write")->type_name("FILE")->required(command == journal);
        add_spreadsheet_options(*command, context, nullptr);
    }
}

}  // namespace indoubt::cli
