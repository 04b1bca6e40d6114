// SPDX-License-Identifier: GPL-3.0-or-later
// Words of a person in the log of one node, which no machine hears of. Internal to operator.
#pragma once
#include <optional>

#include "service/host/host.h"

namespace indoubt::operators {

// The node whose log takes them: a coordinator that is up, else a branch of the payment, if that is known. Quick.
std::optional<NodeId> writer_of(const Host& host, const view::Transaction* payment);

base::Error not_written_yet(NodeId node);

// On disk when it returns. `xid`: the payment that it is about, or none. Errors: UNAVAILABLE: no node is up; DEADLINE_EXCEEDED: it may come
// yet.
Result<NodeId> write_down(Host& host, const Xid& xid, const view::Transaction* payment, events::OperatorNote note);

}  // namespace indoubt::operators
