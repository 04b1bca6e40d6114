// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl account statement`
#include <memory>

#include "base/spelling.h"
#include "cli/accounts/statement_commands.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "client/api/statement_calls.h"
#include "events/likeness.h"
#include "payments/camt/statement_writer.h"

namespace indoubt::cli {
namespace {

struct StatementOptions {
    std::string account, node, day = "today", output, format;
};

base::Result<statements::LedgerStatement> statement_of_day(client::OperatorClient& client, const StatementOptions& options) {
    auto account = statement_account(client, options.account, options.node);
    if (!account) return account;
    const events::Day today = events::day_of(account->today).value_or(0);
    const std::string word = base::spelled(options.day);
    const auto day = word == "today" ? today : word == "yesterday" ? today - 1 : events::day_of(word);
    if (!day) return base::invalid_argument("--day: \"" + options.day + "\" is not today, yesterday or a date such as 2026-11-20");
    const std::string date = events::date_text(*day);
    if (*day > today) return base::invalid_argument("--day: " + date + " is in the future");
    auto statement = client.statement_calls().statement({account->account, account->node.name(), date, date});
    if (statement && statement->opened_on > date)
        return base::invalid_argument("--day: the account was not opened until " + statement->opened_on);
    return statement;
}

void export_statement(Context& context, client::OperatorClient& client, const StatementOptions& options) {
    const bool csv = options.format.empty() ? base::spelled(options.output).ends_with(".csv") : options.format == "csv";
    auto file = ReportFile::open(options.output == "-" ? "" : options.output, "--output", csv ? OutputFormat::csv : OutputFormat::xml);
    if (!context.take(file)) return;
    const auto statement = statement_of_day(client, options);
    if (!context.take(statement)) return;
    const int version = options.format.empty() ? 8 : options.format.back() - '0';
    const auto content = csv ? camt::statement_csv(*statement) : camt::statement_xml(*statement, version, now_ns());
    if (!context.take(content) || (file->wanted() && !context.take(file->write(*content)))) return;
    const bool provisional = statement->last_day >= statement->today;
    if (context.json)
        return context.print({{"account", statement->account},
                              {"node", statement->node.name()},
                              {"day", statement->last_day},
                              {"provisional", provisional},
                              {"currency", statement->currency.code()},
                              {"opening_minor", statement->opening_minor},
                              {"closing_minor", statement->closing_minor},
                              {"entries", statement->entries.size()},
                              {"file", file->wanted() ? Json(file->name()) : Json()}});
    if (!file->wanted()) return say("{}", Lines{*content});
    say("Wrote {}: {} {}, opening balance {}, closing balance {}.\n", file->name(), count_text(statement->entries.size()),
        statement->entries.size() == 1 ? "entry" : "entries", base::text({statement->opening_minor, statement->currency}, true),
        base::text({statement->closing_minor, statement->currency}, true));
    if (provisional) say("The day has not ended, so the statement is provisional.\n");
}

}  // namespace

base::Result<statements::LedgerStatement> statement_account(client::OperatorClient& client, const std::string& account,
                                                            const std::string& node) {
    constexpr const char* distant_day = "2200-01-01";
    return client.statement_calls().statement({account, node, distant_day, distant_day});
}

void add_account_statement(CLI::App& account, Context& context) {
    auto options = std::make_shared<StatementOptions>();
    auto* command = account.add_subcommand("statement", "export the statement of one day as camt.053 or CSV");
    command->add_option("account", options->account, "the account number")->required()->type_name("NUMBER");
    command->add_option("--day", options->day, "today (the default), yesterday or YYYY-MM-DD, in the cluster's time zone")
        ->type_name("DAY");
    command->add_option("--output", options->output, "the file to write (default: standard output)")->type_name("FILE");
    command->add_option("--format", options->format, "the format (default: csv for a .csv file, otherwise camt.053.001.08)")
        ->type_name("FORMAT")
        ->check(CLI::IsMember({"camt.053.001.02", "camt.053.001.04", "camt.053.001.08", "csv"}));
    command->add_option("--node", options->node, "the participant, if several have this account")->type_name("NODE");
    command->callback([&context, options] { context.connected(export_statement, *options); });
}

}  // namespace indoubt::cli
