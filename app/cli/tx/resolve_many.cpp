// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tx/resolve_many.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <map>

#include "base/shell_command.h"
#include "cli/common/completeness.h"
#include "cli/common/confirm.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/import_progress.h"
#include "cli/tx/rollback_choice.h"
#include "client/batch/resolution_run.h"
#include "events/notes.h"

namespace indoubt::cli {

namespace {

base::Result<batch::ResolutionPlan> plan_for_filter(Context& context, client::OperatorClient& client, batch::Resolution resolution,
                                                    const std::string& filter) {
    const auto nodes = batch::Surroundings::read(client);
    if (!nodes) return nodes.error();
    ProgressLine line;
    const auto progress = [&line](const char* stage) {
        return [&line, stage](std::size_t count) {
            if (line.is_old()) line.show(stage + count_text(count));
            return true;
        };
    };
    const auto selection = batch::summarize(client, *nodes, filter, {std::nullopt, context.actor}, progress("searching for payments: "));
    if (!selection) return selection.error();
    return batch::plan_resolution(client, resolution, *selection, filter, progress("checking payments: "));
}

// "Roll back 12 payments, 1,440.00 EUR"
std::string plan_intention(const batch::ResolutionPlan& plan) {
    const batch::PlanTotal sent = plan.to_send();
    const std::string payments = counted(sent.payments, "payment"), money = sent.money.empty() ? "" : ", " + amounts(sent.money);
    if (plan.resolution.closes) return fmt::format("Close {} as {}{}", payments, plan.resolution.commit ? "paid" : "unpaid", money);
    return fmt::format("{} {}{}", plan.resolution.commit ? "Commit" : "Roll back", payments, money);
}

std::string course_text(batch::Course course, bool needs_approval) {
    return batch::label(course).english() + (needs_approval ? ", needs approval" : "");
}

void print_plan(const batch::ResolutionPlan& plan, bool lists_payments) {
    if (plan.payments.empty() && plan.finished_before == 0)
        return say("{}\n", plan.complete_until.exact() ? "No payment matches." : "No payment was found, but the search is incomplete.");
    if (lists_payments && !plan.payments.empty()) {
        Table payments({{"PAYMENT"}, {"REFERENCE", Align::left, 24}, {"AMOUNT", Align::right}, {"PLAN"}});
        for (const batch::PlannedPayment& planned : plan.payments) {
            const auto& amount = planned.payment.amount;
            payments.row({planned.payment.xid.short_text(), planned.payment.reference,
                          amount ? money(amount->minor, amount->currency) : "unknown",
                          course_text(planned.course, planned.needs_approval)});
        }
        payments.print();
        say("\n");
    }
    Table groups({{"PAYMENTS", Align::right}, {"AMOUNT", Align::right}, {"PLAN"}, {"REASON", Align::left, 0}});
    for (const batch::PlanGroup& group : plan.groups())
        groups.row({count_text(group.total.payments), group.total.money.empty() ? "-" : amounts(group.total.money),
                    course_text(group.course, group.needs_approval), group.reason});
    if (plan.finished_otherwise > 0) groups.row({count_text(plan.finished_otherwise), "-", "skipped", "finished with another result"});
    if (const std::size_t done = plan.finished_before - plan.finished_otherwise; done > 0)
        groups.row({count_text(done), "-", "already done", "finished with this result"});
    groups.print();
    if (const Text stake = plan.stake_text(); !stake.empty()) say("{}\n", stake);
    if (const std::size_t count = plan.needing_approval(); count > 0)
        say("Four-eyes approval applies to each payment, and will be requested for {}.\n", counted(count, "payment"));
}

Json plan_json(const batch::ResolutionPlan& plan) {
    const auto payment_json = [](const batch::PlannedPayment& planned) {
        const auto& amount = planned.payment.amount;
        return Json{{"xid", planned.payment.xid.text()},
                    {"reference", planned.payment.reference},
                    {"amount_minor", amount ? Json(amount->minor) : Json()},
                    {"currency", amount ? Json(amount->currency.code()) : Json()},
                    {"plan", batch::word(planned.course)},
                    {"reason", planned.reason},
                    {"needs_approval", planned.needs_approval}};
    };
    return {{"payments", list_of(plan.payments, payment_json)},
            {"over_before", plan.finished_before},
            {"over_with_another_result", plan.finished_otherwise},
            {"complete", plan.complete_until.exact()},
            {"complete_until", to_json(plan.complete_until)},
            {"worst_case", money_json(plan.total(batch::Course::forced).at_stake)},
            {"corrected", money_json(plan.total(batch::Course::corrected).at_stake)},
            {"kept", money_json(plan.total(batch::Course::kept).at_stake)}};
}

void print_outcome(const batch::Member& payment, const batch::Outcome& outcome) {
    const std::string end = outcome.ended ? "already done" : batch::label(outcome.end).english();
    const bool is_services_reply = outcome.end == batch::End::done && !outcome.names_result;  // It begins with "done".
    say("{}  {}  {}\n", payment.xid.short_text(), payment.reference,
        base::join({is_services_reply ? "" : end, outcome.text.english()}, ": "));
    std::fflush(stdout);  // The lines must survive if the command is killed.
}

void print_outcome_counts(const Context& context, const batch::ResolutionPlan& plan, const std::vector<batch::Outcome>& outcomes) {
    std::map<batch::End, std::size_t> counts{{batch::End::done, 0}};
    std::size_t finished = plan.finished_before - plan.finished_otherwise;
    for (const batch::Outcome& outcome : outcomes) ++(outcome.ended ? finished : counts[outcome.end]);
    std::vector<std::string> parts;
    for (const auto& [end, count] : counts) parts.push_back(count_text(count) + " " + batch::label(end).english());
    if (finished > 0) parts.push_back(count_text(finished) + " already done");
    if (plan.finished_otherwise > 0) parts.push_back(count_text(plan.finished_otherwise) + " finished with another result");
    say("{} selected: {}\n", counted(outcomes.size() + plan.finished_before, "payment"), join(parts, ", "));
    if (counts.contains(batch::End::not_tried) || counts.contains(batch::End::not_known))
        context.message("To continue, repeat the command; no action is carried out twice.");
}

// The id of the batch that the requests for approval have joined. Empty if none was made.
std::string batch_requested(client::OperatorClient& client, const batch::ResolutionPlan& plan,
                            const std::vector<batch::Outcome>& outcomes) {
    for (std::size_t i = 0; i < outcomes.size(); ++i)
        if (outcomes[i].end == batch::End::requested)
            if (const auto payment = client.show(plan.payments[i].payment.xid); payment && (*payment)->request)
                return (*payment)->request->facts.batch;
    return {};
}

// `run` gets the callbacks for progress and for going on. The outcomes are printed, or added to the document.
template <class Run>
std::vector<batch::Outcome> carry_out_plan(Context& context, const batch::ResolutionPlan& plan, const batch::Intent& intent, Json& document,
                                           const Run& run) {
    const auto on_progress = [&](std::size_t index, const batch::Outcome& outcome) {
        if (!context.json) print_outcome(plan.payments[index].payment, outcome);
    };
    const auto is_resolved = [](const batch::Outcome& outcome) { return outcome.end == batch::End::done || outcome.ended; };
    stop_on_signal();
    std::vector<batch::Outcome> outcomes = run(on_progress, [] { return stop_signal() == 0; });
    context.ended_by = stop_signal();
    if (!std::ranges::all_of(outcomes, is_resolved)) context.fail_expectation();
    if (!context.json) print_outcome_counts(context, plan, outcomes);
    document["ordered"] = true;
    document["idempotency_key"] = intent.key;
    Json& results = document["results"] = Json::array();
    for (std::size_t i = 0; i < outcomes.size(); ++i)
        results.push_back({{"xid", plan.payments[i].payment.xid.text()},
                           {"reference", plan.payments[i].payment.reference},
                           {"result", batch::word(outcomes[i].end)},
                           {"resolved", is_resolved(outcomes[i])},
                           {"text", outcomes[i].text},
                           {"error", outcomes[i].error ? error_json(*outcomes[i].error) : Json()}});
    return outcomes;
}

}  // namespace

void resolve_many(Context& context, client::OperatorClient& client, batch::Resolution resolution, const ForMany& options, bool dry_run) {
    const auto plan = plan_for_filter(context, client, resolution, options.filter);
    if (!context.take(plan)) {
        if (plan.error().code == base::ErrorCode::permission_denied) context.fail_expectation();
        return;
    }
    if (!context.json) print_plan(*plan, dry_run || !options.yes || plan->to_send().payments == 0);
    warn_if_incomplete(context, plan->complete_until);
    if (!resolution.commit && !resolution.closes) tell_of_waiting(context, client, options.filter);
    Json document{{"filter", options.filter}};
    if (resolution.closes)
        document["result"] = resolution.commit ? "paid" : "unpaid";
    else
        document["outcome"] = resolution.commit ? "commit" : "rollback";
    document["preview"] = plan_json(*plan);
    document["ordered"] = false;
    if (plan->total(batch::Course::skipped).payments > 0 || plan->finished_otherwise > 0) context.fail_expectation();
    const std::size_t count = plan->to_send().payments;
    const bool sends = !dry_run && count > 0;
    const auto after = sends ? choose_after_rollback(context, options.after_rollback, plan->after_rollback(), false) : std::nullopt;
    if (sends && !after) return;
    if (after == events::AfterRollback::cancel && options.yes) context.message("These payments are also cancelled permanently.");
    const std::string also = after == events::AfterRollback::cancel ? ", and cancel them permanently" : "";
    if (!after || !confirmed(context, options.yes, plan_intention(*plan) + also, std::to_string(count))) {
        if (context.json) context.print(document);
        return;
    }

    batch::Intent intent{context.actor, options.reason, options.ticket, options.key.empty() ? Context::new_key() : options.key};
    intent.after_rollback = *after;
    const auto outcomes = carry_out_plan(context, *plan, intent, document,
                                         std::bind_front(batch::run_resolution, std::ref(client), std::cref(*plan), std::cref(intent)));
    const std::string id = batch_requested(client, *plan, outcomes);
    document["batch"] = nullable(id);
    if (context.json) return context.print(document);
    if (!id.empty())
        say("Another user can approve these requests together: {}\n", base::command_text("indoubtctl tx approve --batch {}", id));
}

void answer_many(Context& context, client::OperatorClient& client, client::Action answer, const std::string& id, const ForMany& options) {
    const auto requests = batch::read_approval_batch(client, id);
    if (!context.take(requests)) return;
    const batch::ResolutionPlan& plan = requests->plan;
    const view::ForceRequest& common = requests->common();
    const bool approves = answer == client::Action::approve_request;
    if (!context.json) {
        say("{} requests approval to {}: {}\n", common.asked_by, events::whole_action(common.facts.request), common.reason);
        if (approves) print_plan(plan, true);
    }
    warn_if_incomplete(context, plan.complete_until);
    Json document{{"batch", common.facts.batch},
                  {"asked_by", common.asked_by},
                  {"action", events::whole_action(common.facts.request)},
                  {"reason", common.reason},
                  {"ticket", common.ticket},
                  {"preview", plan_json(plan)},
                  {"ordered", false}};
    if (plan.total(batch::Course::skipped).payments > 0 || !plan.complete_until.exact()) context.fail_expectation();
    const std::size_t count = plan.to_send().payments;
    const std::string intention = approves ? plan_intention(plan) : "Decline " + counted(count, "request");
    if (count > 0 && confirmed(context, options.yes, intention, approves ? std::to_string(count) : "")) {
        const batch::Intent intent{context.actor, options.reason, options.ticket, options.key.empty() ? Context::new_key() : options.key};
        carry_out_plan(context, plan, intent, document,
                       std::bind_front(batch::answer_batch, std::ref(client), std::cref(*requests), answer, std::cref(intent)));
    }
    if (context.json) context.print(document);
}

}  // namespace indoubt::cli
