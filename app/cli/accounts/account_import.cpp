// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl account import`: opens the accounts of a CSV file or a workbook.
#include "cli/accounts/accounts.h"
#include "cli/common/confirm.h"
#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "client/import/account_list.h"

namespace indoubt::cli {
namespace {

struct AccountImportOptions {
    workload::TableFile file;
    bool dry_run = false, yes = false;
};

void print_account_plan(const Context& context, const workload::AccountPlan& plan, const std::vector<Text>& warnings) {
    Table table({{"ACCOUNT"}, {"HOLDER"}, {"NODE"}, {"BALANCE", Align::right}});
    Json accounts = Json::array();
    for (const auto& [node, line] : plan.to_open) {
        table.row({line.name(), line.holder, node.name(), money(line.posted_minor, line.currency)});
        accounts.push_back({{"account", line.name()},
                            {"holder", line.holder},
                            {"node", node.name()},
                            {"currency", line.currency.code()},
                            {"posted_minor", line.posted_minor}});
    }
    if (context.json) return context.print({{"accounts", std::move(accounts)}, {"existing", plan.existing}, {"warnings", warnings}});
    if (!table.empty()) table.print();
    say("{}\n", workload::plan_text(plan));
}

void import_accounts(Context& context, client::OperatorClient& client, const AccountImportOptions& options) {
    workload::TableFile file = options.file;
    const auto plan = read_tables(context, {&file}, [&] { return workload::plan_account_file(client, file); });
    if (!plan) return;
    print_notes(context, file.notes);
    if (options.dry_run) return print_account_plan(context, *plan, file.notes);
    if (!context.json) say("{}\n", workload::plan_text(*plan).english());
    if (!plan->to_open.empty() && !confirmed(context, options.yes, "Open the new accounts")) return;
    const auto opened = workload::open_planned(client, *plan, context.actor);
    if (!context.take(opened)) return;
    if (context.json) return context.print({{"opened", *opened}, {"existing", plan->existing}, {"warnings", file.notes}});
    say("Accounts opened: {}.\n", *opened);
}

}  // namespace

void add_account_import(CLI::App& account, Context& context) {
    auto options = std::make_shared<AccountImportOptions>();
    auto* command = account.add_subcommand("import", "open the accounts of a CSV file or a workbook");
    command->add_option("file", options->file.path, "a file with the columns account, holder, bank, currency and optionally balance")
        ->required()
        ->type_name("FILE");
    command->add_flag("--dry-run", options->dry_run, "only show the accounts that would be opened");
    command->add_flag("--yes", options->yes, "do not ask for confirmation");
    add_table_options(*command, context, options->file.answers, false);
    command->callback([&context, options] { context.connected(import_accounts, *options); });
}

}  // namespace indoubt::cli
