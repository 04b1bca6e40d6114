// SPDX-License-Identifier: GPL-3.0-or-later
// Gathers what the events say about a payment for the rule in engine/commit/blocking.h; internal to backend/view/fold.
#pragma once
#include "view/fold/tables/fault_table.h"
#include "view/fold/tables/node_table.h"

namespace indoubt::view {

// `branch` is in doubt. If its own node is away, the answer is for the moment that it returns.
bool is_blocked(const FoldedTransaction& tx, const Branch& branch, const NodeTable& nodes, const FaultTable& faults);

// Records a question that a node has sent, or any message that it has received. Returns true if is_blocked() may have changed.
bool track_inquiries(FoldedTransaction& tx, const events::Event& event);

}  // namespace indoubt::view
