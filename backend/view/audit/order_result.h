// SPDX-License-Identifier: GPL-3.0-or-later
// What became of an order itself, which says another thing than how its payment ended: a refused order may be of one that was paid.
#pragma once
#include <functional>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"
#include "view/fold/view.h"

namespace indoubt::view {

// "done", "refused" (its reason says why), "waits for a second person", "without effect", "not known". `payment`: that of the order, as it
// stands; null: there is none, or nobody knows it. `events`: what is known of it one by one, asked for only where the payment itself does
// not say enough.
Text result_of(const GivenOrder& order, const TransactionPtr& payment, const std::function<std::vector<events::Event>()>& events);

// The displayed result of a submission whose payment has this outcome; none: it is open.
Text submission_result(events::Outcome outcome);

// The result as users see it. An older service reports only the outcome of the payment.
Text shown_result(const GivenOrder& order);

}  // namespace indoubt::view
