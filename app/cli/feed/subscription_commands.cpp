// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl subscription`: named positions in the event feed.
#include <algorithm>
#include <memory>

#include "base/shell_command.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/time_given.h"
#include "cli/feed/feed_commands.h"
#include "cli/feed/webhook_flags.h"
#include "client/api/feed_calls.h"
#include "messaging/delivery/webhook_sink.h"
#include "messaging/outbox/position.h"
#include "messaging/outbox/subscription_text.h"
#include "view/fold/written_time.h"

namespace indoubt::cli {
namespace {

using outbox::SubscriptionAction;

struct SubscriptionOptions {
    outbox::SubscriptionChange change;
    std::string start = "now", reason, secret_file;
    bool removes_webhook = false;
};

Json blocking_event_json(const outbox::BlockingEvent& event) {
    if (event.id.empty()) return {};
    return {{"id", event.id},
            {"subject", nullable(event.subject)},
            {"http_status", event.http_status == 0 ? Json() : Json(event.http_status)},
            {"attempts", event.attempts}};
}

Json subscription_json(const outbox::Subscription& subscription) {
    const bool unknown = outbox::lag_unknown(subscription);
    return {{"name", subscription.name},
            {"state", std::string(outbox::state_name(subscription.state))},
            {"types", subscription.types},
            {"full", subscription.full},
            {"partition_by_payment", subscription.partition_by_payment},
            {"webhook", nullable(subscription.webhook)},
            {"parallel", subscription.parallel == 0 ? Json() : Json(subscription.parallel)},
            {"content_type", nullable(subscription.content_type)},
            {"application", nullable(subscription.application)},
            {"blocking_event", blocking_event_json(subscription.blocking_event)},
            {"position", subscription.position},
            {"lag_ns", unknown ? Json() : Json(subscription.lag_ns)},
            {"records_behind", unknown ? Json() : Json(subscription.records_behind)},
            {"unread_nodes", subscription.unread_nodes},
            {"acknowledged", nullable(subscription.acknowledged_ns)},
            {"last_error", nullable(subscription.last_error.english())}};
}

void list_subscriptions(Context& context, client::OperatorClient& client) {
    const auto list = client.feed().subscriptions();
    if (!context.take(list)) return;
    if (context.json) return context.print({{"subscriptions", list_of(*list, subscription_json)}});
    if (list->empty()) return say("No subscriptions. `indoubtctl subscription add NAME` adds one.\n");
    Table table({{"SUBSCRIPTION"},
                 {"STATE"},
                 {"LAG", Align::right},
                 {"RECORDS BEHIND", Align::right},
                 {"TYPES"},
                 {"DATA"},
                 {"LAST ERROR", Align::left, 0}});
    for (const auto& one : *list)
        table.row({one.name, std::string(outbox::state_name(one.state)), outbox::lag_text(one),
                   outbox::lag_unknown(one) ? "-" : count_text(one.records_behind), one.types.empty() ? "all" : join(one.types, ", "),
                   outbox::data_text(one).english(), one.last_error.empty() ? "-" : one.last_error.english()});
    table.print();
    for (const auto& one : *list) {
        if (!one.webhook.empty())
            say("The cluster posts {} to {}{}.\n", one.name, one.webhook,
                one.parallel > 1 ? ", with up to " + std::to_string(one.parallel) + " requests at once" : "");
        if (one.blocking_event.id.empty()) continue;
        say("Subscription {} waits for {}.\n", one.name, outbox::blocking_text(one.blocking_event).english());
        if (one.state == outbox::SubscriptionState::failing)
            say("To continue without it: {}\n",
                base::command_text("indoubtctl subscription skip {} {} --reason TEXT", one.name, one.blocking_event.id));
    }
}

base::Result<> set_subscription_start(outbox::SubscriptionChange& change, const std::string& text) {
    const std::string option = change.action == SubscriptionAction::add ? "--since" : "--to";
    if (view::read_time(text)) {
        const auto time = time_given(option, text, Meant::begin);
        if (!time) return base::invalid_argument(option + ": " + text + " is in the future; use an earlier time, or now");
        change.from_ns = std::max<std::int64_t>(*time, 1);
    } else if (text == "now" || (!text.empty() && outbox::parse_position(text))) {
        change.position = text;
    } else {
        return base::invalid_argument(option + ": \"" + text +
                                      "\" is not start, now, a time such as 2026-11-20T09:15:30Z, or a feed position");
    }
    return base::Ok{};
}

void change_subscription(Context& context, client::OperatorClient& client, const SubscriptionOptions& options, const char* verb) {
    outbox::SubscriptionChange change = options.change;
    const bool adds = change.action == SubscriptionAction::add;
    if ((adds || change.action == SubscriptionAction::rewind) && !context.take(set_subscription_start(change, options.start))) return;
    if (change.action == SubscriptionAction::set_webhook && change.webhook.url.empty() != options.removes_webhook)
        return context.fail(base::invalid_argument("give either --webhook or --no-webhook"));
    if (!options.secret_file.empty()) {
        const auto secret = delivery::read_webhook_secret(options.secret_file);
        if (!context.take(secret)) return;
        change.webhook.secret = *secret;
    }
    const auto changed = client.feed().change(change, {context.actor, options.reason});
    if (!context.take(changed)) return;
    if (changed->state == outbox::SubscriptionState::blocked && change.action != SubscriptionAction::remove)
        context.message("the subscription is blocked: " + changed->last_error.english());
    if (context.json) return context.print({{"subscription", subscription_json(*changed)}});
    if (change.action == SubscriptionAction::skip)
        return say("{} event {} of subscription {}. The destination may have received it before.\n", verb, change.event_id, changed->name);
    say("{} subscription {}.\n", verb, changed->name);
    if (adds && changed->full) say("Its events contain names and full account numbers. This is recorded in the audit log.\n");
    if (change.action == SubscriptionAction::rewind && changed->state == outbox::SubscriptionState::paused)
        say("It is still paused. To resume it: {}\n", base::command_text("indoubtctl subscription resume {}", changed->name));
}

}  // namespace

void add_subscription_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "subscription", "manage subscriptions, which store how far the event feed has been published");
    auto options = std::make_shared<SubscriptionOptions>();
    const auto add_change = [&](const char* name, SubscriptionAction action, const char* verb, const char* help) {
        auto* command = group->add_subcommand(name, help);
        command->add_option("name", options->change.name, "the name of the subscription")->required()->type_name("NAME");
        command->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
        command->callback([&context, options, action, verb] {
            options->change.action = action;
            context.connected(change_subscription, *options, verb);
        });
        return command;
    };

    auto* add = add_change("add", SubscriptionAction::add, "Added", "add a subscription");
    add->add_option("--since", options->start, "where it begins: start, now (the default), a time or a feed position")->type_name("WHERE");
    add->add_option("--type", options->change.types, "only events of this type, such as payment.committed; may be repeated")
        ->type_name("TYPE")
        ->delimiter(',')
        ->allow_extra_args(false);
    add->add_flag("--full", options->change.full, "include names and full account numbers; this is recorded in the audit log");
    add->add_flag("--partition-by-payment", options->change.partition_by_payment,
                  "give all events of a payment and of its follow-ups the same partition key");
    add->add_option("--application", options->change.application, "only the events of this application's payments")
        ->type_name("NAME")
        ->check([](const std::string& name) { return name.empty() ? "the name of an application is required" : ""; });
    auto* set = add_change("set", SubscriptionAction::set_webhook, "Changed", "replace or remove the webhook of a subscription");
    for (auto* command : {add, set}) {
        auto* url = command->add_option("--webhook", options->change.webhook.url, "the cluster itself posts the events to this URL")
                        ->type_name("URL");
        url->needs(command->add_option("--secret-file", options->secret_file, "a file with the secret that signs the requests")
                       ->type_name("FILE")
                       ->needs(url));
        for (auto* flag :
             add_webhook_flags(*command, options->change.webhook, command == add ? "8 for an application, otherwise 1" : "unchanged"))
            flag->needs(url);
    }
    set->add_flag("--no-webhook", options->removes_webhook, "remove the webhook, and keep the position");
    group->add_subcommand("list", "list the subscriptions with their state and lag")->callback([&context] {
        context.connected(list_subscriptions);
    });
    add_change("rewind", SubscriptionAction::rewind, "Rewound", "move a subscription back to repeat events, or forward to skip them")
        ->add_option("--to", options->start, "where it continues: start, now, a time or a feed position")
        ->required()
        ->type_name("WHERE");
    auto* skip = add_change("skip", SubscriptionAction::skip, "Stopped sending", "pass over one event that the destination rejects");
    skip->add_option("event-id", options->change.event_id, "the id of the event, as `subscription list` shows it")
        ->required()
        ->type_name("EVENT-ID");
    skip->get_option("--reason")->required();
    add_change("pause", SubscriptionAction::pause, "Paused", "stop the events and the alert of a subscription, and keep its position");
    add_change("resume", SubscriptionAction::resume, "Resumed",
               "resume a subscription that was paused, restored from a backup, or blocked by status 410");
    add_change("remove", SubscriptionAction::remove, "Removed", "remove a subscription");
}

}  // namespace indoubt::cli
