// SPDX-License-Identifier: GPL-3.0-or-later
// Orders that came before this process began. Each is on the disk of every node that it reached, under the key of its caller: whoever
// repeats it is told what it did, and nothing is done again. DEADLINE_EXCEEDED: its record is on its way to a disk, or its node went down
// meanwhile, and may have it: nobody may call that refused. Internal to operator.
#pragma once
#include <optional>

#include "events/approval.h"
#include "service/actions/orders.h"

namespace indoubt::operators {

struct Answered {
    std::vector<OrderStep> done;
    std::vector<NodeId> missed;  // branches that were in doubt then, and did not get it
};
// Nothing: no node has carried out an order with this key for this payment. Error: the key belongs to another order for it.
Result<std::optional<Answered>> answered_before(Host& host, const events::OperatorNote& note, Action action, std::optional<NodeId> branch,
                                                const view::Transaction& transaction);
// Whether a record with that key asks a second person for this forced outcome. Error: as above.
Result<bool> asked_before(Host& host, const events::OperatorNote& note, const events::Asked& asked, const Xid& xid);
// The node that wrote down a remark with this key and action.
Result<std::optional<NodeId>> written_before(Host& host, const events::OperatorNote& note, const Xid& xid);

}  // namespace indoubt::operators
