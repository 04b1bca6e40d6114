// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/forced_attempts.h"

#include <algorithm>

#include "base/check.h"
#include "base/reason_code.h"
#include "events/series.h"
#include "service/history/past.h"
#include "view/fold/outcomes/booked_result.h"

namespace indoubt::operators {

bool load_forced_keys(Host& host, std::vector<view::TransactionPtr>* deviating) {
    ForcedKeys& keys = host.hub().forced_keys();
    auto reading = host.history().read(PaymentHistory::Needs::payments);
    if (!reading) return false;
    const view::PaymentQuery query{view::Filter::parse("is:heuristic").value(), filter_context(&reading->view(), reading->now_hlc())};
    const auto add = [&](const view::TransactionPtr& forced) {
        keys.add(*forced);
        if (deviating && view::booked_result(*forced) != view::BookedResult::as_decided) deviating->push_back(forced);
        return true;
    };
    if (!reading->scan(query, read_model::no_limit, add) || !reading->caught_up()) return false;
    keys.set_has_history();
    return reading->complete_until().exact();
}

Result<> require_forced_keys(Host& host) {
    if (!host.hub().forced_keys().has_history()) load_forced_keys(host);
    if (host.hub().forced_keys().has_history()) return base::Ok{};
    return base::unavailable(msg("the payment history is still being read, so earlier forced outcomes are unknown; try again shortly"));
}

Result<view::TransactionPtr> forced_holder(Host& host, const std::string& key) {
    const std::vector<Xid> attempts = host.hub().forced_keys().attempts(key);
    if (!attempts.empty() && !host.hub().catch_up())
        return base::unavailable(msg("the cluster is busy and the payment's state may be out of date; try again in a moment"));
    view::TransactionPtr holder;
    for (const Xid& xid : attempts) {
        const PastTransaction found = find_payment(host, xid);
        if (!found.complete) return not_all_asked(host);
        const bool known = found.transaction && found.transaction->payment;
        const auto result = known ? view::booked_result(*found.transaction) : view::BookedResult::as_decided;
        // Earlier versions allowed several such attempts under one key.
        if (result == view::BookedResult::pending) return found.transaction;
        if (result != view::BookedResult::as_decided && (!holder || result == view::BookedResult::kept_commit)) holder = found.transaction;
    }
    return holder;
}

Progress answer_by_bookings(const view::Transaction& holder) {
    const view::BookedResult result = view::booked_result(holder);
    INDOUBT_CHECK(result != view::BookedResult::as_decided, "only the coordinator answers for a payment that follows its decision");
    const std::string attempt = holder.xid.short_text();
    const auto failure = [](const base::Error& error) {
        return Progress{.stage = Progress::Stage::failed, .xid = {}, .code = error.code, .text = error.message, .reason = error.reason};
    };
    if (result == view::BookedResult::pending)
        return failure({base::ErrorCode::unavailable,
                        msg("an outcome of payment %1 was forced, and its result is pending until an operator closes the case; no new "
                            "payment was made. Retry with the same idempotency key",
                            attempt),
                        base::ReasonCode::forced_outcome_pending});
    if (result == view::BookedResult::kept_rollback)
        return failure(base::failed_precondition(
            msg("payment %1 was closed as unpaid, and its idempotency key is spent; use a new key to pay", attempt),
            base::ReasonCode::key_spent));
    if (result == view::BookedResult::dismissed)
        return failure(base::failed_precondition(
            msg("payment %1 was dismissed without compensation, and its idempotency key is spent; check its bookings before you pay again",
                attempt),
            base::ReasonCode::key_spent));
    return {.stage = Progress::Stage::applied,
            .xid = holder.xid,
            .outcome = events::Outcome::commit,
            .text = msg("this payment has already been committed"),
            .duplicate = true};
}

runtime::Screening screen_forced_outcomes(Host& host, const events::Payment& stored) {
    using enum runtime::ForcedOutcomes;
    const auto is_pending = [](const Result<view::TransactionPtr>& holder) {
        return !holder || (*holder && view::booked_result(**holder) == view::BookedResult::pending);
    };
    if (events::is_instalment(stored)) {  // No bank guards it against its payout.
        if (!require_forced_keys(host)) return {.forced = pending};
        const auto payout = forced_holder(host, std::string(events::series_key(stored.idempotency_key)));
        if (is_pending(payout)) return {.forced = pending};
        if (*payout && view::booked_outcome(**payout) != events::Outcome::commit) return {.forced = loan_unpaid};
    }
    const bool has_history = host.hub().forced_keys().has_history();
    const auto holder = forced_holder(host, stored.idempotency_key);
    if (is_pending(holder)) return {.forced = pending};
    if (*holder) return {.forced = booked, .attempt = (*holder)->xid};
    const bool banks_report = host.hub().with_view([&](const view::View& view) {
        return std::ranges::none_of(stored.legs, [&](const events::Leg& leg) {
            return view.node(leg.node) && view.node(leg.node)->state == view::NodeState::unreachable;
        });
    });
    return {.forced = has_history && banks_report ? none : unknown};
}

}  // namespace indoubt::operators
