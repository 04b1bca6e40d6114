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
#include "cli/admin/application_commands.h"
#include "cli/admin/doctor_command.h"
#include "cli/admin/silence_commands.h"
#include "cli/common/context.h"
#include "cli/common/table_options.h"
#include "cli/payments/business_commands.h"
#include "client/api/running.h"
#include "cli/help/examples.h"
#include "cli/common/output.h"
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
        "Unless an option or a variable names a cluster, indoubtctl uses the current context, or else the only cluster running on this machine.",
        "indoubtctl"};
    app.fallthrough();
    app.require_subcommand(1);
    app.add_option("--connect", context.connect, "the cluster address, HOST:PORT or unix:PATH; repeat it for a failover list")
        ->type_name("ADDRESS")
        ->allow_extra_args(false);
    app.add_option("--cluster", context.cluster_file, "the cluster.json of a cluster on several hosts; connects with TLS to its gateways, "
                                                      "or to the --connect addresses")
        ->type_name("FILE");
    app.add_option("--context", context.saved_name, "a saved connection; see `indoubtctl context`")->type_name("NAME")->excludes("--connect", "--cluster")->check([](const std::string& name) { return std::string(name.empty() ? "the value is empty" : ""); });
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
        "Each command has its own help, for example: indoubtctl help tx resolve");
    context.actor = user_name();
    app.parse_complete_callback([&] {
        // A context is saved from options alone, and takes precedence over the variable.
        const char* file = std::getenv(indoubt::client::cluster_variable);
        if (file && app.count("--cluster") == 0 && context.saved_name.empty() && !app.got_subcommand("context")) context.cluster_file = file;
    });

    using Add = void (*)(CLI::App&, Context&);
    const auto add_job = [&](const char* heading, std::initializer_list<Add> commands) {
        const std::size_t before = app.get_subcommands({}).size();
        for (const Add add : commands) add(app, context);
        const std::vector<CLI::App*> all = app.get_subcommands({});
        for (std::size_t i = before; i < all.size(); ++i) all[i]->group(heading);
    };
    add_job("Commands to make payments", {add_payment_commands, add_scheduled_commands, add_loan_commands, add_securities_commands, add_type_commands});
    add_job("Commands to find and resolve payments", {add_story_commands, add_cancel_command, add_transaction_commands, add_review_commands, add_risk_commands});
    add_job("Commands to keep the books", {add_account_commands, add_books_commands, add_reconcile_command, add_difference_commands, add_settle_commands});
    add_job("Commands to monitor", {add_status_command, add_alerts_command, add_rule_commands, add_silence_commands, add_report_commands, add_audit_command, add_event_commands});
    add_job("Commands to connect brokers", {add_subscription_commands, add_publish_command, add_consume_command});
    add_job("Commands to recover XA transactions", {add_database_commands, add_branch_commands});
    add_job("Commands to administer a cluster", {add_context_commands, add_cluster_commands, add_participant_commands, add_person_commands, add_application_commands, add_backup_commands, add_doctor_command, add_recovery_commands, add_log_commands, add_node_commands});
    add_job("Commands to teach and test", {add_traffic, add_lesson_commands, add_simulate_command, add_explore_command, add_cost_command, add_ready_command, add_bench_commands});
    app.get_subcommand("fault")->group("Commands to teach and test");
    add_job("Commands for help", {add_manual_commands});
    add_list_outputs(app, context);
    add_examples(app);
    indoubt::arguments::read_integers_as_decimal(app);

    context.words.assign(argv, argv + argc);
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
        if (context.list_file) context.take(context.list_file->write({}));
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
