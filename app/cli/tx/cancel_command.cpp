// SPDX-License-Identifier: GPL-3.0-or-later
// payment cancel: ends payments permanently, in any state.
#include <algorithm>
#include <limits>
#include <memory>
#include <ranges>
#include <set>

#include "base/reason_code.h"
#include "base/shell_command.h"
#include "cli/common/completeness.h"
#include "cli/common/confirm.h"
#include "cli/common/find_payment.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/request_commands.h"
#include "cli/tx/force_request.h"
#include "cli/tx/many_payments.h"
#include "cli/tx/named_payments.h"
#include "client/api/type_calls.h"
#include "client/batch/cancellation.h"
#include "events/loan.h"
#include "events/references.h"
#include "events/series.h"
#include "payments/types/type.h"
#include "view/advice/cancellation.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"

namespace indoubt::cli {
namespace {

struct CancelOptions {
    std::vector<std::string> names;
    std::string list, filter, reason, ticket;
    bool occurrence = false, series = false, force = false, request = false, dry_run = false, yes = false;
    view::CancelExtent extent() const {
        return series ? view::CancelExtent::series : occurrence ? view::CancelExtent::occurrence : view::CancelExtent::unspecified;
    }
    bool is_bulk() const { return names.size() != 1 || !list.empty(); }
};

const std::string& key_of_row(const view::TransactionPtr& row) { return row->payment->idempotency_key; }

// A key wins over a reference. A reference that several payments share means the only one that could still pay, or the series of them all.
base::Result<view::TransactionPtr> only_one_named(std::vector<view::TransactionPtr> rows, const std::string& name,
                                                  const CancelOptions& options) {
    if (const auto keyed = std::ranges::find(rows, name, key_of_row); keyed != rows.end()) return *keyed;
    std::set<std::string> keys;
    for (const view::TransactionPtr& row : rows) keys.insert(key_of_row(row));
    std::erase_if(rows, [&keys](const view::TransactionPtr& row) { return keys.contains(row->payment->follows); });
    const auto is_unfinished = [](const view::TransactionPtr& row) { return advice::is_worth_cancelling(*row); };
    const auto unfinished = std::ranges::find_if(rows, is_unfinished);
    const view::TransactionPtr meant = unfinished == rows.end() ? rows.front() : *unfinished;
    const auto is_same = [&](const view::TransactionPtr& row) {
        return events::series_key(key_of_row(row)) == events::series_key(key_of_row(meant));
    };
    if (meant->payment->recurrence && options.occurrence && rows.size() > 1)  // Otherwise a repeated command would cancel the next one too.
        return base::invalid_argument("'" + name + "' names a whole standing order; name one payment by its key, such as " +
                                      key_of_row(meant));
    if (std::ranges::all_of(rows, is_same) || std::ranges::count_if(rows, is_unfinished) == 1) return meant;
    std::vector<std::string> some;
    for (const view::TransactionPtr& row : rows | std::views::take(5)) some.push_back(key_of_row(row));
    return base::failed_precondition("'" + name + "' matches " + counted(rows.size(), "payment") +
                                     "; use one of their keys: " + join(some, ", "));
}

base::Result<view::TransactionPtr> payment_named(const Context& context, client::OperatorClient& client, const std::string& name,
                                                 const CancelOptions& options) {
    auto found = batch::payments_matching(client, "ref=" + quoted(name), context.actor);
    if (!found) return found.error();
    std::erase_if(found->transactions, [](const view::TransactionPtr& row) { return !row->payment; });
    if (!found->transactions.empty()) return only_one_named(std::move(found->transactions), name, options);
    auto id = base::Xid::parse(name);
    if (!id && name.contains("..")) id = find_payment(context, client, name, For::acting);
    if (!id && !name.contains("..") && found->complete_until.exact())
        return base::not_found("no payment has the key or the full reference '" + name + "'");
    if (!id && !name.contains(".."))
        return base::unavailable("'" + name + "' was not found, but " + view::cause_text(found->complete_until));
    const auto story = id ? client::story_of(client, {.xid = *id}) : id.error();
    if (!story) return story.error();
    return story->payment;
}

// The cancellation of a series begins with the payment that waits.
view::TransactionPtr current_of_series(client::OperatorClient& client, const view::TransactionPtr& row) {
    const auto waiting = client.scheduled("state:waiting", std::numeric_limits<std::size_t>::max());
    for (const client::ParkedPayment& one : waiting ? waiting->payments : std::vector<client::ParkedPayment>())
        if (events::series_key(one.payment->idempotency_key) == events::series_key(key_of_row(row)))
            if (const auto story = client::story_of(client, {.exact_key = one.payment->idempotency_key})) return story->payment;
    return row;
}

base::Result<client::TransactionList> selected_payments(const Context& context, client::OperatorClient& client,
                                                        const CancelOptions& options) {
    if (options.filter.empty() == (options.names.empty() && options.list.empty()))
        return base::invalid_argument("name the payments, or select them with --filter, but not both");
    if (!options.filter.empty()) return batch::payments_matching(client, options.filter, context.actor);
    const auto names = with_listed_names(options.names, options.list);
    if (!names) return names.error();
    client::TransactionList named;
    for (const std::string& name : *names) {
        auto row = payment_named(context, client, name, options);
        if (!row) return base::Error{row.error().code, row.error().message + ". Nothing was done", row.error().reason};
        const bool is_series = options.series && (*row)->payment && (*row)->payment->recurrence;
        named.transactions.push_back(is_series ? current_of_series(client, *row) : *row);
    }
    return named;
}

void print_cancel_plan(const batch::CancelPlan& plan) {
    Table table({{"DATE"}, {"PAYMENTS", Align::right}, {"AMOUNT", Align::right}, {"STATE"}, {"PLAN", Align::left, 0}});
    for (const auto& [group, total] : plan.by_day_and_status)
        table.row({group.first, count_text(total.payments), amounts(total.money), std::string(view::word(group.second)), "cancel"});
    for (const auto& [why, total] : plan.skipped) table.row({"-", count_text(total.payments), amounts(total.money), "-", "skip: " + why});
    if (const auto& total = plan.already_cancelled; total.payments > 0)
        table.row({"-", count_text(total.payments), amounts(total.money), "cancelled", "already done"});
    table.empty() ? say("No payment matches.\n") : table.print();
}

Json cancel_plan_json(const batch::CancelPlan& plan) {
    Json days = Json::array(), skipped = Json::array();
    for (const auto& [group, total] : plan.by_day_and_status)
        days.push_back({{"date", group.first},
                        {"state", view::word(group.second)},
                        {"payments", total.payments},
                        {"amounts", money_json(total.money)}});
    for (const auto& [why, total] : plan.skipped)
        skipped.push_back({{"reason", why}, {"payments", total.payments}, {"amounts", money_json(total.money)}});
    return {{"payments", plan.total.payments},
            {"amounts", money_json(plan.total.money)},
            {"days", days},
            {"skipped", skipped},
            {"already_cancelled", plan.already_cancelled.payments}};
}

// The commands that can still change the result.
std::vector<std::string> commands_after(client::OperatorClient& client, const view::CancelResult& result, const CancelOptions& options) {
    const view::Transaction& row = *result.payment;
    if (result.state == view::CancelState::cancelling && row.open() && !view::is_pending(row) && !options.force)
        return {base::command_text("indoubtctl payment cancel {} --force --reason TEXT", key_of_row(result.payment)) +
                (row.payment->recurrence ? " --occurrence" : "")};
    if (result.state == view::CancelState::cancelling && !row.stored && view::may_have_paid(row))
        return {base::command_text("indoubtctl tx advise {}", row.xid.text())};
    std::vector<std::string> commands;
    const bool goes_back = result.state == view::CancelState::too_late && !row.stored && !events::is_of_loan(*row.payment);
    const auto chain = goes_back ? client::chain_of(client, row.xid) : base::not_found({});
    for (const client::ChainedPayment& one : chain ? *chain : std::vector<client::ChainedPayment>())
        for (const std::string& type : one.types)
            // Returning a refund would debit the customer again.
            if ((one.xid == row.xid || (row.payment->follows.empty() && types::stays_paid(*row.payment, *one.payment))) &&
                (type == "return" || type == "refund" || type == "card-release"))
                commands.push_back(base::command_text("indoubtctl submit --type {} --of {}", type, one.xid.text()));
    return commands;
}

// Rolls back at all banks what could not be rolled back safely. Returns true if something was forced.
bool force_open_attempts(Context& context, client::OperatorClient& client, const batch::Cancelled& done, const batch::Intent& intent) {
    bool forced = false;
    std::vector<base::Xid> requested;
    for (const view::CancelResult& result : done.results) {
        if (result.state != view::CancelState::cancelling || !result.payment->open() || view::is_pending(*result.payment)) continue;
        const auto reply = client::resolve_whole(client, {.xid = result.payment->xid,
                                                          .may_force = true,
                                                          .actor = intent.actor,
                                                          .reason = intent.reason,
                                                          .ticket = intent.ticket,
                                                          .batch_key = done.results.size() > 1 ? intent.key : ""});
        forced = forced || reply;
        if (!reply && reply.error().reason == base::ReasonCode::approval_pending)
            requested.push_back(result.payment->xid);
        else if (!reply)
            context.message(key_of_row(result.payment) + " was not forced: " + reply.error().message);
    }
    if (requested.empty()) return forced;
    const auto first = client.show(requested.front());
    const std::string batch = first && (*first)->request ? (*first)->request->facts.batch : "";
    context.message("The forced rollback of " + counted(requested.size(), "payment") + " awaits four-eyes approval. " +
                    (batch.empty() ? how_to_approve(requested.front())
                                   : "To approve it: " + base::command_text("indoubtctl tx approve --batch {}", batch)));
    return forced;
}

void print_cancelled(const Context& context, client::OperatorClient& client, const batch::Cancelled& done, const CancelOptions& options,
                     Json& document) {
    Json& results = document["results"] = Json::array();
    for (const view::CancelResult& result : done.results) {
        const events::Payment& payment = *result.payment->payment;
        const auto commands = commands_after(client, result, options);
        const auto story = options.is_bulk() ? base::not_found({}) : client::story_of(client, {.xid = result.payment->xid});
        const std::string customer = story ? join(story->customer, " ") : "";
        results.push_back({{"key", payment.idempotency_key},
                           {"id", result.payment->xid.text()},
                           {"result", view::word(result.state)},
                           {"text", result.text},
                           {"customer", nullable(customer)},
                           {"next", commands}});
        if (context.json || (options.is_bulk() && result.state == view::CancelState::cancelled)) continue;
        const char* word = result.state == view::CancelState::cancelled  ? "Cancelled"
                           : result.state == view::CancelState::too_late ? "Too late"
                                                                         : "Cancelling";
        say("{}: {}, {}, key {}. {}\n", word, events::best_reference(payment), money(payment), payment.idempotency_key, result.text);
        for (const std::string& command : commands) say("  {}\n", command);
        if (!customer.empty()) say("For the customer: {}\n", customer);
    }
    if (context.json || !options.is_bulk()) return;
    using enum view::CancelState;
    say("Of these {}, {} cancelled, {} still cancelling, {} too late\n", count_text(done.results.size()), count_text(done.count(cancelled)),
        count_text(done.count(cancelling)), count_text(done.count(too_late)));
}

void carry_out_cancellation(Context& context, client::OperatorClient& client, const std::vector<std::string>& keys,
                            const CancelOptions& options, Json document) {
    const batch::Intent intent{context.actor, options.reason, options.ticket, Context::new_key()};
    const auto run = [&] {
        return batch::run_cancellation(client, keys, options.extent(), intent, [](std::size_t) { return stop_signal() == 0; });
    };
    stop_on_signal();
    batch::Cancelled done = run();
    if (options.force && force_open_attempts(context, client, done, intent)) done = run();
    context.ended_by = stop_signal();
    if (done.error && done.results.empty()) {
        context.fail(*done.error);
        if (done.error->code != base::ErrorCode::permission_denied) return;
        context.message("With --request, an approver is asked to cancel it.");
        return context.fail_expectation();
    }
    print_cancelled(context, client, done, options, document);
    if (done.count(view::CancelState::cancelled) < keys.size()) context.fail_expectation();
    document["error"] = done.error ? error_json(*done.error) : Json();
    if (done.error)
        context.message(counted(keys.size() - done.results.size(), "payment") + " may not be cancelled: " + done.error->message +
                        ". Repeat the command.");
    if (context.json) context.print(document);
}

void cancel_selected(Context& context, client::OperatorClient& client, const CancelOptions& options) {
    if (!options.dry_run && options.reason.empty()) return context.fail(base::invalid_argument("--reason is required"));
    if (options.request && options.is_bulk()) return context.fail(base::invalid_argument("--request takes one payment"));
    const auto selected = selected_payments(context, client, options);
    if (!context.take(selected) || !context.use_cluster_time_zone()) return;
    batch::CancelPlan plan = batch::plan_cancellation(selected->transactions, options.extent());
    const events::PaymentPtr only = options.is_bulk() ? nullptr : selected->transactions.front()->payment;
    if (!options.dry_run && (plan.lacks_extent || (only && advice::needs_extent(*only) && !options.series && !options.occurrence)))
        return context.fail(
            base::invalid_argument("a standing order or a loan is selected; add --series to cancel all of it, or --occurrence to skip one "
                                   "payment of a standing order. "
                                   "Nothing was done"));
    if (only) plan.keys = {only->idempotency_key};  // The service says why it is too late or impossible.
    if (options.request && plan.keys.empty())
        return context.fail(base::failed_precondition("it cannot be cancelled, because it has no idempotency key"));
    if (options.request)
        return request_approval(context, client, {.payment = plan.keys.at(0), .series = options.series}, options.reason, options.ticket);

    if (!context.json && (options.is_bulk() || options.dry_run)) print_cancel_plan(plan);
    if (!options.filter.empty()) warn_if_incomplete(context, selected->complete_until);
    const bool is_complete = options.filter.empty() || selected->complete_until.exact();
    if (!plan.skipped.empty() || plan.total.payments + plan.already_cancelled.payments == 0 || !is_complete) context.fail_expectation();
    const Json document{{"preview", cancel_plan_json(plan)}, {"complete", is_complete}, {"results", Json::array()}};
    const std::string intention = "Cancel " + counted(plan.total.payments, "payment") + ", " + amounts(plan.total.money) + ", permanently";
    if (!options.dry_run && !plan.keys.empty() && (!options.is_bulk() || confirmed(context, options.yes, intention)))
        return carry_out_cancellation(context, client, plan.keys, options, document);
    if (context.json) context.print(document);
}

}  // namespace

void add_cancel_command(CLI::App& app, Context& context) {
    CLI::App& payment = *app.get_subcommand("payment");
    auto options = std::make_shared<CancelOptions>();
    auto* command = payment.add_subcommand(
        "cancel",
        "end payments permanently, in any state, so that no retry and no schedule can pay them. Exit code 1 means cancelling or too late");
    command->add_option("payment", options->names, "keys, full references or XIDs")->type_name("NAME");
    command
        ->add_option("--list", options->list, "cancel exactly the payments that this file names, one on each line; - is the standard input")
        ->type_name("FILE");
    command->add_option("--filter", options->filter, "cancel all matching payments, such as file=wages.csv; a preview is shown first")
        ->type_name("EXPR");
    command->add_option("--reason", options->reason, "the reason to record in the audit log; required, except with --dry-run")
        ->type_name("TEXT");
    command->add_option("--ticket", options->ticket, "a ticket number to record in the audit log");
    auto* occurrence = command->add_flag("--occurrence", options->occurrence, "of a standing order, cancel only the named payment");
    command->add_flag("--series", options->series, "cancel the whole standing order or loan")->excludes(occurrence);
    auto* force = command->add_flag("--force", options->force,
                                    "force a rollback if an open attempt cannot be rolled back safely; this may need approval");
    auto* dry_run = command->add_flag("--dry-run", options->dry_run, "only show the preview");
    command->add_flag("--request", options->request, "ask an approver to cancel it; this stops nothing")
        ->excludes(force)
        ->excludes(dry_run);
    command->add_flag("--yes", options->yes, "for several payments, do not ask for confirmation");
    command->callback([&context, options] { context.connected(cancel_selected, *options); });
}

}  // namespace indoubt::cli
