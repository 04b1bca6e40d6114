// SPDX-License-Identifier: GPL-3.0-or-later
// Declares the `branches` commands and their options.
#include <memory>
#include <string>

#include "cli/common/doubts.h"
#include "cli/xa/branches.h"

namespace indoubt::cli {

namespace {

constexpr const char* transaction_id_help =
    "the id from `branches list`, the id that a server or the transaction manager prints, or the daemon's XID";
constexpr const char* transaction_filter_help =
    "a filter such as 'manager:narayana age>1h server:orders database:shop owner:app advice:certain'";

void add_log_options(CLI::App& command, BranchOptions& options) {
    auto* decisions =
        command.add_option("--decisions", options.decisions, "a directory with the log of Narayana, Atomikos or Bitronix; may be repeated")
            ->type_name("DIR")
            ->allow_extra_args(false);
    command.add_option("--copied-at", options.copied_at, "when these logs were copied from the transaction manager's machine")
        ->type_name("TIME")
        ->needs(decisions);
}

void add_server_choice(CLI::App& command, BranchOptions& options) {
    command.add_option("--server", options.server, "if several transactions match, the one with a branch at this server")
        ->type_name("NAME");
}

void add_author_options(CLI::App& command, BranchOptions& options, const std::string& reason_help) {
    command.add_option("--reason", options.reason, reason_help)->required()->type_name("TEXT");
    command.add_option("--ticket", options.ticket, "a ticket number to record with the reason")->type_name("TEXT");
}

void add_branch_resolve(CLI::App& group, Context& context, const std::shared_ptr<BranchOptions>& options) {
    auto* resolve = group.add_subcommand("resolve", "commit or roll back transactions on all servers, and verify the result");
    auto* id = resolve->add_option("id", options->id, transaction_id_help)->type_name("ID");
    auto* commit = resolve->add_flag("--commit", options->commit, "commit the transaction");
    auto* rollback = resolve->add_flag("--rollback", options->rollback, "roll back the transaction")->excludes(commit);
    resolve->add_flag("--as-advised", options->as_advised, "follow the advice, but only where it is certain")
        ->excludes(commit)
        ->excludes(rollback);
    resolve->add_option("--server", options->server, "resolve it only on this server, even if others are unreachable")->type_name("NAME");
    add_author_options(*resolve, *options, "the evidence for this outcome, to record with the decision");
    auto* filter =
        resolve->add_option("--filter", options->filter, "resolve all matching transactions instead of one; a preview is shown first")
            ->type_name("EXPR")
            ->excludes(id);
    add_doubt_options(*resolve, context, {base::DoubtKind::namesake});
    resolve->add_flag("--yes", options->yes, "do not ask for confirmation");
    add_log_options(*resolve, *options);
    resolve->callback([&context, options, id, filter] {
        if (filter->count() > 0) return resolve_matching_branches(context, *options);
        if (id->count() == 0) return context.fail(base::invalid_argument("no transaction given; use its id or --filter"));
        resolve_branches(context, *options);
    });
}

void add_branch_check(CLI::App& group, Context& context, const std::shared_ptr<BranchOptions>& options) {
    auto* check = group.add_subcommand("check", "check for old prepared transactions, as a Nagios plugin or for Prometheus");
    check->add_option("--older", options->older, "a transaction older than this is CRITICAL")->type_name("SPAN")->capture_default_str();
    check->add_option("--warn", options->warn, "a transaction older than this is a WARNING")->type_name("SPAN");
    check->add_option("--filter", options->filter, transaction_filter_help)->type_name("EXPR");
    check->add_flag("--prometheus", options->prometheus, "print metrics for a text file collector instead, and exit with 0 if that worked");
    check->footer(
        "Exit codes: 0 OK, 1 WARNING (also for a mixed outcome), 2 CRITICAL, 3 UNKNOWN (a server cannot be checked, or the arguments are "
        "invalid). It never prompts for a password.");
    check->callback([&context, options] { check_branches(context, *options); });
}

}  // namespace

void add_branch_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "branches", "inspect and resolve the prepared transactions in your databases");
    auto options = std::make_shared<BranchOptions>();

    auto* list = group->add_subcommand("list", "list the prepared transactions on all attached servers");
    add_log_options(*list, *options);
    list->add_option("--filter", options->filter, transaction_filter_help)->type_name("EXPR");
    list->callback([&context, options] { list_branches(context, *options); });

    auto* show =
        group->add_subcommand("show", "show one transaction: its decision, locks, blocked sessions, and the command for each server");
    show->add_option("id", options->id, transaction_id_help)->required()->type_name("ID");
    add_server_choice(*show, *options);
    add_log_options(*show, *options);
    show->callback([&context, options] { show_branches(context, *options); });

    add_branch_resolve(*group, context, options);

    auto* history = group->add_subcommand("history", "show who resolved what and why, also for finished transactions");
    auto* id = history->add_option("id", options->id, transaction_id_help)->type_name("ID");
    history->add_option("--limit", options->limit, "without an id, show this many of the latest entries")
        ->type_name("N")
        ->check(CLI::Range(1, 1'000'000).description(""))
        ->capture_default_str()
        ->excludes(id);
    history->callback([&context, options] { show_branch_history(context, *options); });

    auto* dismiss = group->add_subcommand("dismiss", "remove a mixed outcome from the list after you have corrected the data");
    dismiss->add_option("id", options->id, transaction_id_help)->required()->type_name("ID");
    add_server_choice(*dismiss, *options);
    add_author_options(*dismiss, *options, "how the data was corrected");
    dismiss->callback([&context, options] { dismiss_mixed_outcome(context, *options); });

    add_branch_check(*group, context, options);
}

}  // namespace indoubt::cli
