// SPDX-License-Identifier: GPL-3.0-or-later
// How to bring about one outcome at all branches of a transaction. The preview, the first run and every resumption use the same plan,
// from the evidence at that time. Pure; any thread.
#pragma once
#include <optional>
#include <vector>

#include "view/advice/remedy.h"
#include "view/queries/payment_story.h"

namespace indoubt::advice {

struct WholePlan {
    view::WholeOutcome report;
    // The next step is one of these. Both are empty if the plan is refused, finished, or waiting for a node.
    std::optional<Remedy> safe_step = {};
    std::vector<base::NodeId> to_force = {};
};
WholePlan plan_whole(const view::View& view, const view::Transaction& transaction, events::Outcome wanted);

// Who requested an outcome for all branches of an open transaction, and what remains of it; empty if there is no such request.
base::Text intent_text(const view::View& view, const view::Transaction& transaction);

inline events::Outcome outcome_of(const events::ApprovalRequest& asked) {
    return asked.kind == events::OrderKind::force_commit ? events::Outcome::commit : events::Outcome::abort;
}

}  // namespace indoubt::advice
