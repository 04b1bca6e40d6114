// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/participant/store_commands.h"

#include <array>
#include <limits>

#include "base/shell_command.h"
#include "cli/common/confirm.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "client/api/store_calls.h"
#include "events/xid_reference.h"

namespace indoubt::cli {
namespace {

using events::StoreState;

struct StoreOptions {
    std::string node, reason;
    std::vector<std::string> skip, book;
    std::size_t limit = 100;
    bool yes = false, dry_run = false;
};

std::string_view state_word(StoreState state) {
    constexpr std::array words{"unknown", "in-step", "unchecked", "foreign", "behind", "ahead"};
    return words.at(static_cast<std::size_t>(state));
}

bool is_usable(StoreState state) { return state == StoreState::in_step || state == StoreState::unchecked; }

Json store_json(const client::StoreRepair& repair, const events::StoreReport& report) {
    Json entries = Json::array();
    for (const events::StoreEntry& entry : report.entries) {
        Json legs = Json::array();
        for (const events::Leg& leg : entry.payment ? entry.payment->legs : std::vector<events::Leg>())
            legs.push_back({{"account", leg.name()}, {"amount_minor", leg.signed_minor()}, {"currency", leg.amount.currency.code()}});
        entries.push_back({{"id", entry.id},
                           {"xid", entry.xid.text()},
                           {"at", entry.hlc != 0 ? Json(entry.hlc) : Json()},
                           {"reference", entry.payment ? Json(events::best_reference(*entry.payment)) : Json()},
                           {"legs", legs},
                           {"may_be_included", entry.may_be_included},
                           {"skipped", repair.skipped.contains(entry.id)}});
    }
    return {{"node", repair.node.name()}, {"state", state_word(report.state)},
            {"text", report.text},        {"server", report.server.empty() ? Json() : Json(report.server)},
            {"audited", report.audited},  {"pruned_until", report.pruned_hlc == 0 ? Json() : Json(report.pruned_hlc)},
            {"total", report.total},      {"entries", entries}};
}

void print_store(const client::StoreRepair& repair, bool with_actions) {
    const events::StoreReport& report = repair.preview;
    say("{}: {}.\n", repair.node.name(), events::display_text(report.text));
    if (!report.server.empty()) say("Server: {}\n", report.server);
    if (report.state == StoreState::in_step || report.state == StoreState::behind)
        say("Commits looked up: {}\n", count_text(report.audited));
    if (report.pruned_hlc != 0) say("Pruned or accepted up to: {}\n", local_time(report.pruned_hlc));
    const bool ahead = report.state == StoreState::ahead;
    Table table({{"BOOKED"},
                 {ahead ? "BRANCH" : "PAYMENT"},
                 {"REFERENCE", Align::left, 35},
                 {"ACCOUNT"},
                 {"AMOUNT", Align::right},
                 {with_actions ? "ACTION" : ""}});
    for (const events::StoreEntry& entry : report.entries) {
        const char* const action = !with_actions                       ? ""
                                   : repair.skipped.contains(entry.id) ? "skip"
                                   : repair.needs_choice(entry)        ? "needs --book or --skip"
                                                                       : "book";
        const auto add = [&](const std::string& account, const std::string& amount) {
            table.row({entry.hlc != 0 ? local_time(entry.hlc) : "unknown", ahead ? entry.id : entry.xid.short_text(),
                       entry.payment ? events::best_reference(*entry.payment) : "unknown", account, amount, action});
        };
        const auto legs = entry.payment ? entry.payment->legs : std::vector<events::Leg>();
        for (const events::Leg& leg : legs) add(leg.name(), money(leg.signed_minor(), leg.amount.currency));
        if (legs.empty()) add("unknown", "unknown");
    }
    if (!table.empty()) table.print();
    if (report.total > report.entries.size())
        say("{} of {}; --limit shows more\n", count_text(report.entries.size()), count_text(report.total));
}

std::optional<client::StoreRepair> read_store(Context& context, client::OperatorClient& client, const StoreOptions& options,
                                              std::size_t limit) {
    const auto node = base::NodeId::parse(options.node);
    if (!context.take(node)) return std::nullopt;
    auto report = client::compare_store(client, *node, limit);
    if (!context.take(report)) return std::nullopt;
    return client::StoreRepair{*node, std::move(*report), {}, context.actor, options.reason};
}

void compare_with_store(Context& context, client::OperatorClient& client, const StoreOptions& options) {
    const auto repair = read_store(context, client, options, options.limit);
    if (!repair) return;
    const StoreState state = repair->preview.state;
    if (!is_usable(state)) context.fail_expectation();
    if (context.json) return context.print(store_json(*repair, repair->preview));
    print_store(*repair, false);
    if (state == StoreState::behind)
        say("If a server with the newer data still exists, switch back to it instead of repairing this one.\n"
            "Otherwise check a balance first, because a journal that was pruned too early looks the same.\n"
            "If the payments are missing: {}\n"
            "If the balances include them: {}\n",
            base::command_text("indoubtctl participant rebook {} --reason TEXT [--skip PAYMENT]", options.node),
            base::command_text("indoubtctl participant accept {} --reason TEXT", options.node));
    if (state == StoreState::foreign)
        say("Only if it is the right store after all: {}\n",
            base::command_text("indoubtctl participant accept {} --reason TEXT", options.node));
    if (state == StoreState::ahead)
        say("After you have reconciled them: {}\n", base::command_text("indoubtctl participant accept {} --reason TEXT", options.node));
}

// A name that fits nothing, or several payments, could let a corrected payment be booked again.
base::Result<> choose(client::StoreRepair& repair, const std::string& name, bool skip) {
    std::set<base::Xid> named;
    for (const events::StoreEntry& entry : repair.preview.entries) {
        const events::Payment& payment = *entry.payment;
        if (name != entry.id && name != entry.xid.text() && !events::is_short_form(name, entry.xid) && name != payment.idempotency_key &&
            name != events::best_reference(payment))
            continue;
        named.insert(entry.xid);
        if (!skip && repair.skipped.contains(entry.id)) return base::invalid_argument("both --book and --skip name " + name);
        (skip ? repair.skipped : repair.confirmed).insert(entry.id);
    }
    if (named.size() == 1) return base::Ok{};
    const char* const option = skip ? "--skip" : "--book";
    return base::invalid_argument(
        named.empty()
            ? fmt::format("{0}: no missing payment is named {1}; if an earlier run has handled it, leave out only this {0}", option, name)
            : fmt::format("{}: several missing payments are named {}; give their XIDs", option, name));
}

void report_repair(Context& context, const client::StoreRepair& repair, const base::Result<events::StoreReport>& after) {
    if (!context.take(after)) return;
    if (!is_usable(after->state)) context.fail_expectation();
    if (context.json) return context.print({{"preview", store_json(repair, repair.preview)}, {"after", store_json(repair, *after)}});
    say("{}: {}.\n", repair.node.name(), events::display_text(after->text));
}

void rebook_confirmed(Context& context, client::OperatorClient& client, const client::StoreRepair& repair) {
    const auto after = client::rebook(client, repair);
    report_repair(context, repair, after);
    const auto left =
        after && is_usable(after->state) ? after : client::compare_store(client, repair.node, std::numeric_limits<std::size_t>::max());
    if (context.json || !left || (left->state != StoreState::behind && !is_usable(left->state))) return;
    std::set<std::string> missing;
    for (const events::StoreEntry& entry : left->entries) missing.insert(entry.id);
    std::size_t booked = 0, skipped = 0;
    base::ShellCommand skips;
    for (const events::StoreEntry& entry : repair.preview.entries) {
        if (!missing.contains(entry.id))
            ++(repair.skipped.contains(entry.id) ? skipped : booked);
        else if (repair.skipped.contains(entry.id))
            skips.add(" --skip {}", entry.id);
        else if (entry.may_be_included)
            skips.add(" --book {}", entry.id);
    }
    say("Booked {}, and skipped {}.\n", counted(booked, "payment"), count_text(skipped));
    if (!missing.empty())
        say("Still missing: {}, beginning with {}. To continue: {}\n", count_text(missing.size()),
            events::best_reference(*left->entries.front().payment),
            base::command_text("indoubtctl participant rebook {} --reason TEXT{}", repair.node.name(), skips));
}

void rebook_payments(Context& context, client::OperatorClient& client, const StoreOptions& options) {
    if (options.reason.empty() && !options.dry_run)
        return context.fail(base::invalid_argument("--reason is required, unless you pass --dry-run"));
    auto repair = read_store(context, client, options, std::numeric_limits<std::size_t>::max());
    if (!repair) return;
    if (repair->preview.state != StoreState::behind) return report_repair(context, *repair, repair->preview);
    for (const bool skip : {true, false})
        for (const std::string& name : skip ? options.skip : options.book)
            if (!context.take(choose(*repair, name, skip))) return;
    if (!context.json) print_store(*repair, true);
    if (!options.dry_run && !context.take(repair->check_choices())) return;
    const std::size_t skipped = repair->skipped.size();
    const std::string intention =
        fmt::format("Book {} again at {}, and skip {}", counted(repair->preview.entries.size() - skipped, "payment"), options.node,
                    count_text(skipped));
    if (!options.dry_run && confirmed(context, options.yes, intention)) return rebook_confirmed(context, client, *repair);
    if (context.json) context.print({{"preview", store_json(*repair, repair->preview)}, {"after", nullptr}});
}

void accept_as_it_is(Context& context, client::OperatorClient& client, const StoreOptions& options) {
    const auto repair = read_store(context, client, options, options.limit);
    if (!repair) return;
    const StoreState state = repair->preview.state;
    if (is_usable(state) || state == StoreState::unknown) return report_repair(context, *repair, repair->preview);
    if (!context.json) print_store(*repair, false);
    const std::string intention = state == StoreState::behind ? "Use the store of " + options.node + " without booking these payments"
                                  : state == StoreState::ahead
                                      ? "Use the store of " + options.node + ", although a retry of these payments would pay again"
                                      : "Make this the store of " + options.node + "; a branch that it lacks will count as rolled back";
    if (confirmed(context, options.yes, intention)) {
        const auto after = client::accept_store(client, *repair);
        if (after && !context.json) say("Accepted the store.\n");
        return report_repair(context, *repair, after);
    }
    if (context.json) context.print({{"preview", store_json(*repair, repair->preview)}, {"after", nullptr}});
}

}  // namespace

void add_store_commands(CLI::App& participant, Context& context) {
    const auto options = std::make_shared<StoreOptions>();
    auto* compare =
        participant.add_subcommand("compare", "look up every commit of a participant's log in its store; exits with 1 if they differ");
    auto* rebook = participant.add_subcommand("rebook", "preview the payments that a store has lost, and book each of them again once");
    auto* accept = participant.add_subcommand("accept", "use a store as it is, although it differs from the log");
    for (auto* command : {compare, rebook, accept})
        command->add_option("node", options->node, "a participant with external accounts")->required();
    compare->add_option("--limit", options->limit, "the maximum number of payments")->capture_default_str();
    rebook->add_option("--skip", options->skip, "a payment that was corrected by hand: its XID, reference or idempotency key; repeatable")
        ->type_name("PAYMENT")
        ->allow_extra_args(false);
    rebook->add_option("--book", options->book, "a payment that a later balance may include, but that you have found missing; repeatable")
        ->type_name("PAYMENT")
        ->allow_extra_args(false);
    rebook->add_flag("--dry-run", options->dry_run, "show the preview and change nothing");
    for (auto* command : {rebook, accept}) {
        command->add_option("--reason", options->reason, "the reason to record in the audit log")
            ->type_name("TEXT")
            ->required(command == accept);
        command->add_flag("--yes", options->yes, "do not ask for confirmation");
    }
    compare->callback([&context, options] { context.connected(compare_with_store, *options); });
    rebook->callback([&context, options] { context.connected(rebook_payments, *options); });
    accept->callback([&context, options] { context.connected(accept_as_it_is, *options); });
}

}  // namespace indoubt::cli
