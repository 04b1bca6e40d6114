// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl account statement`
#include <memory>

#include "base/spelling.h"
#include "cli/accounts/statement_commands.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "cli/common/table_options.h"
#include "client/books/statements.h"
#include "payments/camt/statement_writer.h"

namespace indoubt::cli {
namespace {

struct StatementOptions {
    std::string account, node, output, format;
    books::Period period;
};

void export_statement(Context& context, client::OperatorClient& client, const StatementOptions& options) {
    const bool spreadsheet = context.csv_style.spreadsheet || context.csv_style.decimal_comma;
    const bool csv = options.format.empty() ? spreadsheet || base::spelled(options.output).ends_with(".csv") : options.format == "csv";
    if (spreadsheet && !csv)
        return context.fail(base::invalid_argument(
            (context.csv_style.spreadsheet ? "--spreadsheet writes CSV, not " : "--decimal applies to CSV, not to ") + options.format));
    auto file = ReportFile::open(options.output == "-" ? "" : options.output, "--output", csv ? OutputFormat::csv : OutputFormat::xml);
    if (!context.take(file) || !context.use_cluster_time_zone()) return;
    const auto statement = books::statement_of(client, {options.account, options.node}, options.period);
    if (!context.take(statement)) return;
    const int version = options.format.empty() ? 8 : options.format.back() - '0';
    const auto content =
        csv ? camt::statement_csv(*statement, context.csv_style_for(file->wanted())) : camt::statement_xml(*statement, version, now_ns());
    if (!context.take(content) || (file->wanted() && !context.take(file->write(*content)))) return;
    const bool provisional = statement->last_day >= statement->today;
    if (context.json)
        return context.print({{"account", statement->account},
                              {"node", statement->node.name()},
                              {"day", statement->last_day},
                              {"first_day", statement->first_day},
                              {"provisional", provisional},
                              {"currency", statement->currency.code()},
                              {"opening_minor", statement->opening_minor},
                              {"closing_minor", statement->closing_minor},
                              {"entries", statement->entries.size()},
                              {"file", file->wanted() ? Json(file->name()) : Json()}});
    if (!file->wanted()) return say("{}", Document{*content});
    say("Wrote {}: {} {}, opening balance {}, closing balance {}.\n", file->name(), count_text(statement->entries.size()),
        statement->entries.size() == 1 ? "entry" : "entries", base::text({statement->opening_minor, statement->currency}, true),
        base::text({statement->closing_minor, statement->currency}, true));
    if (provisional) say("The day has not ended, so the statement is provisional.\n");
}

}  // namespace

void add_account_statement(CLI::App& account, Context& context) {
    auto options = std::make_shared<StatementOptions>();
    auto* command = account.add_subcommand("statement", "export the statement of a day or a period as camt.053 or CSV");
    command->add_option("account", options->account, "the account number")->required()->type_name("NUMBER");
    add_period_options(*command, options->period);
    command->add_option("--output", options->output, "the file to write (default: standard output)")->type_name("FILE");
    command->add_option("--format", options->format, "the format (default: csv for a .csv file, otherwise camt.053.001.08)")
        ->type_name("FORMAT")
        ->check(CLI::IsMember({"camt.053.001.02", "camt.053.001.04", "camt.053.001.08", "csv"}));
    command->add_option("--node", options->node, "the participant, if several have this account")->type_name("NODE");
    add_spreadsheet_options(*command, context, nullptr);
    command->callback([&context, options] { context.connected(export_statement, *options); });
}

}  // namespace indoubt::cli
