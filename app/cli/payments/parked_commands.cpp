// SPDX-License-Identifier: GPL-3.0-or-later
// The scheduled commands: payments with a future execution date.
#include <fmt/format.h>

#include <algorithm>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "events/references.h"

namespace indoubt::cli {

namespace {

constexpr std::size_t parked_most = 100'000;

struct ParkedOptions {
    std::string filter, payment, reason, ticket;
    std::size_t limit = 100;
};

const std::string& party_name(const events::Party& party) { return party.name.empty() ? party.account : party.name; }

std::string end_of(const client::ParkedPayment& parked) {
    if (parked.state == "started") return parked.xid.short_text();
    return parked.actor.empty() ? parked.reason : parked.actor + ": " + parked.reason;
}

void list(Context& context, const ParkedOptions& options) {
    auto* client = context.client();
    if (!client) return;
    auto found = client->parked(options.filter, options.limit);
    if (!context.take(found)) return;
    context.message(missing_coverage(found->coverage));
    context.message(found->missing);
    if (context.json)
        return context.print({{"parked", list_of(found->payments)},
                              {"matched", found->matched},
                              {"missing", found->missing},
                              {"coverage", to_json(found->coverage)}});
    if (found->payments.empty()) {
        say("{}\n", options.filter.empty() ? "No payment waits for its day." : "No such payment waits for its day, or has waited of late.");
        return;
    }
    Table table({{"DAY"},
                 {"AMOUNT", Align::right},
                 {"FROM", Align::left, 28},
                 {"TO", Align::left, 28},
                 {"REFERENCE", Align::left, 35},
                 {"STATE"},
                 {""}});
    for (const auto& parked : found->payments) {
        const events::Payment& payment = *parked.payment;
        table.row({parked.due, money(payment.amount.minor, payment.amount.currency), party_name(payment.debtor),
                   party_name(payment.creditor), events::best_reference(payment), parked.state, end_of(parked)});
    }
    table.print();
    if (found->matched > found->payments.size())
        say("{} of {}; more with --limit\n", count_text(found->payments.size()), count_text(found->matched));
}

// One that waits goes before others of that name.
base::Result<client::ParkedPayment> find_parked(client::OperatorClient& client, const std::string& name) {
    auto found = client.parked("", parked_most);
    if (!found) return found.error();
    const client::ParkedPayment* best = nullptr;
    int waiting = 0;
    for (const auto& parked : found->payments) {
        if (parked.payment->idempotency_key == name) return parked;
        if (!events::is_named(parked.payment->refs, name)) continue;
        const bool waits = parked.state == "waiting";
        waiting += waits;
        if (!best || (waits && best->state != "waiting") || (!waits && best->state != "waiting" && parked.over_ns > best->over_ns))
            best = &parked;
    }
    if (!best) return base::not_found("no payment that waits for its day fits \"" + name + "\"; see `indoubtctl scheduled list`");
    if (waiting > 1)
        return base::failed_precondition("\"" + name + "\" fits " + std::to_string(waiting) +
                                         " payments that wait; name one by its key, as `indoubtctl scheduled list --json` has it");
    return *best;
}

void print_parked(const client::ParkedPayment& parked) {
    const events::Payment& payment = *parked.payment;
    say("{}  {}  {} to {}\n", events::best_reference(payment), money(payment.amount.minor, payment.amount.currency),
        party_name(payment.debtor), party_name(payment.creditor));
    if (parked.state == "waiting")
        say("{} until {}, and paid on that day\n", state_colour(parked.state), parked.due);
    else
        say("{} ({}){}\n", state_colour(parked.state), local_time(parked.over_ns), end_of(parked).empty() ? "" : ": " + end_of(parked));
    say("key {}, taken {}{}\n", payment.idempotency_key, local_time(parked.parked_ns), payment.by.empty() ? "" : ", made by " + payment.by);
}

void show(Context& context, const ParkedOptions& options) {
    auto* client = context.client();
    if (!client) return;
    auto parked = find_parked(*client, options.payment);
    if (!context.take(parked)) return;
    if (context.json) return context.print(to_json(*parked));
    print_parked(*parked);
}

void withdraw(Context& context, const ParkedOptions& options) {
    auto* client = context.client();
    if (!client) return;
    client::Coverages coverage;
    auto parked = client->withdraw_parked({options.payment, context.actor, options.reason, options.ticket, {}}, &coverage);
    if (!context.take(parked)) return;
    if (context.json) return context.print(with_coverage(to_json(*parked), coverage));
    print_parked(*parked);
}

}  // namespace

void add_parked_commands(CLI::App& app, Context& context) {
    auto* parked = app.add_subcommand("scheduled", "list and cancel payments with a future execution date");
    parked->require_subcommand(1);
    auto options = std::make_shared<ParkedOptions>();

    auto* all = parked->add_subcommand("list", "list scheduled payments by date, including those that ended in the last 30 days");
    all->add_option("--filter", options->filter,
                    "a filter such as 'due<1d'; state: accepts waiting, started, refused, withdrawn and expired")
        ->type_name("EXPR");
    all->add_option("--limit", options->limit, "the maximum number of rows")
        ->capture_default_str()
        ->check(CLI::Range(std::size_t{1}, parked_most));
    all->callback([&context, options] { list(context, *options); });

    auto* one = parked->add_subcommand("show", "show one scheduled payment");
    one->add_option("payment", options->payment, "the payment's reference or idempotency key")->required();
    one->callback([&context, options] { show(context, *options); });

    auto* end = parked->add_subcommand("cancel", "cancel a scheduled payment that has not started");
    end->add_option("payment", options->payment, "the payment's reference or idempotency key")->required();
    end->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT")->required();
    end->add_option("--ticket", options->ticket, "a ticket number to record in the audit log")->type_name("TEXT");
    end->callback([&context, options] { withdraw(context, *options); });
}

}  // namespace indoubt::cli
