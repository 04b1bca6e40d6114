// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that nobody takes. No node is there to write them down, so the cluster's process counts them: an event tells of all since the
// one before it.
#pragma once
#include <cstdint>
#include <vector>

#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::view {

// The cause keeps a manager away, and no other manager is up: new payments are rejected and have to be submitted again.
bool turns_payments_away(const View& view, const Cause& cause);
// What text() says, and that it turns payments away.
Text text_at_the_door(const View& view, const Cause& cause);

// `node` should have taken them, and was away: `why`.
events::Event rejected_at(NodeId node, std::uint64_t payments, const Text& why, std::int64_t hlc);
std::uint64_t turned_away(const events::Event& event);  // payments; 0: it tells of something else
// One of them, for filters: aborted before it began. `node` would have numbered it, its legs name who would have voted, and nobody has.
TransactionPtr rejected_payment(PaymentPtr payment, const events::ProtocolChoice& protocol, NodeId node, const Text& why, std::int64_t hlc);
// Of a long time there are many such events: neighbours become one until there are at most so many. No payment is left out.
void join_rejected(std::vector<events::Event>& marks, std::size_t most);

}  // namespace indoubt::view
