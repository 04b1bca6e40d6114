// SPDX-License-Identifier: GPL-3.0-or-later
// Which payments can be cancelled, and what a cancellation or a request from support means in words. Pure; any thread.
#pragma once
#include <chrono>
#include <vector>

#include "view/queries/payment_story.h"

namespace indoubt::advice {

// Empty if the payment can be cancelled to this extent.
Text why_not_cancellable(const view::Transaction& row, view::CancelExtent extent);
// Whether its cancellation must say if it concerns one payment or the whole series.
bool needs_extent(const events::Payment& payment);
// Whether cancelling the row, or else its series, may still prevent a payment.
bool is_worth_cancelling(const view::Transaction& row);

// For the operator. `state` is not `none`.
Text cancellation_text(const view::Transaction& row, view::CancelState state);

// Sets what could pay the payment after this attempt is rolled back. `ends_schedule`: the coordinator is asked to abort it.
void add_next_attempt(const view::View& view, const view::Transaction& attempt, bool ends_schedule, view::WholeOutcome& rollback);

inline constexpr std::chrono::nanoseconds support_request_lifetime = std::chrono::days(7);
// Those among these actions that are support requests, have no answer and have not expired.
std::vector<view::GivenOrder> open_support_requests(const std::vector<view::GivenOrder>& actions, std::int64_t now_hlc);

}  // namespace indoubt::advice
