// SPDX-License-Identifier: GPL-3.0-or-later
// Detects that an action has already been done: by the same caller, who retries it, or by another operator at about the same time.
#pragma once
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "events/notes.h"
#include "service/actions/action_serializer.h"

namespace indoubt::operators {

// The log records of a payment that carry the idempotency key of a request. Every node that an action reaches logs it under that key, so a
// retry is recognised even after a restart. The queries fail with INVALID_ARGUMENT if the key belongs to a different action.
class EarlierAttempts {
  public:
    // Fails with DEADLINE_EXCEEDED if such a record may or may not be durable: it is being written, or its node went down meanwhile. The
    // outcome of the action is then unknown, and must not be reported as a rejection. `note` must outlive the result.
    static Result<EarlierAttempts> find(Host& host, const Xid& xid, const events::OperatorNote& note);

    // The node that logged this note, claim, release or answer to an approval request.
    Result<std::optional<NodeId>> written_at() const;
    // Whether an earlier attempt became a request for the approval of this forced outcome.
    Result<bool> requested(const events::ApprovalRequest& asked) const;
    // The intent that an earlier attempt logged for this outcome at all branches.
    Result<std::optional<events::ApprovalRequest>> intended(const events::ApprovalRequest& asked) const;
    // The steps that took effect, if any, and the branches that were in doubt at the time but did not receive one.
    Result<OrderPlan> executed(Action action, std::optional<NodeId> branch, const view::Transaction& transaction) const;

  private:
    EarlierAttempts(const events::OperatorNote& note, std::vector<events::Event> records) : m_note(note), m_records(std::move(records)) {}

    const events::OperatorNote& m_note;
    std::vector<events::Event> m_records;
};

// The last action on a payment, if another operator executed it. When two operators act at once, the second learns what the first did.
class CompetingAction {
  public:
    // `actor` and `received_ns` describe the new request. The references must outlive this object.
    CompetingAction(std::optional<ExecutedAction> last, const view::Transaction& payment, const std::string& actor,
                    std::int64_t received_ns);

    // Fails if the same steps were executed so recently that neither the caller nor the view can have known.
    Result<> reject_duplicate(const OrderPlan& plan) const;
    // Adds the other operator's action to an error that it may have caused, either in planning or in executing a plan.
    base::Error explain(const base::Error& error, Action action, std::optional<NodeId> branch) const;
    base::Error explain(const base::Error& error, const OrderPlan& plan) const;

  private:
    base::Error with_cause(const base::Error& error, bool preempted) const;

    std::optional<ExecutedAction> m_first;
    const view::Transaction& m_payment;
    const std::string& m_actor;
    const std::int64_t m_received_ns;
};

}  // namespace indoubt::operators
