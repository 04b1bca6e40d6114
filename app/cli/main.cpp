// SPDX-License-Identifier: GPL-3.0-or-later
// indoubtctl: the console's operations for scripts and terminals, over the same interface.
// Exit codes: 0 done, 1 the cluster's state or a check says no, 2 bad input, wrong usage or nobody there.
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "arguments/decimal_integers.h"
#include "base/utf8.h"
#include "base/version.h"
#include "cli/accounts/statement_commands.h"
#include "cli/admin/silence_commands.h"
#include "cli/common/context.h"
#include "cli/payments/business_commands.h"
#include "client/api/running.h"
#include "cli/help/examples.h"
#include "cli/common/output.h"
#include "cli/help/standard_names.h"
#include "cli/common/usage.h"
#include "cli/feed/feed_commands.h"
#include "cli/hosts/cluster_commands.h"
#include "cli/participant/participant_commands.h"
#include "cli/payments/risk_commands.h"
#include "cli/xa/branches.h"

namespace {

// Services and cron have no USER; an order is to bear a person's name all the same.
std::string user_name() {
    if (const char* user = std::getenv("USER"); user && *user && indoubt::base::valid_utf8(user)) return user;
    const passwd* entry = ::getpwuid(::geteuid());
    return entry && entry->pw_name && *entry->pw_name ? entry->pw_name : "uid " + std::to_string(::geteuid());
}

}  // namespace

int main(int argc, char** argv) {
    using namespace indoubt::cli;
    keep_standard_streams();
    std::signal(SIGXFSZ, SIG_IGN);  // who writes says why it cannot go on
    std::setlocale(LC_ALL, "");
    Context context;
    CLI::App app{
        "Operate an Indoubt cluster: submit and inspect payments, resolve stuck ones, inject faults, and run simulations.\n"
        "Without --connect or --cluster, indoubtctl uses the cluster in INDOUBT_CONNECT, or else the only cluster running on this machine.",
        "indoubtctl"};
    app.fallthrough();
    app.require_subcommand(1);
    app.add_option("--connect", context.connect, "the cluster address, HOST:PORT or unix:PATH; repeat it for a failover list")
        ->type_name("ADDRESS")
        ->allow_extra_args(false);
    app.add_option("--cluster", context.cluster_file, "the cluster.json of a cluster on several hosts; connects with TLS to its gateways, "
                                                      "or to the --connect addresses")
        ->type_name("FILE")
        ->envname(indoubt::client::cluster_variable);
    app.add_option("--token-file", context.token_file, "a file with your user token, or with the owner token of an unregistered cluster; other users must not be "
                                                       "able to read it")->type_name("FILE");
    app.add_flag("--json", context.json, "print one JSON document on stdout, and messages on stderr");
    app.add_option("--as,--actor", context.actor, "the name to record with actions and payments (default: your login name; ignored with "
                                                  "a user token)")
        ->type_name("NAME")
        ->envname("INDOUBT_ACTOR");
    app.set_version_flag("--version", std::string("indoubtctl ") + indoubt::base::version_text());
    app.footer(
        "Environment:\n"
        "  INDOUBT_CONNECT     the default for --connect\n"
        "  INDOUBT_CLUSTER     the default for --cluster\n"
        "  INDOUBT_TOKEN_FILE  the default for --token-file\n"
        "  INDOUBT_ACTOR       the default for --as\n"
        "Exit codes: 0 success, 1 rejected by the cluster or a check failed, 2 invalid input or cluster unreachable.\n"
        "Each command has its own --help, for example: indoubtctl tx resolve --help");
    context.actor = user_name();

    add_payment_commands(app, context);
    add_type_commands(app, context);
    add_story_commands(app, context);
    add_scheduled_commands(app, context);
    add_review_commands(app, context);
    add_loan_commands(app, context);
    add_transaction_commands(app, context);
    add_risk_commands(app, context);
    add_node_commands(app, context);
    add_cluster_commands(app, context);
    add_participant_commands(app, context);
    add_alerts_command(app, context);
    add_rule_commands(app, context);
    add_silence_commands(app, context);
    add_audit_command(app, context);
    add_person_commands(app, context);
    add_report_commands(app, context);
    add_event_commands(app, context);
    add_subscription_commands(app, context);
    add_publish_command(app, context);
    add_log_commands(app, context);
    add_backup_commands(app, context);
    add_consume_command(app, context);
    add_account_commands(app, context);
    add_reconcile_command(app, context);
    add_difference_commands(app, context);
    add_settle_commands(app, context);
    add_simulate_command(app, context);
    add_lesson_commands(app, context);
    add_cost_command(app, context);
    add_ready_command(app, context);
    add_database_commands(app, context);
    add_branch_commands(app, context);
    add_explore_command(app, context);
    add_bench_commands(app, context);
    add_manual_commands(app, context);
    add_examples(app);
    indoubt::arguments::read_integers_as_decimal(app);

    context.words = with_standard_names(app, std::vector<std::string>(argv, argv + argc));
    // Whatever it is for: it would end in a log, a table or a message to the cluster, and none of them takes it.
    for (int i = 1; i < argc; ++i) {
        if (indoubt::base::valid_utf8(argv[i])) continue;
        context.json = std::any_of(argv + 1, argv + argc, [](const char* word) { return std::string_view(word) == "--json"; });
        context.fail(indoubt::base::invalid_argument("argument " + std::to_string(i) + " is not valid UTF-8; check the encoding of your "
                                                                                       "terminal or script"));
        return finish_output(exit_code_for_monitoring(context, context.exit_code, "an argument is not valid UTF-8"));
    }
    app.failure_message([](const CLI::App* program, const CLI::Error& error) { return text_for(stderr, Lines{"indoubtctl: " + explain(*program, error) + "\n"}); });
    try {
        app.parse(std::vector<std::string>(context.words.rbegin(), context.words.rend() - 1));  // CLI11 takes them in reverse
    } catch (const CLI::ParseError& error) {
        const int code = app.exit(error);  // prints help, version or what is wrong
        if (code == 0) return finish_output(exit_ok);
        // Parsing broke off before it may have come to --json: the words themselves are asked.
        if (std::any_of(argv + 1, argv + argc, [](const char* word) { return std::string_view(word) == "--json"; }))
            context.print({{"error", error_json(indoubt::base::invalid_argument(explain(app, error)))}});
        return finish_output(exit_code_for_monitoring(context, exit_bad_input, explain(app, error)));
    } catch (const std::system_error& error) {
        if (std::ferror(stdout) == 0) throw;  // not of printing
        context.exit_code = exit_bad_input;
    }
    const int code = finish_output(context.exit_code);
    if (context.ended_by != 0) {
        std::signal(context.ended_by, SIG_DFL);
        std::raise(context.ended_by);
    }
    return std::ferror(stdout) != 0 ? exit_code_for_monitoring(context, code, {}) : code;
}
