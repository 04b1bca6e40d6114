// SPDX-License-Identifier: GPL-3.0-or-later
// The alert-rule and channel commands: alert rules and their notification channels.
#include <unistd.h>
#include <charconv>

#include <algorithm>

#include "alerts/rules/suggested.h"
#include "base/bounded_read.h"
#include "base/duration_text.h"
#include "base/shell_command.h"
#include "cli/common/completeness.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/time_given.h"
#include "client/api/call.h"
#include "client/api/rule_calls.h"
#include "rpcs/request_health.h"
#include "view/filter/written_limit.h"

namespace indoubt::cli {

namespace {

struct RuleOptions {
    rules::Rule rule;
    std::string within = "5m", severity = "warning", since, reason, channel_kind;
    std::vector<std::string> notify_via;
};

struct ChannelOptions {
    std::string webhook, webhook_format, smtp, mail_from, reason;
    std::vector<std::string> mail;
    bool enable = false;
};

constexpr const char* channels_off =
    "notifications are disabled, because this cluster was restored from a backup; `indoubtctl channel set --enable` enables them";

std::string within_literal(const rules::Rule& rule) { return base::duration_literal(rule.within_s * 1'000'000'000); }

// An age condition looks at the open payments, so its window is ignored.
bool has_window(const rules::Rule& rule) {
    const auto limit = rules::read_limit(rule.when);
    return !limit || limit->measure != rules::Measure::age;
}

std::string times_text(std::uint64_t count) { return count == 1 ? "once" : count == 2 ? "twice" : counted(count, "time"); }

std::vector<std::string> words_of(const std::vector<rules::ChannelKind>& channels) {
    std::vector<std::string> words{"window"};
    for (const rules::ChannelKind channel_kind : channels) words.emplace_back(rules::word(channel_kind));
    return words;
}

Json rule_json(const rules::Rule& rule) {
    return {{"name", rule.name},
            {"filter", rule.filter},
            {"when", rule.when},
            {"within_s", rule.within_s},
            {"severity", rules::word(rule.severity)},
            {"ring", words_of(rule.notify_via)}};
}

Json channels_json(const rules::ChannelSettings& channels) {
    return {{"webhook", channels.webhook}, {"mail", channels.mail},
            {"off", channels.off},         {"webhook_format", rules::word(channels.webhook_format)},
            {"smtp", channels.smtp},       {"mail_from", channels.mail_from}};
}

// Builds a rule from the options. The service validates it.
base::Result<rules::Rule> rule_given(const RuleOptions& options, const std::string& default_name = {}) {
    rules::Rule rule = options.rule;
    if (rule.name.empty()) rule.name = default_name;
    const auto within = view::written_duration_ns(options.within);
    if (!within) return base::invalid_argument("--within: \"" + options.within + "\" is not a duration; use a value such as 30s, 5m or 1h");
    rule.within_s = std::max<std::int64_t>(*within / 1'000'000'000, 1);
    for (const auto& name : options.notify_via) {
        const auto channel_kind = rules::channel_of(name);
        if (!channel_kind) return base::invalid_argument("--notify: " + channel_kind.error().message);
        rule.notify_via.push_back(*channel_kind);
    }
    const auto severity = rules::severity_of(options.severity);
    if (!severity) return base::invalid_argument("--severity: " + severity.error().message);
    rule.severity = *severity;
    return rules::valid(std::move(rule));
}

Coloured firing_cell(std::int64_t since) { return since == 0 ? Coloured("no") : Coloured("since " + local_time(since), "1;31"); }

void print_built_in_rules(const client::RuleList& list) {
    Table table({{"BUILT-IN RULE"}, {"FIRING"}, {"SEVERITY"}, {"CHANNELS"}, {"CONDITION", Align::left, 0}});
    for (const auto& [rule, since, says] : list.built_in)
        table.row({rule.name, firing_cell(since), std::string(rules::word(rule.severity)), join(words_of(rule.notify_via), ", "), says});
    table.print_section();
}

void list_rules(Context& context, client::OperatorClient& client) {
    auto list = client.rules().list();
    if (!context.take(list)) return;
    context.message(list->trouble);
    if (list->channels.off) context.message(channels_off);
    if (context.json) {
        const auto one = [](const client::RuleState& state) {
            Json json = rule_json(state.rule);
            json["rings"] = state.since_hlc != 0;
            json["since"] = nullable(state.since_hlc);
            json["says"] = state.says;
            return json;
        };
        return context.print(with_coverage({{"rules", list_of(list->rules, one)},
                                            {"built_in", list_of(list->built_in, one)},
                                            {"ways", channels_json(list->channels)},
                                            {"trouble", list->trouble}},
                                           list->coverage));
    }
    if (list->rules.empty()) {
        say("No alert rules of your own. See `indoubtctl alert-rule suggest` for common rules, or `indoubtctl alert-rule add --help` to "
            "write one.\n");
        return print_built_in_rules(*list);
    }
    Table table({{"RULE", Align::left, 40},
                 {"FIRING"},
                 {"SEVERITY"},
                 {"CONDITION"},
                 {"WITHIN", Align::right},
                 {"FILTER", Align::left, 40},
                 {"CHANNELS"},
                 {"STATUS", Align::left, 0}});
    for (const auto& [rule, since, says] : list->rules)
        table.row({rule.name, firing_cell(since), std::string(rules::word(rule.severity)), rule.when,
                   has_window(rule) ? within_literal(rule) : "-", rule.filter.empty() ? "all payments" : rule.filter,
                   join(words_of(rule.notify_via), ", "), says});
    table.print();
    print_built_in_rules(*list);
}

// A rule may name a notification channel that is not configured yet.
void warn_of_channels(Context& context, client::OperatorClient& client, const rules::Rule& rule) {
    const auto list = client.rules().list();
    if (!list) return;
    for (const rules::ChannelKind channel_kind : rule.notify_via) {
        if (channel_kind == rules::ChannelKind::mail && list->channels.mail.empty())
            context.message("no mail recipients are set; add them with `indoubtctl channel set --mail`");
        if (channel_kind == rules::ChannelKind::webhook && list->channels.webhook.empty())
            context.message("no webhook is set; add one with `indoubtctl channel set --webhook`");
    }
}

void add_rule(Context& context, const RuleOptions& options) {
    auto rule = rule_given(options);
    if (!context.take(rule)) return;
    auto* client = context.client();
    if (!client) return;
    auto kept = client->rules().set(*rule, {context.actor, options.reason});
    if (!context.take(kept)) return;
    warn_of_channels(context, *client, *kept);
    if (context.json) return context.print(rule_json(*kept));
    say("Rule \"{}\" fires when {}{}. Use `indoubtctl alert-rule try` to test it against past payments.\n", kept->name, kept->when,
        has_window(*kept) ? " within " + within_literal(*kept) : "");
}

void remove_rule(Context& context, client::OperatorClient& client, const RuleOptions& options) {
    if (const auto gone = client.rules().remove(options.rule.name, {context.actor, options.reason}); !gone)
        return context.fail(gone.error());
    if (context.json) return context.print({{"removed", options.rule.name}});
    say("Rule \"{}\" removed.\n", options.rule.name);
}

struct ThresholdOptions {
    std::string percent, reason;
};

void show_or_set_threshold(Context& context, client::OperatorClient& client, const ThresholdOptions& options) {
    std::string_view digits = options.percent;
    if (digits.ends_with('%')) digits.remove_suffix(1);
    std::uint32_t percent = 0;  // The service rejects this value, and names the valid ones.
    if (std::from_chars(digits.begin(), digits.end(), percent).ptr != digits.end()) percent = 0;
    const auto health = options.percent.empty()
                            ? client::call(client, rpcs::RequestHealthQuery{})
                            : client::call(client, rpcs::RequestThresholdChange{percent, context.actor, options.reason});
    if (!context.take(health)) return;
    if (context.json) return context.print({{"threshold_percent", health->threshold_percent}});
    say("An alert fires when at least {} % of the requests of the last minute have failed.\n", health->threshold_percent);
}

Json past_json(const client::PastAlert& alert) {
    return {{"since", alert.from_hlc}, {"until", nullable(alert.until_hlc)}, {"text", alert.text}};
}

// The stored rule with the given name, or else the rule that the options describe.
base::Result<rules::Rule> rule_to_try(client::OperatorClient& client, const RuleOptions& options) {
    if (!options.rule.when.empty()) return rule_given(options, "trial");
    if (options.rule.name.empty()) return base::invalid_argument("name an existing rule, or give a condition with --when");
    const auto list = client.rules().list();
    if (!list) return list.error();
    for (const auto& state : list->rules)
        if (state.rule.name == options.rule.name) return state.rule;
    return base::not_found("unknown alert rule \"" + options.rule.name +
                           "\"; see `indoubtctl alert-rule list`, or try a new condition with --when");
}

// Tests the rule on past payments, and shows the progress at a terminal.
base::Result<client::RuleTrial> on_the_past(const Context& context, client::OperatorClient& client, const rules::Rule& rule,
                                            std::int64_t since) {
    const bool shows = is_terminal(stderr) && !context.json;
    const auto progress = [shows](double done) {
        if (shows && done < 1) tell("\r{} % ", static_cast<int>(done * 100));
    };
    auto trial = client.rules().attempt(rule, since, progress);
    if (shows) tell("\r");
    return trial;
}

void try_rule(Context& context, const RuleOptions& options) {
    auto since = time_given("--since", options.since, Meant::begin);
    if (!context.take(since)) return;
    auto* client = context.client();
    if (!client) return;
    auto rule = rule_to_try(*client, options);
    if (!context.take(rule)) return;
    auto trial = on_the_past(context, *client, *rule, *since);
    if (!context.take(trial)) return;
    context.message(trial->missing);
    if (context.json)
        return context.print(with_coverage({{"rule", rule_json(*rule)},
                                            {"count", trial->count},
                                            {"alerts", list_of(trial->alerts, past_json)},
                                            {"from", trial->from_hlc},
                                            {"until", trial->until_hlc},
                                            {"payments", trial->payments},
                                            {"missing", trial->missing},
                                            {"complete_until", to_json(trial->complete_until)}},
                                           trial->coverage));
    say("{} since {} ({} checked).\n", trial->count == 0 ? "Would not have fired" : "Would have fired " + times_text(trial->count),
        local_time(trial->from_hlc), counted(trial->payments, "payment"));
    if (trial->alerts.empty()) return;
    Table table({{"SINCE"}, {"DURATION", Align::right}, {"PEAK", Align::left, 0}});
    for (const auto& alert : trial->alerts)
        table.row({local_time(alert.from_hlc), alert.until_hlc == 0 ? "ongoing" : base::duration_text(alert.until_hlc - alert.from_hlc),
                   alert.text});
    table.print();
    if (trial->alerts.back().until_hlc == 0)
        say("The last alert is still firing. It resolves once its condition has been false for one minute.\n");
}

// Tests each suggestion on past payments, as `alert-rule try` does. No rule is stored.
void suggest_rules(Context& context, client::OperatorClient& client) {
    auto list = client.rules().list();
    if (!context.take(list)) return;
    std::vector<rules::Rule> kept;
    for (const auto& state : list->rules) kept.push_back(state.rule);
    Json all = Json::array();
    std::string missing;
    std::vector<std::string> commands;
    Table table({{"RULE", Align::left, 40}, {"CONDITION"}, {"WITHIN", Align::right}, {"PAST WEEK", Align::left, 0}});
    for (const rules::Rule& rule : rules::suggested_beside(kept)) {
        auto trial = on_the_past(context, client, rule, 0);
        if (!context.take(trial)) return;
        if (!trial->missing.empty()) missing = trial->missing;
        table.row({rule.name, rule.when, has_window(rule) ? within_literal(rule) : "-",
                   (trial->count == 0 ? "would not have fired" : "would have fired " + times_text(trial->count)) + " since " +
                       local_time(trial->from_hlc)});
        commands.push_back(
            base::command_text("indoubtctl alert-rule add {} --when {} --within {}", rule.name, rule.when, within_literal(rule)));
        Json one = rule_json(rule);
        one["count"] = trial->count;
        one["from"] = trial->from_hlc;
        one["complete_until"] = to_json(trial->complete_until);
        one["command"] = commands.back();
        all.push_back(std::move(one));
    }
    context.message(missing);
    if (context.json) return context.print({{"suggested", all}});
    if (table.empty()) return say("All suggested rules already exist; see `indoubtctl alert-rule list`.\n");
    table.print();
    say("\nThese rules are not active yet. To add one:\n");
    for (const std::string& command : commands) say("  {}\n", command);
}

void print_channels(Context& context, const rules::ChannelSettings& channels) {
    if (channels.off) context.message(channels_off);
    if (context.json) return context.print(channels_json(channels));
    say("webhook  {}\n", channels.webhook.empty() ? "none" : channels.webhook);
    if (channels.webhook_format != rules::WebhookFormat::json) say("format   {}\n", rules::word(channels.webhook_format));
    say("mail     {}\n", channels.mail.empty() ? "none" : join(channels.mail, ", "));
    if (!channels.mail_from.empty()) say("from     {}\n", channels.mail_from);
    if (!channels.smtp.empty()) say("smtp     {}\n", channels.smtp);
}

// "-" reads a line from standard input, because every user of this machine can see a command line. Each further "-" reads the next line.
base::Result<std::string> line_of(const std::string& option, const std::string& given) {
    if (given != "-") return given;
    if (::isatty(STDIN_FILENO) != 0) tell("{}: ", option);
    constexpr std::size_t line_bytes_max = std::size_t{64} << 10;
    auto read = base::read_line(STDIN_FILENO, "standard input", line_bytes_max);
    if (!read) return base::invalid_argument(option + " -: " + read.error().message);
    std::string line = std::move(read).value();
    line.erase(line.find_last_not_of(" \t\r") + 1);
    if (line.empty()) return base::invalid_argument(option + " -: no value on standard input; to remove the setting, pass '' instead of -");
    return line;
}

void list_channels(Context& context, client::OperatorClient& client) {
    auto list = client.rules().list();
    if (context.take(list)) print_channels(context, list->channels);
}

void change_channels(Context& context, const ChannelOptions& options, const CLI::App& command) {
    auto format = rules::webhook_format_of(options.webhook_format);
    if (!context.take(format)) return;
    auto webhook = line_of("--webhook", options.webhook);
    if (!context.take(webhook)) return;
    auto recipients = line_of("--mail", join(options.mail, ","));
    if (!context.take(recipients)) return;
    auto smtp = line_of("--smtp", options.smtp);
    if (!context.take(smtp)) return;
    rules::ChannelsChange change;
    if (command.count("--webhook") > 0) change.webhook = *webhook;
    if (command.count("--webhook-format") > 0) change.webhook_format = *format;
    if (command.count("--mail") > 0) {
        change.mail = CLI::detail::split(*recipients, ',');
        std::erase(*change.mail, std::string());
    }
    if (command.count("--mail-from") > 0) change.mail_from = options.mail_from;
    if (command.count("--smtp") > 0) change.smtp = *smtp;
    if (options.enable) change.off = false;
    auto* client = context.client();
    if (!client) return;
    if (change == rules::ChannelsChange()) return list_channels(context, *client);
    auto kept = client->rules().set(change, {context.actor, options.reason});
    if (context.take(kept)) print_channels(context, *kept);
}

void test_channel(Context& context, const RuleOptions& options) {
    auto channel_kind = rules::channel_of(options.channel_kind);
    if (!context.take(channel_kind)) return;
    auto* client = context.client();
    if (!client) return;
    auto answer = client->rules().test(*channel_kind, {context.actor});
    if (!context.take(answer)) return;
    if (context.json) return context.print({{"way", options.channel_kind}, {"text", *answer}});
    say("Sent: {}.\n", *answer);
}

void describe_rule(CLI::App& command, RuleOptions& options) {
    command.add_option("--filter", options.rule.filter, "the payments that the rule applies to (default: all)")->type_name("EXPR");
    command.add_option("--within", options.within, "the sliding window over finished payments, from 10s to 24h")
        ->type_name("SPAN")
        ->capture_default_str();
}

void add_channel_commands(CLI::App& app, Context& context, const std::shared_ptr<RuleOptions>& options) {
    auto* channel = add_group(app, "channel", "configure and test the notification channels for alerts");
    channel->add_subcommand("list", "show the webhook and mail settings")->callback([&context] { context.connected(list_channels); });

    auto* change = channel->add_subcommand("set", "change the webhook or mail settings, and show the result");
    auto settings = std::make_shared<ChannelOptions>();
    change
        ->add_option("--webhook", settings->webhook,
                     "an http or https URL that receives a JSON POST; '' removes it; - reads it from standard input, "
                     "which hides it from other users of this machine")
        ->type_name("URL");
    change->add_option("--webhook-format", settings->webhook_format, "what the webhook receives: json (initially), slack or alertmanager")
        ->type_name("FORMAT");
    change->add_option("--mail", settings->mail, "comma-separated mail recipients; '' removes them; - reads them from standard input")
        ->type_name("ADDRESSES")
        ->delimiter(',')
        ->allow_extra_args(false);
    change->add_option("--mail-from", settings->mail_from, "the sender of mail; '' restores the default")->type_name("ADDRESS");
    change
        ->add_option(
            "--smtp", settings->smtp,
            "the mail server, as smtp[s]://[USER:PASSWORD@]HOST[:PORT]; '' uses the local sendmail; - reads it from standard input")
        ->type_name("URL");
    change->add_flag("--enable", settings->enable, "enable notifications, which are disabled in a cluster restored from a backup");
    change->add_option("--reason", settings->reason, "the reason to record in the audit log")->type_name("TEXT");
    change->callback([&context, settings, change] { change_channels(context, *settings, *change); });

    auto* test = channel->add_subcommand("test", "send a test notification and report the result");
    test->add_option("channel", options->channel_kind, "window (the console), desktop, webhook or mail")
        ->required()
        ->check(CLI::IsMember({"window", "desktop", "webhook", "mail"}));
    test->callback([&context, options] { test_channel(context, *options); });
}

}  // namespace

void add_rule_commands(CLI::App& app, Context& context) {
    auto* rule = add_group(app, "alert-rule", "manage the rules that fire alerts");
    auto options = std::make_shared<RuleOptions>();
    const std::string limits = "the condition: 'refused>20%', 'took>2s', 'age>10m', 'amount>100000 EUR' or 'count>1000'";

    rule->add_subcommand("list", "list the alert rules and show which are firing")->callback([&context] { context.connected(list_rules); });

    auto* add = rule->add_subcommand("add", "add an alert rule, or replace the rule with the same name");
    add->add_option("name", options->rule.name, "the name of the rule")->required();
    add->add_option("--when", options->rule.when, limits)->type_name("CONDITION")->required();
    describe_rule(*add, *options);
    add->add_option("--severity", options->severity, "info, warning or critical")->type_name("LEVEL")->capture_default_str();
    add->add_option("--notify", options->notify_via,
                    "comma-separated channels to notify in addition to the console: desktop, webhook, mail")
        ->type_name("CHANNELS")
        ->delimiter(',')
        ->allow_extra_args(false);
    add->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
    add->footer("Rate and latency conditions need at least 20 payments. An alert resolves when its condition has been false for a minute.");
    add->callback([&context, options] { add_rule(context, *options); });

    auto* remove = rule->add_subcommand("remove", "remove an alert rule and resolve its alert");
    remove->add_option("name", options->rule.name, "the name of the rule")->required();
    remove->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
    remove->callback([&context, options] { context.connected(remove_rule, *options); });

    auto* threshold = rule->add_subcommand("threshold", "show or change the share of failed requests that fires the built-in alert");
    auto change = std::make_shared<ThresholdOptions>();
    threshold->add_option("percent", change->percent, "the new threshold, from 1 to 100 (initially 20)");
    threshold->add_option("--reason", change->reason, "the reason to record in the audit log")->type_name("TEXT");
    threshold->callback([&context, change] { context.connected(show_or_set_threshold, *change); });

    auto* attempt = rule->add_subcommand("try", "evaluate a rule against past payments without sending notifications");
    attempt->add_option("name", options->rule.name, "an existing rule; omit it to try the condition given by --when");
    attempt->add_option("--when", options->rule.when, limits)->type_name("CONDITION");
    describe_rule(*attempt, *options);
    attempt->add_option("--since", options->since, "the start of the time range (default: seven days ago)")->type_name("TIME");
    attempt->callback([&context, options] { try_rule(context, *options); });

    rule->add_subcommand("suggest", "suggest common rules and show how often each would have fired in the last week")->callback([&context] {
        context.connected(suggest_rules);
    });

    add_channel_commands(app, context, options);
}

}  // namespace indoubt::cli
