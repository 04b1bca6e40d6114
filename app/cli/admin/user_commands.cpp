// SPDX-License-Identifier: GPL-3.0-or-later
// The user commands: users, their tokens and permissions, and the four-eyes approval threshold.
#include <algorithm>
#include <optional>

#include "base/money.h"
#include "cli/admin/amount_given.h"
#include "cli/admin/removal_report.h"
#include "cli/common/context.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/report_file.h"
#include "client/api/sharing.h"

namespace indoubt::cli {

namespace {

using PeopleChange = view::UserChange::Change;

struct PersonOptions {
    std::string name, token_file, invitation, reason, above;
    std::vector<std::string> may;
    bool off = false;
};

constexpr std::pair<const char*, bool view::Person::*> permission_flags[] = {{"act", &view::Person::act},
                                                                             {"resolve", &view::Person::resolve},
                                                                             {"submit", &view::Person::submit},
                                                                             {"accounts", &view::Person::accounts},
                                                                             {"publish", &view::Person::publish},
                                                                             {"approve", &view::Person::approve},
                                                                             {"administer", &view::Person::administer}};

std::string permissions_of(const view::Person& person) {
    std::string words;
    for (const auto& [word, may] : permission_flags)
        if (person.*may) words += (words.empty() ? "" : ", ") + std::string(word);
    return words.empty() ? "read-only" : words;
}

Json person_json(const view::Person& person) {
    return {{"name", person.name},       {"act", person.act},       {"approve", person.approve},   {"administer", person.administer},
            {"resolve", person.resolve}, {"submit", person.submit}, {"accounts", person.accounts}, {"publish", person.publish}};
}

void list_users(Context& context, client::OperatorClient& client) {
    const auto people = client.people();
    if (!people) return context.fail(people.error());
    if (context.json) {
        Json above = Json::array();
        for (const auto& amount : people->second_above)
            above.push_back({{"amount_minor", amount.minor}, {"currency", amount.currency.code()}});
        return context.print({{"people", list_of(people->people, person_json)},
                              {"second_above", above},
                              {"you", person_json(people->you)},
                              {"owner", people->owner}});
    }
    Table table({{"USER"}, {"PERMISSIONS"}});
    for (const auto& person : people->people) table.row({person.name, permissions_of(person)});
    if (table.empty())
        say("No users yet. To add one: indoubtctl user add NAME --permissions act,approve --token-file FILE\n");
    else
        table.print();
    for (const auto& amount : people->second_above) say("Forced outcomes above {} require four-eyes approval.\n", base::text(amount, true));
    if (people->owner)
        say("You are using the owner token, which has all permissions.\n");
    else
        say("You are {}.\n", people->you.name);
}

base::Result<view::Person> person_of(const PersonOptions& options) {
    view::Person person{options.name, false, false, false};
    for (const std::string& right : options.may) {
        const auto* known = std::ranges::find_if(permission_flags, [&](const auto& flag) { return right == flag.first; });
        if (known != std::end(permission_flags))
            person.*known->second = true;
        else if (right != "look")
            return base::invalid_argument(
                "--permissions takes a comma-separated list of resolve, submit, accounts, publish, act, approve and administer, not \"" +
                right + "\"");
    }
    return person;
}

void change_person(Context& context, client::OperatorClient& client, const PersonOptions& options, PeopleChange what) {
    const bool makes_token = what == PeopleChange::add || what == PeopleChange::token, invites = !options.invitation.empty();
    if (makes_token && !invites && options.token_file.empty())
        return context.fail(base::invalid_argument("--token-file: a file name is required, unless you give --invitation"));
    auto file =
        ReportFile::open(invites ? options.invitation : options.token_file, invites ? "--invitation" : "--token-file", OutputFormat::token);
    if (!context.take(file)) return;
    auto person = person_of(options);
    if (!context.take(person)) return;
    view::UserChange order{what, *person, {}, context.actor, options.reason, Context::new_key()};
    std::optional<RemovalReport> removal;
    if (what == PeopleChange::remove) removal.emplace(client, client::Submitter{client::Submitter::Kind::user, options.name});
    const auto token = invites ? client::invite(client, order) : client.change_users(order);
    if (!token) return context.fail(token.error());
    if (auto written = file->write(*token + "\n"); !written)
        return context.fail({written.error().code,
                             written.error().message + ". The token was not saved; create another with `indoubtctl user rotate-token`"});
    const Json document{
        {"person", person_json(*person)}, {"token_file", nullable(options.token_file)}, {"invitation", nullable(options.invitation)}};
    if (removal) return removal->print(context, document, "Removed " + options.name + " and revoked their token.");
    if (context.json) return context.print(document);
    if (what == PeopleChange::set) return say("Permissions of {}: {}.\n", options.name, permissions_of(*person));
    if (what == PeopleChange::add) say("Added {} with permissions: {}. ", options.name, permissions_of(*person));
    if (invites)
        return say("The invitation is in {}; give this file only to {}. It works once, within seven days.\n", options.invitation,
                   options.name);
    if (what == PeopleChange::token) say("The previous token is revoked. ");
    say("The token is in {}; give this file only to {}. Usage: indoubtctl --token-file FILE ...\n", options.token_file, options.name);
}

void approval_threshold(Context& context, const PersonOptions& options) {
    const auto [number, currency] = split_amount(options.above);
    if (!currency || options.off != number.empty())
        return context.fail(
            base::invalid_argument("expected an amount with its currency, such as 1000EUR, or only the currency with --off"));
    events::Amount above{-1, *currency};
    if (!options.off) {
        const auto amount = base::parse_amount(number, *currency);
        if (!amount) return context.fail(amount.error());
        above = *amount;
    }
    auto* client = context.client();
    if (!client) return;
    const auto done = client->change_users({PeopleChange::second, {}, above, context.actor, options.reason, Context::new_key()});
    if (!done) return context.fail(done.error());
    if (context.json)
        return context.print({{"currency", currency->code()}, {"second_above_minor", options.off ? Json() : Json(above.minor)}});
    if (options.off)
        say("Forced outcomes in {} no longer require approval.\n", currency->code());
    else
        say("Forced outcomes above {} now require four-eyes approval. This applies only to {}: in a currency without a threshold, a user "
            "with the resolve or act permission can force any amount.\n",
            base::text(above, true), currency->code());
}

}  // namespace

void add_person_commands(CLI::App& app, Context& context) {
    auto* person = add_group(app, "user", "manage users, their permissions and four-eyes approval");
    auto options = std::make_shared<PersonOptions>();
    const auto command = [&](const char* name, const char* help, PeopleChange what) {
        auto* one = person->add_subcommand(name, help);
        one->add_option("name", options->name, "the user's name, as shown in the audit log")->required()->type_name("NAME");
        if (what == PeopleChange::add || what == PeopleChange::set)
            one->add_option(
                   "--permissions", options->may,
                   "comma-separated list of resolve, submit, accounts, publish, act (which includes those four), approve and administer; "
                   "look means read-only")
                ->delimiter(',')
                ->type_name("LIST")
                ->required(what == PeopleChange::set);  // omitting it would revoke every permission
        if (what == PeopleChange::add || what == PeopleChange::token) {
            one->add_option("--token-file", options->token_file, "a new file to write the token to; the token cannot be retrieved later")
                ->type_name("FILE");
            one->add_option("--invitation", options->invitation, "instead, a new file for an invitation to the shared cluster")
                ->type_name("FILE")
                ->excludes("--token-file");
        }
        one->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
        one->callback([&context, options, what] { context.connected(change_person, *options, what); });
    };
    person->add_subcommand("list", "list the users and the approval thresholds")->callback([&context] { context.connected(list_users); });
    command("add", "add a user and create their token", PeopleChange::add);
    command("set", "replace a user's permissions", PeopleChange::set);
    command("remove", "remove a user and revoke their token", PeopleChange::remove);
    command("rotate-token", "create a new token for a user and revoke the old one", PeopleChange::token);
    auto* above = person->add_subcommand("approval-threshold", "require four-eyes approval for forced outcomes above an amount");
    above->add_option("amount", options->above, "an amount and its currency, such as 1000EUR; with --off, only the currency")
        ->required()
        ->type_name("AMOUNT");
    above->add_flag("--off", options->off, "remove the threshold for this currency");
    above->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
    above->callback([&context, options] { approval_threshold(context, *options); });
}

}  // namespace indoubt::cli
