// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/story_steps.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/limits.h"
#include "events/likeness.h"
#include "payments/types/words.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/payment_status.h"

namespace indoubt::advice {
namespace {

using Kind = StoryStep::Kind;
using view::PaymentStatus;

Text signed_reason(const std::string& actor, const Text& reason) {
    return reason.empty() ? base::verbatim(actor) : msg("%1: %2", actor, reason);
}

StoryStep assessment_step(const events::Assessment& assessment, std::int64_t hlc) {
    std::vector<Text> rules;
    for (const events::RuleHit& hit : assessment.hits)
        rules.push_back(hit.shadow ? msg("%1 (shadow mode)", hit.rule) : msg("%1 (%2 points)", hit.rule, hit.points));
    for (const events::RuleHit& hit : assessment.unknown) rules.push_back(msg("%1 (history unavailable)", hit.rule));
    const Text what = assessment.verdict == events::RiskVerdict::accept   ? msg("accepted by the risk rules")
                      : assessment.awaits_history                         ? msg("held for missing history")
                      : assessment.verdict == events::RiskVerdict::review ? msg("held for review")
                                                                          : msg("rejected by the risk rules");
    return {Kind::assessed, hlc, what,
            rules.empty() ? msg("score %1", assessment.score) : msg("score %1: %2", assessment.score, base::join(rules))};
}

void add_request_steps(const view::Transaction& row, bool attempted, std::vector<StoryStep>& steps) {
    const view::StoredRequest& request = *row.stored;
    const auto add = [&](std::int64_t hlc, Text what, Text detail) {
        steps.push_back({Kind::request, hlc, std::move(what), std::move(detail)});
    };
    if (request.outage) return add(row.begun_hlc, msg("rejected during an outage"), row.reason);
    if (request.released_by)
        add(request.released_hlc, msg("released after review"), signed_reason(request.released_by->actor, request.released_by->reason));
    if (request.reason == events::ParkingReason::dated && !row.payment->execution_date.empty())
        add(std::max(row.begun_hlc, request.released_hlc), msg("scheduled"), msg("execution date %1", request.due));
    if (request.end == events::ParkedEnd::withdrawn && view::cancel_state_of(row) != view::CancelState::none) return;  // It has a step.
    view::Transaction alone = row;
    alone.whole = nullptr;
    const PaymentStatus status = view::status_of(alone, 0);
    if (request.ended_by)
        add(row.ended_hlc, view::label(status), signed_reason(request.ended_by->actor, request.ended_by->reason));
    else if (request.end == events::ParkedEnd::expired ||
             (request.end == events::ParkedEnd::refused && request.reason != events::ParkingReason::risk))
        add(row.ended_hlc, attempted && status == PaymentStatus::rejected ? msg("no more attempts") : view::label(status), row.reason);
}

// The status of an attempt, without that of its follow-ups.
Text attempt_result(view::Transaction attempt, std::int64_t now_hlc) {
    attempt.whole = nullptr;
    const Text status = view::label(view::status_of(attempt, now_hlc));
    if (view::was_kept(attempt)) return msg("%1: %2", status, view::why(attempt, {}));
    return attempt.reason.empty() ? status : msg("%1: %2", status, view::why_aborted(attempt));
}

// An action that reached several nodes is one step.
void add_action_steps(const std::vector<view::GivenOrder>& actions, std::vector<StoryStep>& steps) {
    constexpr std::int64_t together_ns = 5'000'000'000;
    for (auto first = actions.begin(); first != actions.end();) {
        std::vector<Text> nodes;
        auto next = first;
        for (; next != actions.end(); ++next) {
            const Text node = base::verbatim(next->node.name());
            if (next->xid != first->xid || next->action != first->action || next->actor != first->actor || next->reason != first->reason ||
                next->hlc - first->hlc > together_ns || std::ranges::count(nodes, node) > 0)
                break;
            nodes.push_back(node);
        }
        std::ranges::sort(nodes, {}, [](const Text& node) { return node.english(); });
        if (first->facts.kind == events::NoteKind::cancellation) {  // The payment's facts have it.
            first = next;
            continue;
        }
        const Text what =
            first->facts.kind <= events::NoteKind::action ? msg("%1 at %2", first->action, base::join_and(nodes)) : first->action;
        steps.push_back({Kind::action, first->hlc, what, signed_reason(first->actor, first->reason), first->xid});
        first = next;
    }
}

}  // namespace

std::string_view word(StoryStep::Kind kind) {
    static constexpr std::array<std::string_view, 8> words{"submitted", "assessed",  "request", "attempt",
                                                           "action",    "follow-up", "similar", "incident"};
    return words.at(static_cast<std::size_t>(kind));
}

std::vector<StoryStep> steps_of(const view::PaymentStory& story) {
    std::vector<StoryStep> steps;
    const auto amount_and_status = [&](const view::Transaction& row) {
        return msg("%1, %2", events::amounts_text(*row.payment), view::label(view::status_of(row, story.now_hlc)));
    };
    if (story.original)
        steps.push_back(
            {Kind::follow_up, story.original->begun_hlc, msg("original payment"), amount_and_status(*story.original), story.original->xid});
    if (const events::PaymentPtr& payment = story.payment->payment) {
        const Text by = payment->by.empty() ? Text() : msg("entered by %1", payment->by);
        const Text from = payment->refs.file.empty() ? Text() : msg("in the file %1", payment->refs.file);
        steps.push_back({Kind::submitted, view::submitted_hlc(*story.payment), msg("submitted"),
                         by.empty() || from.empty() ? by + from : msg("%1, %2", by, from)});
    }
    const auto is_attempt = [](const view::Transaction& row) { return !row.stored; };
    const auto listed = static_cast<std::uint32_t>(std::ranges::count_if(story.rows, is_attempt));
    std::uint32_t number = 0;
    std::int64_t assessed_ns = -1;
    for (const view::Transaction& row : story.rows) {
        if (const events::Assessment* assessment = row.payment ? row.payment->assessment.get() : nullptr)
            if (std::exchange(assessed_ns, assessment->at_ns) != assessment->at_ns)
                steps.push_back(assessment_step(*assessment, row.begun_hlc));
        if (row.stored) {
            add_request_steps(row, listed > 0, steps);
            continue;
        }
        // A long story omits attempts after the first row.
        number +=
            1 +
            (&row == story.rows.data() + 1 && view::attempts_of(*story.payment) > listed ? view::attempts_of(*story.payment) - listed : 0);
        steps.push_back({Kind::attempt, row.begun_hlc, msg("attempt %1", number), attempt_result(row, story.now_hlc), row.xid});
    }
    add_action_steps(story.actions, steps);
    if (view::cancel_state_of(*story.payment) != view::CancelState::none) {
        const events::Cancellation& by = story.payment->whole->cancellation;
        const bool is_final = view::cancel_state_of(*story.payment) == view::CancelState::cancelled;
        steps.push_back({Kind::request, by.at_ns, is_final ? view::label(PaymentStatus::cancelled) : msg("cancellation"),
                         signed_reason(by.actor, by.reason)});
    }
    // An incident is dated from the first payment that it caught, which may precede its cause. So the step is where it caught this one.
    const view::Transaction& caught = *story.payment;
    const std::int64_t stuck_hlc = std::min(story.now_hlc, caught.begun_hlc + std::int64_t{base::limits::stuck_after_ms} * 1'000'000);
    if (!story.incident.empty())
        steps.push_back({Kind::incident, std::max({story.incident_hlc, caught.begun_hlc, caught.open() ? stuck_hlc : caught.ended_hlc}),
                         msg("affected by an incident"), story.incident});
    for (const view::Transaction& row : story.follow_ups)
        steps.push_back({Kind::follow_up, row.begun_hlc, types::title(row.payment->type), amount_and_status(row), row.xid});
    for (const view::Transaction& row : story.similar)
        steps.push_back({Kind::similar, view::submitted_hlc(row), msg("similar payment"),
                         msg("%1, with the key %2", view::label(view::status_of(row, story.now_hlc)), row.payment->idempotency_key),
                         row.xid});
    std::ranges::stable_sort(steps, {}, &StoryStep::hlc);
    return steps;
}

Text advice_on_request(const view::Transaction& row) {
    const view::StoredRequest& request = *row.stored;
    switch (view::status_of(row, 0)) {
        case PaymentStatus::held: {
            events::Day last = events::day_of(request.due).value_or(0) + events::review_days;
            if (const auto& queued = row.payment->queued; queued && queued->expires_at_ns != 0)
                last = std::min(last, events::day_of_ns(queued->expires_at_ns));
            if (row.payment->assessment && row.payment->assessment->awaits_history)
                return msg(
                    "Some risk rules could not be evaluated during an outage. When that ends, it is released automatically if they accept "
                    "it. If it is still held then, a rule has matched: the audit log names it, and a reviewer must decide by %1.",
                    events::date_text(last));
            return msg("A reviewer must release or reject it. It is due on %1, and expires on %2 unless it is released.", request.due,
                       events::date_text(last));
        }
        case PaymentStatus::scheduled:
            return view::attempts_of(row) > 0 ? msg("It is retried automatically unless it is cancelled.")
                                              : msg("It starts automatically on %1, and can be cancelled until then.", request.due);
        case PaymentStatus::paid:
            return msg("It was paid, but the records of its attempt cannot be read.");
        default:
            return request.outage ? msg("It was never accepted, and is not retried unless its sender submits it again.")
                                  : msg("No money was moved, and it will not be tried again.");
    }
}

}  // namespace indoubt::advice
