// SPDX-License-Identifier: GPL-3.0-or-later
// The result of an operator action, as distinct from the outcome of its payment: a rejected action may concern a committed payment.
#pragma once
#include <functional>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"
#include "view/fold/rows.h"

namespace indoubt::view {

// Says whether the action is done, rejected, awaiting approval, without effect, or unknown. `payment` is the current state of
// the action's payment; null if there is none or it is unknown. `events` supplies the payment's events, and is called only if the state is
// not enough.
Text result_of(const GivenOrder& order, const TransactionPtr& payment, const std::function<std::vector<events::Event>()>& events);

// The displayed result of a submission whose payment has this outcome; none: it is open.
Text submission_result(events::Outcome outcome);

// The result as users see it. Without a result of its own, it is the outcome of the payment.
Text shown_result(const GivenOrder& order);
// A shown result in the words of the console, which describes a payment by its status.
Text as_status(const Text& result);

}  // namespace indoubt::view
