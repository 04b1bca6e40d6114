// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/forced_attempts.h"

#include <algorithm>
#include <chrono>
#include <set>

#include "base/check.h"
#include "base/reason_code.h"
#include "events/loan.h"
#include "events/series.h"
#include "service/history/past.h"
#include "view/filter/lookups.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/outcomes/result.h"
#include "view/queries/loans.h"
#include "view/queries/provisional.h"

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

Result<view::TransactionPtr> other_paid_attempt(Host& host, const view::Transaction& attempt) {
    view::TransactionPtr paid;
    if (!attempt.payment || attempt.payment->idempotency_key.empty()) return paid;
    const std::string& key = attempt.payment->idempotency_key;
    std::set<NodeId> banks;
    for (const events::Leg& leg : attempt.payment->legs)
        if (leg.moves_money()) banks.insert(leg.node);
    const auto until = host.clock().now() + std::chrono::seconds(5);
    const auto too_late = [&] { return host.clock().now() >= until; };
    const auto visit = [&](const view::TransactionPtr& other) {
        const bool has_key = other->payment && other->payment->idempotency_key == key && !other->duplicates_another();
        if (has_key && other->xid != attempt.xid && view::is_paid(*other)) paid = other;
        return !paid;
    };
    const auto searched = search_history(host, view::with_reference(key), too_late, visit, banks);
    if (!searched && !paid) return searched.error();
    return paid;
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
    if (holder && view::is_dismissed(*holder)) {
        const auto paid = other_paid_attempt(host, *holder);
        if (!paid) return paid.error();
        if (*paid) return view::TransactionPtr();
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

Result<std::vector<view::TransactionPtr>> missed_instalments(Host& host, NodeId bank) {
    std::vector<view::TransactionPtr> missed;
    if (auto known = require_forced_keys(host); !known) return known.error();
    if (!host.hub().forced_keys().has_instalments()) return missed;
    const auto take = [&](const view::TransactionPtr& forced) {
        if (view::is_missed_instalment(*forced)) missed.push_back(forced);
        return true;
    };
    const auto banks = bank.empty() ? std::set<NodeId>() : std::set{bank};
    if (auto searched = search_history(host, view::Filter::parse("is:heuristic type:loan-repay").value(), {}, take, banks); !searched)
        return searched.error();
    return missed;
}

runtime::Screening screen_forced_outcomes(Host& host, const events::Payment& stored) {
    using enum runtime::ForcedOutcomes;
    const auto is_pending = [](const Result<view::TransactionPtr>& holder) { return !holder || (*holder && view::is_pending(**holder)); };
    if (events::is_instalment(stored)) {  // No bank guards it against its payout.
        if (!require_forced_keys(host)) return {.forced = pending};
        const auto payout = forced_holder(host, std::string(events::series_key(stored.idempotency_key)));
        if (is_pending(payout)) return {.forced = pending};
        if (*payout && !view::is_paid(**payout)) return {.forced = loan_unpaid};
        // Until the case of a payoff is closed, the balance does not show whether the loan is repaid.
        const auto pays_it_off = [&](const events::Payment& other) {
            return events::is_payoff(other) && other.creditor.account == stored.creditor.account;
        };
        const auto payoff = host.hub().with_view([&](const view::View& view) { return view::provisional_payment(view, pays_it_off); });
        if (payoff && view::is_pending(*payoff)) return {.forced = pending};
    }
    const bool has_history = host.hub().forced_keys().has_history();
    const auto holder = forced_holder(host, stored.idempotency_key);
    if (is_pending(holder)) return {.forced = pending};
    if (*holder) return {.forced = booked, .attempt = (*holder)->xid};
    const bool may_be_booked = host.hub().with_view([&](const view::View& view) {
        const auto is_unreachable = [&](const events::Leg& leg) {
            return view.node(leg.node) && view.node(leg.node)->state == view::NodeState::unreachable;
        };
        const auto can_be_forced = [&](const Xid& xid) {
            const view::TransactionPtr attempt = view.find(xid);
            return attempt->payment && attempt->payment->idempotency_key == stored.idempotency_key &&
                   std::ranges::any_of(attempt->branches, &view::Branch::in_doubt);
        };
        return std::ranges::any_of(stored.legs, is_unreachable) || std::ranges::any_of(view.open_transactions(), can_be_forced);
    });
    return {.forced = has_history && !may_be_booked ? none : unknown};
}

}  // namespace indoubt::operators
