// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/participant/participant_commands.h"

#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>

#include "accounts/factory/factory.h"
#include "base/spawn.h"
#include "cli/common/confirm.h"
#include "cli/participant/rules.h"
#include "cli/participant/store_commands.h"
#include "xa/databases/verified_tls.h"

namespace indoubt::cli {
namespace {

struct ParticipantOptions {
    contract::Target target;
    std::string currency = "EUR", restart;
    bool prompt = false, yes = false;
};

base::Result<> run_restart_command(const std::string& command) {
    const auto child = base::spawn({"/bin/sh", "-c", "exec >&2\n" + command});  // Standard output is reserved for the report.
    int status = 0;
    if (!child || ::waitpid(*child, &status, 0) != *child) return base::invalid_argument("cannot run the restart command");
    if (status == 0) return base::Ok{};
    return base::invalid_argument(WIFEXITED(status) ? fmt::format("the restart command failed with exit code {}", WEXITSTATUS(status))
                                                    : fmt::format("the restart command was ended by signal {}", WTERMSIG(status)));
}

base::Result<> prompt_for_restart() {
    tell("Kill the service, start it again, and then press Enter.\n");
    pollfd input{STDIN_FILENO, POLLIN, 0};
    for (char typed = 0; stop_signal() == 0;) {
        if (::poll(&input, 1, 100) <= 0) continue;
        if (::read(STDIN_FILENO, &typed, 1) != 1) break;
        if (typed == '\n') return base::Ok{};
    }
    return base::invalid_argument("the restart was not confirmed");
}

void print_rule_results(Context& context, const contract::Probe& probe, const std::vector<contract::RuleResult>& results,
                        const base::Result<>& setup) {
    constexpr std::array<const char*, 3> keys{"passed", "failed", "not_checked"}, labels{"passed", "FAILED", "not checked"};
    std::array<int, 3> counts{};
    Json rules = Json::array();
    for (const auto& result : results) {
        const auto index = static_cast<std::size_t>(result.verdict);
        ++counts.at(index);
        rules.push_back({{"rule", result.rule}, {"status", keys.at(index)}, {"detail", result.detail}});
        if (!context.json) say("{:<19}{:<13}{}\n", result.rule, labels.at(index), result.detail);
    }
    const auto [passed, failed, not_checked] = counts;
    Json document{
        {"rules", rules}, {"passed", passed}, {"failed", failed}, {"not_checked", not_checked}, {"open_branches", probe.open_branches()}};
    if (!setup) document["error"] = error_json(setup.error());
    if (context.json)
        context.print(document);
    else
        say("{} passed, {} failed, {} not checked\n", passed, failed, not_checked);
    std::fflush(stdout);

    for (const std::string& id : probe.open_branches()) context.message("branch " + id + " may still be prepared; abort it by hand");
    if (results.back().verdict == contract::Verdict::failed && probe.moved_minor() > 0)
        context.message(fmt::format("{} was moved from {} to {} and may not have been returned", probe.amount_text(probe.moved_minor()),
                                    probe.target().from, probe.target().to));
    if (!setup) context.message(setup.error().message);
    context.exit_code = !setup ? exit_bad_input : failed > 0 ? exit_failed : exit_ok;
}

void check_participant(Context& context, const ParticipantOptions& options) {
    contract::Target target = options.target;
    const auto currency = base::Currency::parse(options.currency);
    if (!context.take(factory::check_address(target.address)) || !context.take(currency)) return;
    target.address = databases::with_verified_tls(target.address);
    target.currency = *currency;
    if (target.from == target.to || target.from.empty() || target.to.empty())
        return context.fail(base::invalid_argument("--from and --to must name two different accounts"));

    contract::Probe probe(target);
    tell("This check moves {} from {} to {} and back, and briefly holds all their funds. Use idle test accounts.\n", probe.amount_text(1),
         target.from, target.to);
    if (!confirmed(context, options.yes, "Run the check") || !context.take(probe.open())) return;
    contract::Hooks hooks;
    if (options.prompt) hooks.restart = prompt_for_restart;
    if (!options.restart.empty()) hooks.restart = [&options] { return run_restart_command(options.restart); };
    hooks.interrupted = [] { return stop_signal() != 0; };
    // The report is printed after the cleanup, so that a closed pipe cannot leave a branch prepared.
    std::vector<contract::RuleResult> results;
    hooks.report = [&results](const contract::RuleResult& result) { results.push_back(result); };
    stop_on_signal();
    const auto setup = contract::check_rules(probe, hooks);
    print_rule_results(context, probe, results, setup);
    context.ended_by = stop_signal();
}

}  // namespace

void add_participant_commands(CLI::App& app, Context& context) {
    const auto options = std::make_shared<ParticipantOptions>();
    auto* participant = add_group(app, "participant", "test, compare and repair your own service or database");
    auto* check =
        participant->add_subcommand("check", "test a service or database against the accounts contract; exits with 1 if it breaks a rule");
    check->add_option("address", options->target.address, "grpc://HOST:PORT, or a postgresql://, mariadb:// or mysql:// address")
        ->type_name("ADDRESS")
        ->required();
    check->add_option("--from", options->target.from, "a test account with funds; it pays one minor unit, such as a cent")
        ->type_name("ACCOUNT")
        ->capture_default_str();
    check->add_option("--to", options->target.to, "a second test account with funds; it returns the money")
        ->type_name("ACCOUNT")
        ->capture_default_str();
    check->add_option("--currency", options->currency, "the currency of both accounts")->type_name("CODE")->capture_default_str();
    auto* restart =
        check->add_option("--restart", options->restart, "a shell command that kills the service, starts it again and then exits")
            ->type_name("COMMAND");
    check->add_flag("--restart-prompt", options->prompt, "pause while you restart the service by hand")->excludes(restart);
    check->add_option("--timeout", options->target.timeout_s, "how long to wait for each reply, and for the service after its restart")
        ->type_name("SECONDS")
        ->check(CLI::Range(2, 3600))
        ->capture_default_str();
    check->add_flag("--yes", options->yes, "do not ask for confirmation");
    check->callback([options, &context] { check_participant(context, *options); });
    add_store_commands(*participant, context);
}

}  // namespace indoubt::cli
