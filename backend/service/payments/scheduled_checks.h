// SPDX-License-Identifier: GPL-3.0-or-later
// The checks of payment admission that concern the schedule. They never wait.
#pragma once
#include <optional>

#include "engine/ledger/ledger.h"
#include "service/accounts/openings.h"
#include "service/host/host.h"

namespace indoubt::operators {

// The final answer if a scheduled or held payment with its key was cancelled.
std::optional<Progress> answer_if_cancelled(Host& host, const events::Payment& request);

// Predicts the participants' vote on a payment that will be scheduled, so that the client learns of a wrong account now and not on the
// execution date. Funds are not checked, because they may still arrive. Fails if a participant is down and its accounts are unknown.
Result<ledger::Verdict> predict_vote(Host& host, const events::Payment& payment, const Openings& planned);

}  // namespace indoubt::operators
