// SPDX-License-Identifier: GPL-3.0-or-later
// Sends the steps of an operator action to the nodes and combines their answers.
#pragma once
#include <memory>
#include <vector>

#include "base/text.h"
#include "service/actions/orders.h"
#include "view/queries/payment_story.h"

namespace indoubt::operators {

struct ActionReply {
    Text text;
    std::vector<NodeId> nodes = {};                             // the nodes that the reply concerns
    std::vector<NodeId> missed = {};                            // those of them that did not execute their step
    std::shared_ptr<const view::WholeOutcome> whole = nullptr;  // of an action on all branches
};

// Succeeds if at least one node executed its step. Otherwise it prefers the status of a failure after which a retry may succeed.
Result<ActionReply> execute_plan(Host& host, Action action, const events::OperatorNote& note, const view::Transaction& transaction,
                                 const OrderPlan& plan);
ActionReply executed_reply(Action action, const std::vector<OrderStep>& done, const std::vector<NodeId>& missed);

}  // namespace indoubt::operators
