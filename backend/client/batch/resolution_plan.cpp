// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/batch/resolution_plan.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <mutex>
#include <optional>
#include <tuple>

#include "client/api/operator_client.h"
#include "client/api/payment_calls.h"
#include "client/batch/side_by_side.h"
#include "view/fold/node_names.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::batch {

namespace {

using BankState = view::BranchResult::Kind;

bool already_has_result(const view::Transaction& payment, const view::WholeOutcome& preview, Resolution resolution) {
    const bool everywhere = std::ranges::all_of(
        preview.branches, [](const view::BranchResult& bank) { return bank.kind == BankState::done || bank.kind == BankState::forced; });
    return everywhere && !resolution.closes && payment.forced_open();
}

// Why a bulk action leaves a payment to be handled individually, although the service might accept the action. Empty if it does not.
Text obstacle_to_bulk(const view::Transaction& payment, const view::WholeOutcome& preview, const std::string& actor) {
    if (!payment.claimed_by.empty() && payment.claimed_by != actor) return msg("claimed by %1", payment.claimed_by);
    if (payment.to_approve()) return msg("a request from %1 is awaiting approval", payment.request->asked_by);
    std::vector<base::NodeId> away;
    for (const view::BranchResult& bank : preview.branches)
        if (bank.kind == BankState::unreachable) away.push_back(bank.node);
    if (!away.empty()) return msg("no response from %1", view::listed(away));
    const bool unknown_amount = !payment.payment && preview.forces;
    return unknown_amount ? msg("its amount is unknown, so the worst case cannot be shown") : Text();
}

Text sums_per_currency(const events::Sums& sums) {
    std::vector<Text> amounts;
    for (const auto& [currency, minor] : sums) amounts.push_back(base::verbatim(base::text(base::Amount{minor, currency}, true)));
    return base::join_and(amounts);
}

// These errors concern one payment, such as an XA transaction. Any other error would recur for all of them.
bool concerns_one_payment(const base::Error& error) {
    return error.code == base::ErrorCode::failed_precondition || error.code == base::ErrorCode::not_found;
}

}  // namespace

events::Sums stake_at_banks(const view::Transaction& payment, const std::function<bool(const view::Branch&)>& counts) {
    events::Stake stake;
    for (const view::Branch& branch : payment.branches)
        if (payment.payment && branch.updater && counts(branch)) stake.add_branch(*payment.payment, branch.node);
    return stake.sums();
}

std::string_view word(Course course) {
    constexpr std::array words{"safe", "forced", "corrected", "kept", "skipped", "finished"};
    return words.at(static_cast<std::size_t>(course));
}

Text label(Course course) {
    constexpr std::array labels{translatable("safe"),       translatable("to be forced"), translatable("to be corrected"),
                                translatable("to be kept"), translatable("skipped"),      translatable("already done")};
    return base::term(labels.at(static_cast<std::size_t>(course)));
}

void PlanTotal::add(const PlannedPayment& planned) {
    ++payments;
    if (planned.payment.amount) events::add(money, *planned.payment.amount);
    for (const auto& [currency, minor] : planned.at_stake) events::add(at_stake, currency, minor);
}

std::vector<PlanGroup> ResolutionPlan::groups() const {
    std::vector<PlanGroup> all;
    for (const PlannedPayment& planned : payments) {
        auto group = std::ranges::find_if(all, [&](const PlanGroup& one) {
            return one.course == planned.course && one.needs_approval == planned.needs_approval && one.reason == planned.reason;
        });
        if (group == all.end()) group = all.insert(group, {planned.course, planned.reason, planned.needs_approval});
        group->total.add(planned);
    }
    return all;
}

PlanTotal ResolutionPlan::total(Course course) const {
    PlanTotal sum;
    for (const PlannedPayment& planned : payments)
        if (planned.course == course) sum.add(planned);
    return sum;
}

PlanTotal ResolutionPlan::to_send() const {
    PlanTotal sum;
    for (const PlannedPayment& planned : payments)
        if (is_sent(planned.course)) sum.add(planned);
    return sum;
}

std::size_t ResolutionPlan::needing_approval() const {
    return static_cast<std::size_t>(std::ranges::count(payments, true, &PlannedPayment::needs_approval));
}

view::WholeOutcome ResolutionPlan::after_rollback() const {
    view::WholeOutcome all;
    for (const PlannedPayment& planned : payments) all.next_attempt = std::max(all.next_attempt, planned.next_attempt);
    const auto scheduled = std::ranges::count(payments, view::NextAttempt::scheduled, &PlannedPayment::next_attempt);
    all.next_attempt_text =
        scheduled > 0 ? msg("Unless they are cancelled, the schedule may pay %1 of them again by itself, and their senders can repeat all.",
                            scheduled)
                      : msg("Unless they are cancelled, a repeated request or import pays them.");
    return all;
}

Text ResolutionPlan::stake_text() const {
    if (const events::Sums forced = total(Course::forced).at_stake; !forced.empty())
        return msg("Worst case, if every unknown decision is %1: heuristic damage of %2.", resolution.commit ? "ABORT" : "COMMIT",
                   sums_per_currency(forced));
    const events::Sums corrected = total(Course::corrected).at_stake, kept = total(Course::kept).at_stake;
    Text books = corrected.empty() ? Text() : msg("Correcting entries of %1 will be booked.", sums_per_currency(corrected));
    if (kept.empty()) return books;
    Text keeps = resolution.commit ? msg("%1 will stay paid without a decision to commit.", sums_per_currency(kept))
                                   : msg("%1 will stay unpaid without a decision to abort.", sums_per_currency(kept));
    return books.empty() ? keeps : msg("%1 %2", books, keeps);
}

base::Result<PlannedPayment> plan_payment(client::OperatorClient& client, Resolution resolution, const std::string& actor,
                                          const Member& payment) {
    const auto failed = [&payment](const base::Error& error) -> base::Result<PlannedPayment> {
        if (!concerns_one_payment(error)) return error;
        return PlannedPayment{payment, Course::skipped, error.message};
    };
    const auto preview = client::resolve_whole(
        client, {.xid = payment.xid, .commit = resolution.commit, .preview = true, .actor = actor, .closes = resolution.closes});
    if (!preview) return failed(preview.error());
    const auto shown = client.show(payment.xid);
    if (!shown) return failed(shown.error());
    const view::Transaction& now = **shown;
    if (!now.open() && !now.forced_open()) {
        const bool as_requested = resolution.commit ? view::ended_paid(now) : view::ended_unpaid(now);
        return PlannedPayment{payment, as_requested ? Course::finished : Course::skipped,
                              msg("already finished with the result %1", base::term(view::word(view::result_of(now))))};
    }
    if (!preview->refusal.empty())
        return PlannedPayment{payment, already_has_result(now, *preview, resolution) ? Course::finished : Course::skipped,
                              preview->refusal};
    if (Text obstacle = obstacle_to_bulk(now, *preview, actor); !obstacle.empty())
        return PlannedPayment{payment, Course::skipped, std::move(obstacle)};

    PlannedPayment planned{payment, Course::safe, preview->way, !preview->approval_above.currency.empty()};
    planned.next_attempt = preview->next_attempt;
    if (preview->forces) {
        planned.course = resolution.closes ? Course::kept : Course::forced;
        planned.at_stake = stake_at_banks(now, [](const view::Branch&) { return true; });
    } else if (resolution.closes) {
        planned.at_stake = stake_at_banks(
            now, [&](const view::Branch& branch) { return !branch.in_doubt() && view::is_booked(now, branch) != resolution.commit; });
        if (!planned.at_stake.empty()) planned.course = Course::corrected;
    }
    return planned;
}

base::Result<ResolutionPlan> plan_resolution(client::OperatorClient& client, Resolution resolution, const Summary& selection,
                                             const PlanProgress& go_on) {
    ResolutionPlan plan{resolution, {}, selection.over_before, selection.complete_until};
    for (const Group& group : selection.groups())
        for (const Member& member : group.payments) plan.payments.push_back({member});
    std::atomic<std::size_t> next{0};
    std::mutex mutex;
    std::optional<base::Error> failure;  // guarded by `mutex`, like `checked`
    std::size_t checked = 0;
    side_by_side(plan.payments.size(), [&] {
        for (std::size_t i = next++; i < plan.payments.size(); i = next++) {
            auto planned = plan_payment(client, resolution, selection.wanted().actor, plan.payments[i].payment);
            const std::lock_guard lock(mutex);
            if (!planned) failure = planned.error();
            if (!failure && !go_on(++checked)) failure = base::unavailable(msg("the preview was cancelled"));
            if (failure) return;
            plan.payments[i] = std::move(planned).value();
        }
    });
    if (failure) return *failure;
    std::ranges::sort(plan.payments, [](const PlannedPayment& one, const PlannedPayment& other) {
        return std::tie(one.course, one.needs_approval, one.payment.xid) < std::tie(other.course, other.needs_approval, other.payment.xid);
    });
    return plan;
}

base::Result<ResolutionPlan> plan_resolution(client::OperatorClient& client, Resolution resolution, const Summary& selection,
                                             const std::string& filter, const PlanProgress& go_on) {
    auto plan = plan_resolution(client, resolution, selection, go_on);
    if (!plan || plan->finished_before == 0) return plan;
    const auto otherwise = count_finished(client, filter, selection.wanted().actor, resolution.commit ? "-result:paid" : "-result:unpaid");
    if (!otherwise) return otherwise.error();
    ResolutionPlan counted = std::move(plan).value();
    counted.finished_otherwise = std::min(*otherwise, counted.finished_before);
    return counted;
}

}  // namespace indoubt::batch
