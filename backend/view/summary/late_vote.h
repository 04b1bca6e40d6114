// SPDX-License-Identifier: GPL-3.0-or-later
// Whom a decision waited for when every vote was on a disk: whoever decides was slow, or a vote was long on its way. Records do not tell
// that, but messages do, of payments that the cluster still has them of.
#pragma once
#include <optional>
#include <vector>

#include "view/fold/transaction.h"

namespace indoubt::summary {

base::NodeId decider_of(const view::Transaction& payment);
// `events`: the payment's own. Nothing: no message is among them.
std::optional<base::NodeId> decision_waited_for(const view::Transaction& payment, const std::vector<events::Event>& events);

}  // namespace indoubt::summary
