// SPDX-License-Identifier: GPL-3.0-or-later
// Writes an operator's note to the log of one node, without involving a state machine. Internal to operator.
#pragma once
#include <optional>

#include "service/host/host.h"

namespace indoubt::operators {

// The node that should log the note: a running coordinator, or else a branch of the payment, if that is known. Fast.
std::optional<NodeId> writer_of(const Host& host, const view::Transaction* payment);

base::Error not_written_yet(NodeId node);

// The note is on disk on return. `xid` is the payment that it concerns, and may be empty. Errors: UNAVAILABLE if no node is up,
// DEADLINE_EXCEEDED if the note may still be written.
Result<NodeId> write_down(Host& host, const Xid& xid, const view::Transaction* payment, events::OperatorNote note);
Result<NodeId> write_down_at(Host& host, NodeId node, const Xid& xid, events::OperatorNote note);

}  // namespace indoubt::operators
