// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/application_commands.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "cli/admin/amount_given.h"
#include "cli/admin/removal_report.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "client/api/application_calls.h"

namespace indoubt::cli {

namespace {

using ApplicationAction = rpcs::ApplicationChange::Change;
using ApplicationRole = rpcs::Application::Role;

// Whatever is empty or zero was not given.
struct ApplicationOptions {
    std::string name, collect, limit, daily, token_file, reason;
    std::vector<std::string> accounts;
    std::uint32_t rate = 0;
    bool pay = false, adopt = false;
};

std::string role_word(const rpcs::Application& application) { return application.role == ApplicationRole::pay ? "pay" : "collect"; }

Json application_json(const rpcs::Application& application) {
    const auto amount = [](const base::Amount& limit) {
        return limit.currency.empty() ? Json() : Json{{"amount_minor", limit.minor}, {"currency", limit.currency.code()}};
    };
    const auto account = [](const rpcs::ApplicationAccount& each) { return Json{{"node", each.node.name()}, {"account", each.account}}; };
    return {
        {"name", application.name},           {"role", role_word(application)},     {"accounts", list_of(application.accounts, account)},
        {"limit", amount(application.limit)}, {"daily", amount(application.daily)}, {"rate", application.rate}};
}

std::string grant_sentence(const rpcs::Application& application) {
    std::string sentence = application.role == ApplicationRole::pay ? "It pays from " : "It collects into ";
    sentence += join(client::account_names(application), ", ");
    if (!application.limit.currency.empty()) sentence += ", up to " + base::text(application.limit, true) + " a payment";
    if (!application.daily.currency.empty()) sentence += ", up to " + base::text(application.daily, true) + " a day";
    return sentence + ".";
}

void show_applications(Context& context, client::OperatorClient& client) {
    const auto applications = client::list_applications(client);
    if (!context.take(applications)) return;
    if (context.json) return context.print({{"applications", list_of(*applications, application_json)}});
    if (applications->empty())
        return say("No applications yet. To add one: indoubtctl application add NAME --accounts ACCOUNT --pay --token-file FILE\n");
    const auto amount = [](const base::Amount& limit) { return limit.currency.empty() ? "-" : base::text(limit, true); };
    Table table({{"APPLICATION"},
                 {"ROLE"},
                 {"PER PAYMENT", Align::right},
                 {"PER DAY", Align::right},
                 {"CALLS/S", Align::right},
                 {"ACCOUNTS", Align::left, 0}});
    for (const rpcs::Application& each : *applications)
        table.row({each.name, role_word(each), amount(each.limit), amount(each.daily), count_text(each.rate),
                   join(client::account_names(each), ", ")});
    table.print();
}

base::Result<base::Amount> application_limit(const std::string& option, const std::string& text) {
    if (text == "none") return base::Amount{};
    const auto [number, currency] = split_amount(text);
    if (!currency || number.empty()) return base::invalid_argument(option + ": expected an amount with its currency, such as 500.00EUR");
    auto amount = base::parse_amount(number, *currency);
    if (!amount) return base::invalid_argument(option + ": " + amount.error().message.english());
    return amount;
}

// The service replaces the whole grant, so `set` starts from the current one.
base::Result<rpcs::Application> wanted_application(client::OperatorClient& client, const ApplicationOptions& options,
                                                   ApplicationAction action) {
    rpcs::Application wanted{options.name};
    if (action == ApplicationAction::set) {
        const auto applications = client::list_applications(client);
        if (!applications) return applications.error();
        const auto current = std::ranges::find(*applications, options.name, &rpcs::Application::name);
        if (current == applications->end())
            return base::not_found("there is no application " + options.name + "; see `indoubtctl application list`");
        wanted = *current;
    }
    if (options.pay) wanted.role = ApplicationRole::pay;
    if (!options.collect.empty()) wanted.role = ApplicationRole::collect;
    if (!options.accounts.empty()) client::set_accounts(wanted, options.accounts);
    if (options.rate != 0) wanted.rate = options.rate;
    for (const auto& [option, text, limit] :
         {std::tuple{"--collect", &options.collect, &wanted.limit}, std::tuple{"--limit", &options.limit, &wanted.limit},
          std::tuple{"--daily", &options.daily, &wanted.daily}}) {
        if (text->empty()) continue;
        const auto amount = application_limit(option, *text);
        if (!amount) return amount.error();
        *limit = *amount;
    }
    if (action == ApplicationAction::add && wanted.role == ApplicationRole::none)
        return base::invalid_argument("an application needs a role: give --pay or --collect LIMIT");
    if (wanted.role == ApplicationRole::collect && (wanted.limit.currency.empty() || wanted.daily.currency.empty()))
        return base::invalid_argument("an application that collects needs both limits, as in --collect 500.00EUR --daily 20000.00EUR");
    return wanted;
}

void apply_application_change(Context& context, client::OperatorClient& client, const ApplicationOptions& options,
                              ApplicationAction action) {
    const bool makes_token = action == ApplicationAction::add || action == ApplicationAction::token;
    if (makes_token && options.token_file.empty()) return context.fail(base::invalid_argument("--token-file: a file name is required"));
    const auto wanted = wanted_application(client, options, action);
    if (!context.take(wanted)) return;
    auto file = ReportFile::open(options.token_file, "--token-file", OutputFormat::token);
    if (!context.take(file)) return;
    std::optional<RemovalReport> removal;
    if (action == ApplicationAction::remove) removal.emplace(client, client::Submitter{client::Submitter::Kind::application, options.name});
    const auto changed = client::change_application(client, {action, *wanted, options.adopt, context.actor, options.reason});
    if (!context.take(changed)) return;
    if (const auto written = file->write(changed->token + "\n"); !written)
        return context.fail(
            {written.error().code,
             written.error().message + ". The token was not saved; create another with `indoubtctl application rotate-token`"});
    const Json document{{"application", removal ? Json{{"name", options.name}} : application_json(changed->application)},
                        {"token_file", nullable(options.token_file)}};
    if (removal) return removal->print(context, document, "Removed " + options.name + " and revoked its token.");
    if (context.json) return context.print(document);
    if (action == ApplicationAction::set) return say("Changed {}. {}\n", options.name, grant_sentence(changed->application));
    if (action == ApplicationAction::add)
        say("Added {}. {}\n", options.name, grant_sentence(changed->application));
    else
        say("The previous token is revoked. ");
    say("The token is in {}; it cannot be retrieved later.\n", options.token_file);
}

void add_grant_options(CLI::App& command, ApplicationOptions& options, bool adds) {
    const auto given = [](const std::string& value) { return std::string(value.empty() ? "the value is empty" : ""); };
    command.add_option("--accounts", options.accounts, "comma-separated list of its customer accounts, at most 64")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->type_name("LIST")
        ->check(given)
        ->required(adds);
    command.add_flag("--pay", options.pay, "it pays from its accounts");
    command
        .add_option("--collect", options.collect,
                    "it collects into its accounts, up to this amount a payment, such as 500.00EUR; the payers' consent is not checked")
        ->type_name("LIMIT")
        ->check(given)
        ->excludes("--pay");
    command.add_option("--limit", options.limit, "the most that one payment of a paying application may be, or none")
        ->type_name("AMOUNT")
        ->check(given)
        ->excludes("--collect");
    command.add_option("--daily", options.daily, "the most that its payments may add up to in a day, or none; --collect requires it")
        ->type_name("AMOUNT")
        ->check(given);
    command.add_option("--rate", options.rate, "the calls a second that each gateway allows it (at first 100)")
        ->type_name("N")
        ->check(CLI::Range(std::uint32_t{1}, rpcs::application_rate_max));
    if (adds) command.add_flag("--adopt", options.adopt, "take over the payments and keys of an earlier application of this name");
}

}  // namespace

void add_application_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "application", "manage applications, whose tokens are bound to accounts");
    auto options = std::make_shared<ApplicationOptions>();
    const auto command = [&](const char* name, const char* help, ApplicationAction action) {
        auto* one = group->add_subcommand(name, help);
        one->add_option("name", options->name, "the application's name: up to 20 lower-case letters, digits or hyphens")
            ->required()
            ->type_name("NAME");
        if (action == ApplicationAction::add || action == ApplicationAction::set)
            add_grant_options(*one, *options, action == ApplicationAction::add);
        if (action == ApplicationAction::add || action == ApplicationAction::token)
            one->add_option("--token-file", options->token_file, "a new file to write the token to; the token cannot be retrieved later")
                ->type_name("FILE")
                ->required();
        one->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
        one->callback([&context, options, action] { context.connected(apply_application_change, *options, action); });
    };
    group->add_subcommand("list", "list the applications with their accounts and limits")->callback([&context] {
        context.connected(show_applications);
    });
    command("add", "add an application and create its token", ApplicationAction::add);
    command("set", "change an application's role, accounts or limits; what you omit stays", ApplicationAction::set);
    command("remove", "remove an application and revoke its token", ApplicationAction::remove);
    command("rotate-token", "create a new token for an application and revoke the old one", ApplicationAction::token);
}

}  // namespace indoubt::cli
