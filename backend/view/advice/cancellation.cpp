// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/cancellation.h"

#include <algorithm>
#include <set>

#include "events/likeness.h"
#include "events/loan.h"
#include "events/series.h"
#include "payments/types/bank_books.h"
#include "view/advice/closing.h"
#include "view/fold/outcomes/result.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"
#include "view/queries/payment_status.h"

namespace indoubt::advice {

bool needs_extent(const events::Payment& payment) {
    return payment.recurrence && (!events::is_of_loan(payment) || events::is_instalment(payment));
}

Text why_not_cancellable(const view::Transaction& row, view::CancelExtent extent) {
    if (view::is_xa(row.xid) || !row.payment || row.payment->idempotency_key.empty()) return msg("it has no idempotency key");
    const events::Payment& payment = *row.payment;
    if (types::is_settlement_type(payment.type)) return msg("the banks still owe each other a settlement or a correction");
    if (view::status_of_committed(payment) == view::PaymentStatus::released) return msg("the reserved money still belongs to the payer");
    if (!needs_extent(payment) || extent == view::CancelExtent::series) return {};
    if (events::is_instalment(payment)) return msg("an instalment remains owed, so only the whole loan can be cancelled");
    if (extent == view::CancelExtent::unspecified) return msg("it belongs to a standing order; choose this payment or the whole series");
    const bool awaits_review = row.stored && row.stored->reason == events::ParkingReason::review && !events::is_repetition(payment);
    return awaits_review ? msg("the whole standing order is held for review; cancel the series, or release it first") : Text();
}

bool is_worth_cancelling(const view::Transaction& row) {
    if (!why_not_cancellable(row, view::CancelExtent::series).empty()) return false;
    const bool has_paid = view::is_paid(row) || view::is_dismissed(row);
    return !has_paid && view::cancel_state_of(row) == view::CancelState::none && view::status_of(row, 0) != view::PaymentStatus::cancelled;
}

static Text why_still_cancelling(const view::Transaction& row) {
    if (row.stored || !view::may_have_paid(row))
        return msg("No new attempt is accepted, but the banks have not confirmed that yet. They do so as soon as they are reachable.");
    if (!view::is_pending(row))
        return msg("No new attempt can be paid, but the open one may still commit. It is rolled back as soon as that is safe.");
    return row.open() ? msg("No new attempt can be paid. The open one was forced, so its result is final only once the decision is known.")
                      : msg("No new attempt can be paid. The last one was forced, so its result is final only once its case is closed.");
}

Text cancellation_text(const view::Transaction& row, view::CancelState state) {
    if (state == view::CancelState::cancelling) return why_still_cancelling(row);
    const events::Payment& payment = *row.payment;
    if (events::is_of_loan(payment) && (state == view::CancelState::cancelled) == events::is_instalment(payment))
        return events::is_instalment(payment)
                   ? msg("No further instalment is collected. The interest is written off, and the principal is still owed.")
                   : msg("The loan was paid out, which cannot be undone. Its instalments are cancelled as a series.");
    if (state == view::CancelState::cancelled && needs_extent(payment))
        return msg("The payment due on %1 was not and will not be made. Earlier ones are not affected.", payment.execution_date);
    if (state == view::CancelState::cancelled)
        return row.open() ? msg("Nothing was or will be paid. An amount may stay on hold until every bank has the decision.")
                          : msg("Nothing was or will be paid.");
    if (events::is_of_loan(payment) && view::is_paid(row)) return msg("The instalment was collected, which cannot be undone.");
    if (view::is_dismissed(row))
        return msg("It was booked in part, and its damage was dismissed. Only a separate payment can correct that.");
    return view::status_of_committed(*row.payment) == view::PaymentStatus::authorised
               ? msg("It was authorised. A release or a refund gives the money back.")
               : msg("It was paid. Only a return or a refund gives the money back.");
}

void add_next_attempt(const view::View& view, const view::Transaction& attempt, bool ends_schedule, view::WholeOutcome& rollback) {
    if (!attempt.open() || view::cancel_state_of(attempt) != view::CancelState::none) return;
    if (!why_not_cancellable(attempt, view::CancelExtent::occurrence).empty()) return;
    // The first attempt can begin while its request is being stored. If the coordinator then crashes, the request may be on its disk.
    const bool may_be_stored = events::is_stored_first(*attempt.payment) && !view.scheduled(attempt.payment->idempotency_key);
    const bool scheduled = may_be_stored || is_still_scheduled(view, attempt);
    rollback.next_attempt = scheduled ? view::NextAttempt::scheduled : view::NextAttempt::on_request;
    rollback.next_attempt_text = scheduled && !ends_schedule ? msg("Unless it is cancelled, the schedule pays it again by itself.")
                                 : events::comes_from_file(*attempt.payment)
                                     ? msg("Unless it is cancelled, importing its file again pays it.")
                                     : msg("Unless it is cancelled, its sender can pay it by repeating the request.");
}

std::vector<view::GivenOrder> open_support_requests(const std::vector<view::GivenOrder>& actions, std::int64_t now_hlc) {
    std::set<std::string_view> answered;
    for (const view::GivenOrder& action : actions)
        if (const auto& request = action.facts.support_request; request && request->answer != events::SupportRequest::Answer::none)
            answered.insert(request->id);
    std::vector<view::GivenOrder> open;
    for (const view::GivenOrder& action : actions)
        if (const auto& request = action.facts.support_request; request && !answered.contains(request->id))
            if (now_hlc - action.hlc < support_request_lifetime.count()) open.push_back(action);
    std::ranges::sort(open, {}, &view::GivenOrder::hlc);
    return open;
}

}  // namespace indoubt::advice
