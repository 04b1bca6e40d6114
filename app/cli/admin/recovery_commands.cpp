// SPDX-License-Identifier: GPL-3.0-or-later
// recovery show, recovery accept.
#include <algorithm>
#include <array>

#include "base/shell_command.h"
#include "cli/common/context.h"
#include "cli/common/render.h"
#include "client/api/recovery_calls.h"

namespace indoubt::cli {
namespace {

struct RecoveryOptions {
    std::vector<std::string> items;
    std::string reason, as, answer;
    std::uint64_t limit = 100;
};

const char* standing_word(rpcs::ReadmittedUser::Standing standing) {
    constexpr std::array words{"unknown", "unchanged", "removed", "replaced", "changed"};
    const auto index = static_cast<std::size_t>(standing);
    return words.at(index < words.size() ? index : 0);
}

Json recovery_json(const std::vector<rpcs::RecoveryItem>& listed) {
    constexpr std::array kinds{"unknown", "bank",       "schedule", "restore",  "payment",
                               "setting", "correction", "clock",    "openings", "uncleared"};
    const auto postings_json = [](const std::vector<rpcs::CorrectionPosting>& postings) {
        Json all = Json::array();
        for (const auto& [account, change] : postings)
            all.push_back({{"account", account}, {"amount_minor", change.minor}, {"currency", change.currency.code()}});
        return all;
    };
    Json items = Json::array();
    for (const rpcs::RecoveryItem& item : listed) {
        Json sums = Json::array(), payments = Json::array(), users = Json::array(), debts = Json::array();
        for (const auto& [bank, owes] : item.debts)
            debts.push_back({{"bank", bank.name()}, {"owes_minor", owes.minor}, {"currency", owes.currency.code()}});
        for (const auto& [name, standing] : item.users) users.push_back({{"name", name}, {"standing", standing_word(standing)}});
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
                         {"consequence", item.consequence},
                         {"users", users},
                         {"payment_count", item.payment_count},
                         {"sums", sums},
                         {"payments", payments},
                         {"debts", debts},
                         {"if_paid", postings_json(item.if_paid)},
                         {"if_unpaid", postings_json(item.if_unpaid)}});
    }
    return items;
}

void print_correction_preview(const rpcs::RecoveryItem& item) {
    Table table({{"ACCOUNT", Align::left, 0}, {"IF PAID", Align::right}, {"IF UNPAID", Align::right}});
    for (const auto& [account, change] : item.if_paid) table.row({account, money(change.minor, change.currency), ""});
    for (const auto& [account, change] : item.if_unpaid) table.row({account, "", money(change.minor, change.currency)});
    table.print();
    say("To book it: {}\n", base::command_text("indoubtctl recovery accept {} --settle-as paid|unpaid --reason TEXT", item.id));
}

void print_uncleared_debts(const rpcs::RecoveryItem& item) {
    Table table({{"BANK"}, {"WOULD OWE", Align::right}, {"WOULD BE OWED", Align::right}});
    for (const auto& [bank, owes] : item.debts)
        table.row(
            {bank.name(), owes.minor > 0 ? money(owes.minor, owes.currency) : "", owes.minor < 0 ? money(-owes.minor, owes.currency) : ""});
    if (item.debts.empty())
        say("These payments cancel out, so no bank would owe anything.\n");
    else
        table.print();
    say("To answer: {}\n", base::command_text("indoubtctl recovery accept {} --answer book|settled-elsewhere --reason TEXT", item.id));
}

bool is_uncleared_item(const rpcs::RecoveryItem& item) { return item.kind == rpcs::RecoveryItem::Kind::uncleared; }
bool is_correction_item(const rpcs::RecoveryItem& item) { return item.kind == rpcs::RecoveryItem::Kind::correction; }

bool must_be_named(const rpcs::RecoveryItem& item) {
    using Kind = rpcs::RecoveryItem::Kind;
    return item.kind == Kind::payment || item.kind == Kind::correction || item.kind == Kind::clock || item.kind == Kind::uncleared;
}

void print_readmitted_users(const rpcs::RecoveryItem& item) {
    if (item.users.empty()) return;
    Table table({{"USER OR APPLICATION", Align::left, 0}, {"IN THE AUDIT LOG"}});
    for (const auto& [name, standing] : item.users) table.row({name, standing_word(standing)});
    table.print();
}

std::string waiting_total(const rpcs::RecoveryItem& item) {
    const std::string sums = join(item.sums, " and ", [](const auto& sum) { return money(sum.minor, sum.currency); });
    return counted(item.payment_count, is_uncleared_item(item) ? "payment" : "scheduled payment") + ", " + sums + " in total";
}

void print_accepted_item(const rpcs::RecoveryItem& item) {
    say("{}: {}{}\n", item.id, item.consequence.english(), item.payment_count == 0 ? "" : " (" + waiting_total(item) + ")");
    print_readmitted_users(item);
}

void print_recovery_item(const rpcs::RecoveryItem& item) {
    say("{}: {}\n  Waiting: {}\n  Before you accept it: {}\n", item.id, item.evidence.english(), item.waits.english(),
        item.advice.english());
    say("  If you accept it: {}\n", item.consequence.english());
    print_readmitted_users(item);
    if (!item.if_paid.empty() || !item.if_unpaid.empty()) print_correction_preview(item);
    if (item.payment_count == 0) return;
    const bool uncleared = is_uncleared_item(item);
    Table table({{uncleared ? "PAID" : "DUE"}, {"REFERENCE", Align::left, 35}, {"AMOUNT", Align::right}, {"KEY", Align::left, 0}});
    for (const rpcs::WaitingPayment& payment : item.payments)
        table.row({payment.due, payment.reference, money(payment.amount_minor, payment.currency), payment.key});
    table.print();
    const char* more = uncleared ? "; --limit shows more" : "; --limit shows more, and `scheduled list` shows all";
    say("{}{}\n", waiting_total(item), item.payment_count > item.payments.size() ? more : "");
    if (uncleared) print_uncleared_debts(item);
}

void show_recovery(Context& context, client::OperatorClient& client, const RecoveryOptions& options) {
    const auto recovery = client::get_recovery(client, options.limit);
    if (!context.take(recovery)) return;
    if (!recovery->items.empty()) context.fail_expectation();
    if (context.json) return context.print({{"items", recovery_json(recovery->items)}});
    if (recovery->items.empty()) return say("Nothing waits for a review.\n");
    for (const rpcs::RecoveryItem& item : recovery->items) {
        print_recovery_item(item);
        say("\n");
    }
    if (!std::ranges::all_of(recovery->items, [](const auto& item) { return is_correction_item(item) || is_uncleared_item(item); }))
        say("To continue: indoubtctl recovery accept [ITEM] --reason TEXT\n");
}

void accept_items(Context& context, client::OperatorClient& client, RecoveryOptions options) {
    auto recovery = client::get_recovery(client, 1);
    if (!context.take(recovery)) return;
    const auto names_any = [&](const auto& is_of_kind) {
        return std::ranges::any_of(recovery->items,
                                   [&](const auto& item) { return is_of_kind(item) && std::ranges::contains(options.items, item.id); });
    };
    if (options.answer.empty() && names_any(is_uncleared_item))
        return context.fail(base::invalid_argument("--answer: required for uncleared payments; choose book or settled-elsewhere"));
    using Answer = rpcs::UnclearedAnswer;
    const Answer answer = options.answer.empty() ? Answer::none : options.answer == "book" ? Answer::book : Answer::settled_elsewhere;
    if (options.as.empty() && names_any(is_correction_item))
        return context.fail(base::invalid_argument("--settle-as: required for a correction; choose paid or unpaid"));
    const auto as = options.as.empty() ? events::Outcome::none : options.as == "paid" ? events::Outcome::commit : events::Outcome::abort;
    if (options.items.empty())
        for (const rpcs::RecoveryItem& item : recovery->items)
            if (!must_be_named(item)) options.items.push_back(item.id);
    if (!options.items.empty()) recovery = client::accept_recovery(client, {options.items, context.actor, options.reason, {}, as, answer});
    if (!context.take(recovery)) return;
    if (context.json)
        return context.print(
            {{"accepted", options.items}, {"lifted", recovery_json(recovery->accepted)}, {"items", recovery_json(recovery->items)}});
    if (!options.items.empty()) say("Accepted: {}\n", join(options.items, ", "));
    for (const rpcs::RecoveryItem& item : recovery->accepted) print_accepted_item(item);
    if (!options.as.empty()) say("The correction is booked, and the banks settle the payment as {}.\n", options.as);
    if (recovery->items.empty()) return say("Nothing waits for a review.\n");
    say("Still open: {}. `indoubtctl recovery show` lists them, and a single payment, a correction, uncleared payments or the clock must "
        "be named.\n",
        counted(recovery->items.size(), "item"));
}

}  // namespace

void add_recovery_commands(CLI::App& app, Context& context) {
    const auto options = std::make_shared<RecoveryOptions>();
    auto* group = add_group(app, "recovery", "review what cannot be proved after a loss, a restore or a dismissal");
    auto* show = group->add_subcommand("show", "list what is unproved and what waits for it; exits with 1 if there is any");
    show->add_option("--limit", options->limit, "the maximum number of payments for each item")
        ->capture_default_str()
        ->check(CLI::Range(1, 1000));
    show->callback([&context, options] { context.connected(show_recovery, *options); });
    auto* accept = group->add_subcommand("accept", "accept items as they are, so that what waits for them continues");
    auto* items = accept
                      ->add_option("item", options->items,
                                   "an item of `recovery show` (default: all but single or uncleared payments, corrections and the clock)")
                      ->type_name("ITEM");
    accept->add_option("--settle-as", options->as, "for a correction: whether the banks settle the dismissed payment as paid or as unpaid")
        ->check(CLI::IsMember({"paid", "unpaid"}))
        ->needs(items);
    accept->add_option("--answer", options->answer, "for uncleared payments: whether to add them to the banks' positions")
        ->check(CLI::IsMember({"book", "settled-elsewhere"}))
        ->needs(items);
    accept->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT")->required();
    accept->callback([&context, options] { context.connected(accept_items, *options); });
}

}  // namespace indoubt::cli
