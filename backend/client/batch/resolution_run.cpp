// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/resolution_run.h"

#include <algorithm>
#include <atomic>
#include <mutex>

#include "base/reason_code.h"
#include "client/api/operator_client.h"
#include "client/api/payment_calls.h"
#include "client/batch/side_by_side.h"

namespace indoubt::batch {

namespace {

bool is_unanswered(const base::Error& error) {
    return error.code == base::ErrorCode::unavailable || error.code == base::ErrorCode::deadline_exceeded;
}

Outcome outcome_without_action(const PlannedPayment& planned, End end) {
    return {.end = end, .text = planned.reason, .ended = planned.course == Course::finished};
}

// Returns nothing if the payment may still be sent. Less risk than the preview showed is acceptable, but nothing else is.
std::optional<Outcome> change_since_preview(const PlannedPayment& shown, const PlannedPayment& now) {
    if (!is_sent(now.course)) return outcome_without_action(now, End::changed);
    if (now.course != Course::safe && (now.course != shown.course || now.at_stake != shown.at_stake))
        return Outcome{End::changed, msg("the evidence has changed since the preview; review this payment again")};
    if (now.course != Course::safe && shown.needs_approval && !now.needs_approval)
        return Outcome{End::changed, msg("approval is no longer required; review this payment again")};
    return std::nullopt;
}

Outcome outcome_of_reply(const view::WholeOutcome& reply, Resolution resolution) {
    const auto reached = [](const view::BranchResult& bank) { return bank.kind != view::BranchResult::Kind::pending; };
    if (!reply.refusal.empty())
        return {std::ranges::any_of(reply.branches, reached) ? End::in_part : End::changed, msg("stopped because %1", reply.refusal)};
    if (!reply.way.empty())
        return {End::in_part, msg("the intent is logged, and the cluster completes it unless the evidence changes. %1", reply.way)};
    Outcome done{.end = End::done, .text = {}, .names_result = true};
    if (resolution.closes)
        done.text = resolution.commit ? msg("closed as paid") : msg("closed as unpaid");
    else if (std::ranges::count(reply.branches, view::BranchResult::Kind::forced, &view::BranchResult::kind) > 0)
        done.text = msg("forced to %1", resolution.commit ? "COMMIT" : "ROLLBACK");
    else
        done.text = resolution.commit ? msg("committed without forcing") : msg("rolled back without forcing");
    return done;
}

Outcome resolve_planned(client::OperatorClient& client, Resolution resolution, const PlannedPayment& shown, const Intent& intent) {
    const auto check = [&] { return plan_payment(client, resolution, intent.actor, shown.payment); };
    const auto now = check();
    if (!now) return {.end = is_unanswered(now.error()) ? End::not_tried : End::refused, .text = now.error().message, .error = now.error()};
    // A payment that may no longer be forced, or that has aborted by itself, must still be cancelled.
    const auto after = shown.next_attempt == view::NextAttempt::no_choice ? events::AfterRollback::unspecified : intent.after_rollback;
    const auto changed = change_since_preview(shown, *now);
    if (changed && after != events::AfterRollback::cancel) return *changed;
    // A key belongs to one request, and a repeated run may find that a payment no longer has to be forced.
    const std::string key = intent.key + "/" + shown.payment.xid.text() + "/" + std::string(word(now->course));
    const auto reply = client::resolve_whole(client, {.xid = shown.payment.xid,
                                                      .commit = resolution.commit,
                                                      .may_force = !changed && now->course == Course::forced,
                                                      .actor = intent.actor,
                                                      .reason = intent.reason,
                                                      .ticket = intent.ticket,
                                                      .idempotency_key = key,
                                                      .closes = resolution.closes,
                                                      .batch_key = intent.key,
                                                      .after_rollback = after});
    if (reply) return outcome_of_reply(*reply, resolution);
    const base::Error& error = reply.error();
    if (error.reason == base::ReasonCode::approval_pending)
        return {End::requested, after == events::AfterRollback::cancel
                                    ? msg("no new attempt can be paid; only the forced rollback awaits approval")
                                    : msg("nothing changes until another user approves it")};
    // The coordinator may have returned between the check and the action.
    if (error.code == base::ErrorCode::failed_precondition)
        if (const auto later = check(); later && !is_sent(later->course)) return outcome_without_action(*later, End::changed);
    return {.end = is_unanswered(error) ? End::not_known : End::refused, .text = error.message, .error = error};
}

// Calls `send` with the index of each payment that the plan does not leave out.
std::vector<Outcome> run_plan(client::OperatorClient& client, const ResolutionPlan& plan, const std::function<Outcome(std::size_t)>& send,
                              const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                              const std::function<bool()>& go_on) {
    std::vector<Outcome> outcomes(plan.payments.size());
    std::atomic<std::size_t> next{0};
    std::atomic<bool> cluster_gone{false};
    std::mutex reporting;
    side_by_side(outcomes.size(), [&] {
        for (std::size_t i = next++; i < outcomes.size(); i = next++) {
            const PlannedPayment& planned = plan.payments[i];
            Outcome& outcome = outcomes[i];
            if (!is_sent(planned.course))
                outcome = outcome_without_action(planned, End::skipped);
            else if (cluster_gone)
                outcome.text = msg("the cluster is not responding");
            else if (go_on())
                outcome = send(i);
            if (outcome.error && is_unanswered(*outcome.error) && !client.info()) cluster_gone = true;
            const std::lock_guard lock(reporting);
            on_progress(i, outcome);
        }
    });
    return outcomes;
}

}  // namespace

std::vector<Outcome> run_resolution(client::OperatorClient& client, const ResolutionPlan& plan, const Intent& intent,
                                    const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                                    const std::function<bool()>& go_on) {
    const auto resolve = [&](std::size_t i) { return resolve_planned(client, plan.resolution, plan.payments[i], intent); };
    return run_plan(client, plan, resolve, on_progress, go_on);
}

std::vector<Outcome> answer_batch(client::OperatorClient& client, const ApprovalBatch& batch, client::Action answer, const Intent& intent,
                                  const std::function<void(std::size_t index, const Outcome& outcome)>& on_progress,
                                  const std::function<bool()>& go_on) {
    const auto send = [&](std::size_t i) -> Outcome {
        const base::Xid& xid = batch.plan.payments[i].payment.xid;
        client::OrderRequest request{xid, answer, {}, intent.actor, intent.reason, intent.ticket, intent.key + "/" + xid.text()};
        request.asked_hlc = batch.requests[i].asked_hlc;
        const auto reply = client.order(request);
        if (reply) return {reply->missed.empty() ? End::done : End::in_part, reply->text};
        const base::Error& error = reply.error();
        if (error.reason == base::ReasonCode::request_expired) return {End::changed, error.message};
        return {.end = is_unanswered(error) ? End::not_known : End::refused, .text = error.message, .error = error};
    };
    return run_plan(client, batch.plan, send, on_progress, go_on);
}

}  // namespace indoubt::batch
