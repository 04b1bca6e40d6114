// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/silence_commands.h"

#include <memory>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/rule_calls.h"
#include "view/filter/written_limit.h"

namespace indoubt::cli {
namespace {

struct SilenceOptions {
    std::string alert, duration, reason;
};

void list_silences(Context& context, client::OperatorClient& client) {
    const auto list = client.rules().list();
    if (!context.take(list)) return;
    if (context.json) return context.print(with_coverage({{"silences", list_of(list->silences, silence_json)}}, list->coverage));
    if (list->silences.empty()) return say("No silences.\n");
    Table table({{"ALERT", Align::left, 0}, {"UNTIL"}, {"BY"}, {"REASON", Align::left, 0}});
    for (const auto& silence : list->silences) table.row({silence.alert, local_time(silence.until_ns), silence.actor, silence.reason});
    table.print();
}

void add_silence(Context& context, client::OperatorClient& client, const SilenceOptions& options) {
    const auto duration_ns = view::written_duration_ns(options.duration);
    if (!duration_ns)
        return context.fail(
            base::invalid_argument("--for: \"" + options.duration + "\" is not a duration; use a value such as 30m, 2h or 7d"));
    const auto silence = client.rules().add_silence(options.alert, *duration_ns / 1'000'000'000, {context.actor, options.reason});
    if (!context.take(silence)) return;
    if (context.json) return context.print(silence_json(*silence));
    say("Silenced \"{}\" until {}.\n", silence->alert, local_time(silence->until_ns));
}

void remove_silence(Context& context, client::OperatorClient& client, const SilenceOptions& options) {
    if (!context.take(client.rules().remove_silence(options.alert, {context.actor, options.reason}))) return;
    if (context.json) return context.print({{"removed", options.alert}});
    say("The silence of \"{}\" has ended.\n", options.alert);
}

}  // namespace

Json silence_json(const rules::Silence& silence) {
    return {{"alert", silence.alert},
            {"since", silence.since_ns},
            {"until", silence.until_ns},
            {"actor", silence.actor},
            {"reason", silence.reason}};
}

void add_silence_commands(CLI::App& app, Context& context) {
    auto* group = add_group(app, "silence", "suppress the notifications of alerts for a time");
    auto options = std::make_shared<SilenceOptions>();
    group->add_subcommand("list", "list the silences that have not ended")->callback([&context] { context.connected(list_silences); });

    auto* add = group->add_subcommand("add", "add a silence, or replace the silence of the same alert");
    add->add_option("alert", options->alert, "a rule (node-down), a built-in rule at one node (node-down.B), or '*' for all alerts")
        ->required();
    add->add_option("--for", options->duration, "how long the silence lasts, from 1s to 30d")->type_name("SPAN")->required();
    add->add_option("--reason", options->reason, "the reason to show and to record in the audit log")->type_name("TEXT")->required();
    add->footer("A silenced alert is still listed. If it is firing when the silence ends, a notification is sent.");
    add->callback([&context, options] { context.connected(add_silence, *options); });

    auto* remove = group->add_subcommand("remove", "end a silence early");
    remove->add_option("alert", options->alert, "the alert, as `silence list` shows it")->required();
    remove->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
    remove->callback([&context, options] { context.connected(remove_silence, *options); });
}

}  // namespace indoubt::cli
