// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the node that delayed a decision after all votes were logged: either the deciding node was slow, or a vote arrived late. Log
// records cannot distinguish these cases, so this needs the traced messages of the payment.
#pragma once
#include <optional>
#include <vector>

#include "view/fold/transaction.h"

namespace indoubt::summary {

base::NodeId decider_of(const view::Transaction& payment);
// `events` are those of the payment. The result is empty if they include no message of the deciding node.
std::optional<base::NodeId> decision_waited_for(const view::Transaction& payment, const std::vector<events::Event>& events);

}  // namespace indoubt::summary
