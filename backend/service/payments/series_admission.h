// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of payment admission (admission.h) that concern standing orders and loans.
#pragma once
#include "service/accounts/openings.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Validates the recurrence of a request, if it has one, and sets the fields that belong to the service.
Result<> start_series(events::Payment& payment);

// Returns the payout with its legs, and plans the loan account and the bank's interest account if they are missing. It blocks.
Result<events::PaymentPtr> prepare_payout(Host& host, events::Payment payment, Openings& planned);

}  // namespace indoubt::operators
