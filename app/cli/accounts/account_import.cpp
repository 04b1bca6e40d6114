// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl account import`: opens the accounts of a CSV file.
#include "cli/accounts/accounts.h"
#include "cli/common/confirm.h"
#include "cli/common/render.h"
#include "client/import/account_list.h"

namespace indoubt::cli {
namespace {

struct AccountImportOptions {
    std::string file;
    bool yes = false;
};

void import_accounts(Context& context, client::OperatorClient& client, const AccountImportOptions& options) {
    const auto plan = workload::plan_account_file(client, options.file);
    if (!context.take(plan)) return;
    if (!context.json) say("{}\n", workload::plan_text(*plan).english());
    if (!plan->to_open.empty() && !confirmed(context, options.yes, "Open the new accounts")) return;
    const auto opened = workload::open_planned(client, *plan, context.actor);
    if (!context.take(opened)) return;
    if (context.json) return context.print({{"opened", *opened}, {"existing", plan->existing}});
    say("Accounts opened: {}.\n", *opened);
}

}  // namespace

void add_account_import(CLI::App& account, Context& context) {
    auto options = std::make_shared<AccountImportOptions>();
    auto* command = account.add_subcommand("import", "open the accounts of a CSV file");
    command->add_option("file", options->file, "a file with the columns account, holder, bank, currency and optionally balance")
        ->required()
        ->type_name("FILE");
    command->add_flag("--yes", options->yes, "do not ask for confirmation");
    command->callback([&context, options] { context.connected(import_accounts, *options); });
}

}  // namespace indoubt::cli
