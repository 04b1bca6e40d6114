// SPDX-License-Identifier: GPL-3.0-or-later
// Which node gets which order. Pure: from what the view knows of the payment and the host of its nodes to steps, or to the reason
// why not, with advice. The machines have the last word: a step may still be refused where it arrives.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "events/order.h"
#include "service/host/host.h"

namespace indoubt::operators {

using Action = events::OrderKind;

constexpr bool forces_outcome(Action action) { return action == Action::force_commit || action == Action::force_rollback; }

struct OrderStep {
    NodeId node;
    Action kind = Action::retry;
    std::uint64_t proof_lsn = 0;
    NodeId proof_node{};
};

struct OrderPlan {
    std::vector<OrderStep> steps;  // at least one
    std::vector<NodeId> missed;    // branches it concerns too, whose nodes are not up
    bool one_branch = false;       // the caller named the branch
};

// Errors: UNAVAILABLE names the node that cannot be reached; FAILED_PRECONDITION the state that forbids it; INVALID_ARGUMENT the field.
Result<OrderPlan> plan_order(Action action, std::optional<NodeId> branch, const std::string& reason, const view::Transaction& transaction,
                             const std::vector<NodeFacts>& nodes);

// These actions depart from the decision although they force nothing, so they need approval too. Forgetting keeps or dismisses a forced
// outcome that no known decision confirms. Where the decision is lost, a closing chooses the result.
bool forgetting_departs(const view::Transaction& transaction, const OrderPlan& plan);
bool closing_chooses_result(const view::Transaction& transaction);

// "A, B and C": what was done there, in words.
Text done_text(Action action, const std::vector<OrderStep>& steps);

}  // namespace indoubt::operators
