// SPDX-License-Identifier: GPL-3.0-or-later
// How to close a payment with forced branches as paid or unpaid (events/closing.h). Pure; any thread.
#pragma once
#include "view/advice/whole_outcome.h"

namespace indoubt::advice {

// `report.forces` means that the forced outcome is kept. An empty `report.way` without a refusal means that the case is closed.
WholePlan plan_closing(const view::View& view, const view::Transaction& payment, events::Outcome result);

// The result with which its case is closed without an operator, because every forced outcome agrees with the decision. Otherwise none.
events::Outcome result_by_itself(const view::Transaction& payment);

// How the case of a finished payment with forced branches stands. Empty if there is none, or if it was closed as decided.
Text case_text(const view::View& view, const view::Transaction& payment);

// Whether the attempt belongs to a stored payment, which is tried again as soon as nothing is booked.
bool is_still_scheduled(const view::View& view, const view::Transaction& attempt);

// The outcome that is kept once these branches are forgotten by hand; none if that does not complete such a closing.
events::Outcome kept_by_forgetting(const view::View& view, view::Transaction payment, const std::vector<base::NodeId>& branches);

}  // namespace indoubt::advice
