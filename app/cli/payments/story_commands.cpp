// SPDX-License-Identifier: GPL-3.0-or-later
// payment list|show: payments in every state, as their customers know them.
#include <cstddef>
#include <memory>
#include <string>

#include "base/shell_command.h"
#include "base/shown_text.h"
#include "cli/common/completeness.h"
#include "cli/common/csv_lists.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "cli/payments/business_commands.h"
#include "cli/payments/request_commands.h"
#include "client/api/payment_calls.h"
#include "client/api/payment_lists.h"
#include "view/advice/account_activity.h"
#include "view/advice/cancellation.h"
#include "view/advice/story_steps.h"
#include "view/filter/near_search.h"
#include "view/filter/search_ranking.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"

namespace indoubt::cli {
namespace {

struct StoryOptions {
    std::string filter, payment;
    std::size_t limit = 100;
    bool csv = false;
};

const events::Payment& content_of(const view::Transaction& row) {
    static const events::Payment unknown;
    return row.payment ? *row.payment : unknown;
}

Json xid_or_null(const base::Xid& row) { return row.empty() || view::is_request(row) ? Json() : Json(row.text()); }

Json payment_json(const view::Transaction& row, std::int64_t now_hlc) {
    const events::Payment& payment = content_of(row);
    const Json attempt = to_json(row, now_hlc, {});
    const view::PaymentFacts facts = row.whole ? *row.whole : view::PaymentFacts();
    Json json{{"key", payment.idempotency_key}, {"state", view::word(view::status_of(row, now_hlc))}};
    for (const char* shared : {"refs", "debtor", "creditor", "amount_minor", "currency", "reason"}) json[shared] = attempt.at(shared);
    json["type"] = payment.type.empty() ? "transfer" : payment.type;
    json["submitted_at"] = view::utc_text(view::submitted_hlc(row));
    json["execution_date"] = payment.execution_date.empty() ? Json() : Json(payment.execution_date);
    json["attempts"] = view::attempts_of(row);
    json["xid"] = xid_or_null(row.xid);
    json["id"] = row.xid.text();
    json["follows"] = payment.follows.empty() ? Json() : Json(payment.follows);
    json["metadata"] = Json::object();
    for (const auto& [key, value] : payment.metadata) json["metadata"][key] = value;
    json["traceparent"] = payment.traceparent.empty() ? Json() : Json(payment.traceparent);
    json["captured_minor"] = facts.captured_minor;
    json["cancellation"] = facts.cancel_state == view::CancelState::none ? Json()
                                                                         : Json{{"result", view::word(facts.cancel_state)},
                                                                                {"by", facts.cancellation.actor},
                                                                                {"at", view::utc_text(facts.cancellation.at_ns)},
                                                                                {"reason", facts.cancellation.reason}};
    json["refunded_minor"] = facts.refunded_minor;
    json["reserved_minor"] = advice::reserved_minor(row);
    json["expires_at"] = payment.expires_at_ns == 0 ? Json() : Json(view::utc_text(payment.expires_at_ns));
    return json;
}

std::string status_detail(const view::Transaction& row, view::PaymentStatus status) {
    const events::Payment& payment = content_of(row);
    if (const view::CancelState state = view::cancel_state_of(row);
        state == view::CancelState::cancelled || state == view::CancelState::cancelling)
        return (state == view::CancelState::cancelling ? "cancelling, by " : "") + row.whole->cancellation.actor + ": " +
               events::display_text(row.whole->cancellation.reason);
    if (status == view::PaymentStatus::scheduled) return "for " + row.stored->due;
    if (row.whole && row.whole->refunded_minor > 0) return money(row.whole->refunded_minor, payment.amount.currency) + " paid back";
    if (row.whole && row.whole->captured_minor > 0) return money(row.whole->captured_minor, payment.amount.currency) + " captured";
    if (row.stored && row.stored->ended_by) return row.stored->ended_by->actor + ": " + events::display_text(row.stored->ended_by->reason);
    if (row.stored) return events::display_text(row.reason);
    if (view::was_kept(row)) return view::why(row, {}).english();
    std::string type = payment.follows.empty() ? "" : payment.type;
    if (row.reason.empty()) return type;
    return (type.empty() ? "" : type + ": ") + view::why_aborted(row).english();
}

void print_payments(const client::TransactionList& found) {
    Table table({{"SUBMITTED"},
                 {"REFERENCE", Align::left, 24},
                 {"FROM", Align::left, 24},
                 {"TO", Align::left, 24},
                 {"AMOUNT", Align::right},
                 {"STATE"},
                 {"ATTEMPTS", Align::right},
                 {"DETAILS", Align::left, 60}});
    for (const view::TransactionPtr& row : found.transactions) {
        const events::Payment& payment = content_of(*row);
        const view::PaymentStatus status = view::status_of(*row, found.now_hlc);
        table.row({local_time(view::submitted_hlc(*row)), events::best_reference(payment), party_name(payment.debtor),
                   party_name(payment.creditor), money(payment), std::string(view::word(status)), std::to_string(view::attempts_of(*row)),
                   status_detail(*row, status)});
    }
    table.print();
    if (const std::uint64_t matched = found.matched.value_or(0); matched > found.transactions.size())
        say("{} of {}{}; --limit shows more\n", count_text(found.transactions.size()), found.complete_until.exact() ? "" : "at least ",
            count_text(matched));
}

view::SearchRanking ranking_of(const StoryOptions& options, std::int64_t now_hlc) {
    return {view::TypedSearch(options.filter, now_hlc, view::local_zone), now_hlc, view::local_zone};
}

// The exact answer stands even if this search fails.
client::TransactionList near_matches(const Context& context, client::OperatorClient& client, const StoryOptions& options,
                                     std::int64_t now_hlc) {
    // Their total is left out, because counting can take much longer than the search.
    std::vector<view::TransactionPtr> rows;
    const auto keep = [&rows](const std::vector<view::TransactionPtr>& page) {
        rows.insert(rows.end(), page.begin(), page.end());
        return true;
    };
    for (const std::string& wider : view::near_filters(options.filter, now_hlc, view::local_zone)) {
        auto near = client::export_by_pages(
            client, {.filter = wider, .limit = options.limit, .actor = context.actor, .scope = view::Scope::payments}, keep, {});
        if (!near) context.message("The search for near matches failed: " + near.error().message);
        if (!near) break;
        if (rows.empty()) continue;
        ranking_of(options, now_hlc).sort(rows);
        near->transactions = std::move(rows);
        return *near;
    }
    return {};
}

void list_whole(Context& context, client::OperatorClient& client, const StoryOptions& options) {
    if (options.csv) return print_payments_csv(context, client, options.filter, options.limit, view::Scope::payments);
    const auto found = client::list_by_pages(client, options.filter, options.limit, context.actor, view::Scope::payments);
    if (!context.take(found)) return;
    const std::uint64_t matched = found->matched.value_or(found->transactions.size());
    const bool exact = found->complete_until.exact();
    const auto near = found->transactions.empty() ? near_matches(context, client, options, found->now_hlc) : client::TransactionList();
    if (context.json) {
        context.print({{"payments", list_of(found->transactions, [&](const auto& row) { return payment_json(*row, found->now_hlc); })},
                       {"near", list_of(near.transactions, [&](const auto& row) { return payment_json(*row, near.now_hlc); })},
                       {"matched", matched},
                       {"complete", exact},
                       {"complete_until", to_json(found->complete_until)},
                       {"coverage", to_json(found->coverage)}});
        return warn_if_incomplete(context, found->complete_until);
    }
    if (!found->transactions.empty()) {
        print_payments(*found);
    } else if (!near.transactions.empty()) {
        say("No payment matches. These are near matches; check the name and the amount:\n");
        print_payments(near);
        const view::Differences differences = ranking_of(options, found->now_hlc).differences(near.transactions);
        for (const std::string& word : differences.ignored) say("Ignored: \"{}\"\n", word);
        for (const std::string& word : differences.approximate) say("Approximate: \"{}\"\n", word);
        if (near.transactions.size() == options.limit) say("There may be more. Add a name, an amount or a day, or raise --limit.\n");
    } else {
        say("{}\n", !exact                   ? "No payment was found, but the search is incomplete."
                    : options.filter.empty() ? "No payments yet."
                                             : "No payment matches.");
    }
    warn_if_incomplete(context, found->complete_until);
}

// The commands that apply to the payment now.
std::vector<std::string> next_commands(const view::PaymentStory& story) {
    const view::PaymentStatus status = view::status_of(*story.payment, story.now_hlc);
    const std::string key = content_of(*story.payment).idempotency_key;
    if (status == view::PaymentStatus::held)
        return {base::command_text("indoubtctl review release {} --reason TEXT", key),
                base::command_text("indoubtctl review reject {} --reason TEXT", key)};
    if (status == view::PaymentStatus::scheduled && advice::is_worth_cancelling(*story.payment))
        return {base::command_text("indoubtctl payment cancel {} --reason TEXT", key) +
                (content_of(*story.payment).recurrence ? " --series" : "")};
    if (story.payment->open() || story.payment->forced_open())
        return {base::command_text("indoubtctl tx advise {}", story.payment->xid.text())};
    return {};
}

void show_story(Context& context, client::OperatorClient& client, const StoryOptions& options) {
    if (!context.use_cluster_time_zone()) return;
    const auto story = client::story_of(client, {.text = options.payment});
    if (!context.take(story)) return;
    const view::Transaction& row = *story->payment;
    const auto steps = advice::steps_of(*story);
    const std::string customer = join(story->customer, " ");
    if (context.json) {
        const auto rows_json = [&](const auto& rows) {
            return list_of(rows, [&](const view::Transaction& one) { return payment_json(one, story->now_hlc); });
        };
        Json document = payment_json(row, story->now_hlc);
        document["story"] = list_of(steps, [](const advice::StoryStep& step) {
            return Json{{"at", view::utc_text(step.hlc)},
                        {"kind", word(step.kind)},
                        {"what", step.what},
                        {"detail", step.detail},
                        {"xid", xid_or_null(step.row)}};
        });
        document["follow_ups"] = rows_json(story->follow_ups);
        document["similar"] = rows_json(story->similar);
        document["advice"] = story->advice;
        document["customer"] = customer;
        document["complete"] = story->complete_until.exact();
        document["complete_until"] = to_json(story->complete_until);
        context.print(document);
        return warn_if_incomplete(context, story->complete_until);
    }
    const events::Payment& payment = content_of(row);
    say("{}  {}  {} -> {}  {}\n", events::best_reference(payment), money(payment), party_name(payment.debtor), party_name(payment.creditor),
        view::label(view::status_of(row, story->now_hlc)));
    say("key {}\n", payment.idempotency_key);
    if (const std::int64_t reserved = advice::reserved_minor(row); reserved > 0)
        say("{} is reserved until {}\n", money(reserved, payment.amount.currency),
            payment.expires_at_ns == 0 ? "it is captured or released" : view::time_text(payment.expires_at_ns, view::local_zone));
    for (const auto& entry : payment.metadata) say("metadata {}\n", base::shown(entry.text()));
    if (!payment.traceparent.empty()) say("trace context {}\n", payment.traceparent);
    Table table({{"TIME"}, {"STEP", Align::left, 44}, {"TRANSACTION"}, {"DETAILS", Align::left, 100}});
    for (const advice::StoryStep& step : steps)
        table.row({local_time(step.hlc), events::display_text(step.what), xid_or_null(step.row).is_null() ? "" : step.row.short_text(),
                   events::display_text(step.detail)});
    table.print_section();
    say("\n");
    if (!story->advice.empty()) say("Advice: {}\n", story->advice);
    for (const std::string& command : next_commands(*story)) say("  {}\n", command);
    for (const view::GivenOrder& request : advice::open_support_requests(story->actions, story->now_hlc))
        say("A request from {} awaits approval: {}\n", request.actor,
            base::command_text("indoubtctl tx approve --request {}", request.facts.support_request->id));
    say("For the customer: {}\n", customer);
    warn_if_incomplete(context, story->complete_until);
}

}  // namespace

void add_story_commands(CLI::App& app, Context& context) {
    auto* payment = add_group(app, "payment", "find payments in any state, show what happened to them, and cancel them");
    auto options = std::make_shared<StoryOptions>();

    auto* all = payment->add_subcommand(
        "list", "list payments in every state, the most recently attempted first; a payment that was retried has one row");
    all->add_option("--filter", options->filter, "a filter such as 'Lindholm 120.00' or 'state:held,scheduled'")->type_name("EXPR");
    all->add_option("--limit", options->limit, "the maximum number of rows")->capture_default_str()->check(CLI::Range(1, 1'000'000));
    all->add_flag("--csv", options->csv, "print CSV with full ids; exports all matches unless --limit is given");
    add_spreadsheet_options(*all, context, &options->csv);
    all->callback([&context, options, all] {
        if (options->csv && all->count("--limit") == 0) options->limit = 0;
        context.connected(list_whole, *options);
    });

    auto* one = payment->add_subcommand("show", "show what happened to one payment, and what to tell its customer");
    one->add_option("payment", options->payment, "its key or reference, the XID of an attempt, or words that match only this payment")
        ->required()
        ->type_name("REF");
    one->callback([&context, options] { context.connected(show_story, *options); });
    add_requests_command(*payment, context);
}

}  // namespace indoubt::cli
