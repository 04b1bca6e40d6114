// SPDX-License-Identifier: GPL-3.0-or-later
// recovery show, recovery accept.
#include <array>

#include "cli/common/context.h"
#include "cli/common/render.h"
#include "client/api/recovery_calls.h"

namespace indoubt::cli {
namespace {

struct RecoveryOptions {
    std::vector<std::string> items;
    std::string reason;
    std::uint64_t limit = 100;
};

Json recovery_json(const rpcs::Recovery& recovery) {
    constexpr std::array kinds{"unknown", "bank", "schedule", "restore", "payment", "setting"};
    Json items = Json::array();
    for (const rpcs::RecoveryItem& item : recovery.items) {
        Json sums = Json::array(), payments = Json::array();
        for (const auto& [minor, currency] : item.sums) sums.push_back({{"amount_minor", minor}, {"currency", currency.code()}});
        for (const rpcs::WaitingPayment& payment : item.payments)
            payments.push_back({{"key", payment.key},
                                {"reference", payment.reference},
                                {"due", payment.due},
                                {"amount_minor", payment.amount_minor},
                                {"currency", payment.currency.code()}});
        const auto kind = static_cast<std::size_t>(item.kind);
        items.push_back({{"id", item.id},
                         {"kind", kinds.at(kind < kinds.size() ? kind : 0)},
                         {"evidence", item.evidence},
                         {"waits", item.waits},
                         {"advice", item.advice},
                         {"payment_count", item.payment_count},
                         {"sums", sums},
                         {"payments", payments}});
    }
    return items;
}

void print_recovery_item(const rpcs::RecoveryItem& item) {
    say("{}: {}\n  Waiting: {}\n  Before you accept it: {}\n", item.id, item.evidence.english(), item.waits.english(),
        item.advice.english());
    if (item.payment_count == 0) return;
    Table table({{"DUE"}, {"REFERENCE", Align::left, 35}, {"AMOUNT", Align::right}, {"KEY", Align::left, 0}});
    for (const rpcs::WaitingPayment& payment : item.payments)
        table.row({payment.due, payment.reference, money(payment.amount_minor, payment.currency), payment.key});
    table.print();
    std::vector<std::string> sums;
    sums.reserve(item.sums.size());
    for (const auto& [minor, currency] : item.sums) sums.push_back(money(minor, currency));
    say("{}, {} in total{}\n", counted(item.payment_count, "scheduled payment"), join(sums, " and "),
        item.payment_count > item.payments.size() ? "; --limit shows more, and `scheduled list` shows all" : "");
}

void show_recovery(Context& context, client::OperatorClient& client, const RecoveryOptions& options) {
    const auto recovery = client::get_recovery(client, options.limit);
    if (!context.take(recovery)) return;
    if (!recovery->items.empty()) context.fail_expectation();
    if (context.json) return context.print({{"items", recovery_json(*recovery)}});
    if (recovery->items.empty()) return say("Nothing waits for a review.\n");
    for (const rpcs::RecoveryItem& item : recovery->items) {
        print_recovery_item(item);
        say("\n");
    }
    say("To continue: indoubtctl recovery accept [ITEM] --reason TEXT\n");
}

void accept_items(Context& context, client::OperatorClient& client, RecoveryOptions options) {
    auto recovery = client::get_recovery(client, 1);
    if (!context.take(recovery)) return;
    if (options.items.empty())
        for (const rpcs::RecoveryItem& item : recovery->items)
            if (item.kind != rpcs::RecoveryItem::Kind::payment) options.items.push_back(item.id);
    if (!options.items.empty()) recovery = client::accept_recovery(client, {options.items, context.actor, options.reason});
    if (!context.take(recovery)) return;
    if (context.json) return context.print({{"accepted", options.items}, {"items", recovery_json(*recovery)}});
    if (!options.items.empty()) say("Accepted: {}\n", join(options.items, ", "));
    if (recovery->items.empty()) return say("Nothing waits for a review.\n");
    say("Still open: {}. `indoubtctl recovery show` lists them, and a single payment must be named to accept it.\n",
        counted(recovery->items.size(), "item"));
}

}  // namespace

void add_recovery_commands(CLI::App& app, Context& context) {
    const auto options = std::make_shared<RecoveryOptions>();
    auto* group = add_group(app, "recovery", "review what cannot be proved after a loss or a restore");
    auto* show = group->add_subcommand("show", "list what is unproved and what waits for it; exits with 1 if there is any");
    show->add_option("--limit", options->limit, "the maximum number of payments for each item")
        ->capture_default_str()
        ->check(CLI::Range(1, 1000));
    show->callback([&context, options] { context.connected(show_recovery, *options); });
    auto* accept = group->add_subcommand("accept", "accept items as they are, so that what waits for them continues");
    accept->add_option("item", options->items, "an item of `recovery show` (default: all but single payments)")->type_name("ITEM");
    accept->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT")->required();
    accept->callback([&context, options] { context.connected(accept_items, *options); });
}

}  // namespace indoubt::cli
