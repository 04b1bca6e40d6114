// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out the logged intent to commit or roll back all branches (view/advice/whole_outcome.h), or to close a forced payment. The steps
// are not atomic, so each is planned from the evidence at its time. These functions block, and the caller holds the payment's lock.
#pragma once
#include "service/actions/execution.h"
#include "view/advice/whole_outcome.h"

namespace indoubt::operators {

advice::WholePlan plan_whole(Host& host, const view::Transaction& payment, const events::ApprovalRequest& asked);

// What the service still has to bring about: an operator's intent, the closing of a case that needs no operator, or the safe rollback of
// an attempt whose payment is cancelled. The last two need no record of their own. It is quick.
std::optional<events::OperatorNote> pending_intent(const Host& host, const view::Transaction& payment);
bool was_closed_by_itself(const view::Branch& branch);

// Takes the steps that are possible now. `resumed`: no operator waits for the result, so nothing is retried or awaited. Fails with the
// error of the last step if that step is still needed.
Result<> carry_out_intent(Host& host, const Xid& xid, const events::OperatorNote& intent, bool resumed);

// Executes the plan of a single action. Forgetting the last forced branches by hand keeps their outcome, just as closing the case does, so
// that intent is logged first and added to `note`.
Result<ActionReply> execute_action(Host& host, Action action, events::OperatorNote& note, const view::Transaction& payment,
                                   const OrderPlan& plan);

// The result for each branch. `known` is used if the hub no longer has the payment.
ActionReply whole_reply(Host& host, const view::Transaction& known, const events::ApprovalRequest& asked,
                        const Result<>& steps = base::Ok{});

}  // namespace indoubt::operators
