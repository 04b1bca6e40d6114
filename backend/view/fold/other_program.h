// SPDX-License-Identifier: GPL-3.0-or-later
// Programs that leave transactions prepared at databases of a person's own (view/fold/foreign.h), as people call them: a node's name has
// room for 8 letters, "pg-subs". Any thread.
#pragma once
#include "base/text.h"
#include "view/fold/view.h"

namespace indoubt::view {

// "SQLAlchemy", "Narayana": as its transactions say who has made them. One that has none any more goes by its node's name.
Text program_name(const View& view, const Cause& cause);
// A subscription ends what it has prepared as soon as its publisher has, and stops for good if anybody else does.
bool settles_itself(NodeId program);
// A server had ended it against the decision, and somebody has said since that its data is right again.
bool put_right(const Transaction& tx);

}  // namespace indoubt::view
