// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/many_payments.h"

#include <fmt/format.h>
#include <unistd.h>

#include <array>

#include "base/shell_command.h"
#include "cli/common/completeness.h"
#include "cli/common/confirm.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/import_progress.h"
#include "cli/tx/rollback_choice.h"
#include "client/batch/run.h"
#include "view/filter/filter_node.h"

namespace indoubt::cli {

namespace {

using batch::End;
using client::Action;
using commit::Verdict;

constexpr std::size_t results_most = 100;  // on a terminal; beyond this, only payments that need attention are listed

std::string payments_text(std::size_t count) { return counted(count, "payment"); }

std::string with_money(std::size_t count, const events::Sums& money) {
    return payments_text(count) + (money.empty() ? "" : ", " + amounts(money));
}

// "Commit 20 payments, 41,200.00 EUR, and roll back 4 payments, 310.00 EUR"
std::string intention(Action action, const batch::Summary& summary) {
    struct Part {
        std::string_view does;
        std::size_t count = 0;
        events::Sums money = {};
    };
    std::array<Part, 7> parts{{{"commit"}, {"roll back"}, {"retry"}, {"claim"}, {"add the note to"}, {"release"}, {"force a NO vote on"}}};
    for (const batch::Group& group : summary.groups()) {
        if (!group.order) continue;
        std::size_t place = group.verdict == Verdict::safe_to_commit ? 0 : 1;
        if (action == Action::retry) place = 2;
        if (action == Action::claim) place = 3;
        if (action == Action::note) place = 4;
        if (action == events::OrderKind::release_claim) place = 5;
        if (action == Action::refuse) place = 6;
        parts[place].count += group.payments.size();
        for (const auto& [currency, minor] : group.money) events::add(parts[place].money, currency, minor);
    }
    std::string text;
    for (const Part& part : parts)
        if (part.count > 0) text += fmt::format("{}{} {}", text.empty() ? "" : ", and ", part.does, with_money(part.count, part.money));
    return capitalized(text);
}

std::string reasons_text(const batch::Group& group) {
    std::string text;
    for (const auto& [reason, count] : group.reasons) {
        if (reason.empty()) continue;
        text += (text.empty() ? "" : "; ") + reason + (group.reasons.size() > 1 ? " (" + count_text(count) + ")" : "");
    }
    return text;
}

std::string what_becomes(const batch::Group& group) {
    if (!group.order) return "skipped";
    return group.verdict == Verdict::safe_to_commit || group.verdict == Verdict::safe_to_roll_back
               ? std::string(commit::word(group.verdict))
               : std::string(events::word(group.order->order));
}

// The suggested next command for the payments that this action skips; empty if nothing is left to do.
std::string next_command(const batch::Group& group, const std::string& filter) {
    if (group.order || group.left == batch::Left::over) return {};
    if (group.instead) return base::command_text("indoubtctl tx {} --filter {}", events::word(group.instead->order), filter);
    const std::string_view command = group.left == batch::Left::claimed ? "claim" : "advise";
    return base::command_text("indoubtctl tx {} {}", command, group.payments.front().xid.short_text());
}

void print(const batch::Summary& summary, const std::string& filter) {
    if (summary.payments() + summary.over_before == 0)
        return say("{}\n", summary.complete_until.exact() ? "No payment matches." : "No payment was found, but the search is incomplete.");
    Table table({{"PAYMENTS", Align::right}, {"AMOUNT", Align::right}, {"ACTION"}, {"REASON", Align::left, 0}});
    for (const bool ordered : {true, false})
        for (const batch::Group& group : summary.groups())
            if (group.order.has_value() == ordered)
                table.row({count_text(group.payments.size()), group.money.empty() ? "-" : amounts(group.money), what_becomes(group),
                           reasons_text(group)});
    if (summary.over_before > 0)
        table.row(
            {(summary.complete_until.exact() ? "" : "at least ") + count_text(summary.over_before), "-", "skipped", "already finished"});
    table.print();
    for (const batch::Group& group : summary.groups())
        if (const std::string next = next_command(group, filter); !next.empty())
            say("Next step for {} skipped ({}): {}\n", payments_text(group.payments.size()), reasons_text(group), next);
}

Json summary_json(const batch::Summary& summary, const std::string& filter) {
    Json groups = Json::array();
    for (const batch::Group& group : summary.groups()) {
        Json reasons = Json::array();
        for (const auto& [reason, count] : group.reasons) reasons.push_back({{"reason", reason}, {"payments", count}});
        const std::string next = next_command(group, filter);
        groups.push_back({{"order", group.order ? Json(events::word(group.order->order)) : Json()},
                          {"verdict", commit::word(group.verdict)},
                          {"reasons", reasons},
                          {"next", nullable(next)},
                          {"payments", group.payments.size()},
                          {"amounts", money_json(group.money)},
                          {"xids", list_of(group.payments, [](const batch::Member& one) { return one.xid.text(); })}});
    }
    return {{"payments", summary.payments()},
            {"over_before", summary.over_before},
            {"complete", summary.complete_until.exact()},
            {"complete_until", to_json(summary.complete_until)},
            {"missing", view::incomplete_text(summary.complete_until, view::local_zone)},
            {"amounts", money_json(summary.money())},
            {"groups", groups}};
}

struct Results {
    std::array<std::size_t, static_cast<std::size_t>(End::skipped) + 1> count{};
    std::size_t aborted_by_then = 0, committed_by_then = 0, settled = 0;  // the first two ended without an operator action
    Json json = Json::array();
    std::size_t of(End end) const { return count[static_cast<std::size_t>(end)]; }
};

// The service says "done: delivered to B" itself.
std::string outcome_text(const batch::Outcome& outcome) {
    if (outcome.by_itself != events::Outcome::none) return events::display_text(outcome.text);
    std::string end = batch::label(outcome.end).english();
    if (outcome.text.empty()) return end;
    return (outcome.end == End::done ? "" : end + ": ") + events::display_text(outcome.text);
}

void add(Results& results, const Context& context, const batch::Group& group, std::size_t index, const batch::Outcome& outcome,
         bool shown) {
    const batch::Member& member = group.payments[index];
    results.settled += batch::is_settled(outcome, group.order->order);
    if (outcome.by_itself == events::Outcome::none)
        ++results.count[static_cast<std::size_t>(outcome.end)];
    else
        ++(outcome.by_itself == events::Outcome::commit ? results.committed_by_then : results.aborted_by_then);
    if (context.json)
        results.json.push_back({{"xid", member.xid.text()},
                                {"reference", member.reference},
                                {"result", batch::word(outcome.end)},
                                {"text", outcome.text},
                                {"error", outcome.error ? error_json(*outcome.error) : Json()},
                                {"ended_by_itself", nullable(outcome.by_itself)}});
    else if (shown)
        say("{}  {}  {}\n", member.xid.short_text(), member.reference, outcome_text(outcome));
}

Results carry_out(Context& context, client::OperatorClient& client, view::View nodes, const batch::Summary& summary,
                  const batch::Intent& intent) {
    Results results;
    ProgressLine line;
    batch::Surroundings surroundings(std::move(nodes));
    const std::size_t all = summary.ordered();
    const bool all_lines = ::isatty(STDOUT_FILENO) != 1 || all <= results_most;
    const auto began = ProgressLine::Clock::now();
    std::size_t over = 0;
    stop_on_signal();
    for (const batch::Group& group : summary.groups()) {
        if (!group.order) continue;
        std::vector<bool> heard(group.payments.size());
        const auto on_progress = [&](std::size_t index, const batch::Outcome& outcome) {
            heard[index] = true;
            ++over;
            const bool shown = all_lines || !batch::is_settled(outcome, group.order->order);
            if (shown && !context.json) line.clear();
            add(results, context, group, index, outcome, shown);
            const auto since = ProgressLine::Clock::now() - began;
            if (line.is_old()) line.show(progress_text(over, all, std::chrono::duration_cast<std::chrono::milliseconds>(since)));
        };
        const auto outcomes =
            batch::run(client, surroundings, summary.wanted(), group, intent, on_progress, [] { return stop_signal() == 0; });
        line.clear();
        for (std::size_t i = 0; i < outcomes.size(); ++i)  // payments that were not attempted
            if (!heard[i]) add(results, context, group, i, outcomes[i], all_lines);
    }
    context.ended_by = stop_signal();
    return results;
}

// The counts add up to the number of payments selected, because the preview may have scrolled away.
void print(const Results& results, const batch::Summary& summary) {
    const std::size_t selected = summary.payments() + summary.over_before;
    std::string text = fmt::format("{} selected: {} done", payments_text(selected), count_text(results.of(End::done)));
    const auto append = [&text](std::size_t count, std::string_view result) {
        if (count > 0) text += fmt::format(", {} {}", count_text(count), result);
    };
    append(results.aborted_by_then, "aborted in the meantime");
    append(results.committed_by_then, "committed in the meantime");
    for (const End end : {End::in_part, End::refused, End::changed, End::not_known, End::not_tried})
        append(results.of(end), batch::label(end));
    append(selected - summary.ordered(), "skipped");
    say("{}\n", text);
}

void print_skipped(const batch::Summary& summary) {
    std::size_t finished = summary.over_before;
    std::vector<std::string> reasons;
    for (const batch::Group& group : summary.groups()) {
        if (group.order) continue;
        if (group.left == batch::Left::over)
            finished += group.payments.size();
        else
            for (const auto& [reason, count] : group.reasons) reasons.push_back(reason + " (" + count_text(count) + ")");
    }
    if (finished > 0) reasons.push_back("nothing to do (" + count_text(finished) + ")");
    if (!reasons.empty()) say("Skipped: {}\n", join(reasons, "; "));
}

}  // namespace

Json money_json(const events::Sums& money) {
    Json all = Json::array();
    for (const auto& [currency, minor] : money) all.push_back({{"currency", currency.code()}, {"amount_minor", total_json(minor)}});
    return all;
}

void tell_of_waiting(Context& context, client::OperatorClient& client, const std::string& filter) {
    const auto asks_for_state = [](const view::FilterToken& token) {
        return token.field && (token.field->field == view::FilterField::is || token.field->field == view::FilterField::state);
    };
    if (std::ranges::any_of(view::tokenize_filter(view::plain_filter(filter).text), asks_for_state)) return;
    const std::string waiting = "(" + view::filter_naming(filter, context.actor) + ") state:waiting";
    const auto found =
        client.page({.filter = waiting, .limit = 1, .wanted = client::PageRequest::Wanted::total, .scope = view::Scope::payments});
    if (found && found->matched == 0) return;
    context.fail_expectation();
    if (!found || !found->matched)
        return context.message(
            "It is unknown whether the filter also matches scheduled or held payments, which this command does not stop.");
    context.message("The filter also matches " + counted(*found->matched, "scheduled or held payment") +
                    ", which this command does not stop. `" +
                    base::command_text("indoubtctl payment cancel --filter {} --reason TEXT", filter) + "` stops them.");
}

void order_many(Context& context, Action action, const ForMany& options) {
    auto* client = context.client();
    if (!client) return;
    auto nodes = batch::Surroundings::read(*client);
    if (!context.take(nodes)) return;
    ProgressLine line;
    const auto summary = batch::summarize(*client, *nodes, options.filter, {action, context.actor}, [&](std::size_t found) {
        if (line.is_old()) line.show("searching for payments: " + count_text(found));
        return true;
    });
    line.clear();
    if (!summary) return context.fail(summary.error());
    if (!context.json) print(*summary, options.filter);
    warn_if_incomplete(context, summary->complete_until);
    if (action == Action::abort || action == Action::refuse) tell_of_waiting(context, *client, options.filter);
    const std::size_t all = summary->ordered();
    batch::Intent intent{context.actor,         options.reason,  options.ticket, options.key.empty() ? Context::new_key() : options.key,
                         options.look_again_ns, options.informed};
    Json document{{"filter", options.filter},
                  {"order", events::word(action)},
                  {"summary", summary_json(*summary, options.filter)},
                  {"ordered", false}};
    if (!summary->rest_is_over()) context.fail_expectation();  // some payments remain unresolved
    view::WholeOutcome next;
    if (action == Action::abort || action == Action::refuse) next.next_attempt = view::NextAttempt::on_request;
    next.next_attempt_text = "Unless they are cancelled, a repeated request or import pays them.";
    const auto after = all == 0 ? std::nullopt : choose_after_rollback(context, options.after_rollback, next, true);
    intent.after_rollback = after.value_or(events::AfterRollback::unspecified);
    if (after == events::AfterRollback::cancel && options.yes) context.message("These payments are also cancelled permanently.");
    const std::string also = after == events::AfterRollback::cancel ? ", and cancel them permanently" : "";
    if (!after || !confirmed(context, options.yes, intention(action, *summary) + also)) {
        if (context.json) context.print(document);
        return;
    }
    Results results = carry_out(context, *client, std::move(*nodes), *summary, intent);
    if (results.settled != all) context.fail_expectation();
    if (context.json) {
        document["ordered"] = true;
        document["idempotency_key"] = intent.key;
        document["results"] = std::move(results.json);
        return context.print(document);
    }
    print(results, *summary);
    print_skipped(*summary);
    if (!summary->complete_until.exact()) say("The selection was incomplete: more payments may match the filter.\n");
    if (results.of(End::not_tried) + results.of(End::not_known) > 0)
        context.message("To continue, repeat the command with " + base::command_text("--key {}", intent.key) +
                        "; no action is carried out twice.");
}

}  // namespace indoubt::cli
