// SPDX-License-Identifier: GPL-3.0-or-later
// How to bring about one outcome at all branches of a transaction. The preview, the first run and every resumption use the same plan,
// from the evidence at that time. Pure; any thread.
#pragma once
#include <optional>
#include <vector>

#include "view/advice/remedy.h"
#include "view/queries/payment_story.h"

namespace indoubt::advice {

struct ClosingStep {
    base::NodeId node;
    events::OrderKind kind = events::OrderKind::forget;
    std::uint64_t proof_lsn = 0;
    base::NodeId proof_node = {};
    friend bool operator==(const ClosingStep&, const ClosingStep&) = default;
};

struct WholePlan {
    view::WholeOutcome report;
    // The next step is one of these. All are empty if the plan is refused, finished, or waiting for a node.
    std::optional<Remedy> safe_step = {};
    std::vector<base::NodeId> to_force = {};
    std::vector<ClosingStep> closing_steps = {};  // of one kind (view/advice/closing.h)
    bool ends_closing = false;                    // no step follows these
};
WholePlan plan_whole(const view::View& view, const view::Transaction& transaction, events::Outcome wanted);

WholePlan plan_intent(const view::View& view, const view::Transaction& transaction, const events::ApprovalRequest& asked);
bool has_unfinished_intent(const view::Transaction& transaction);
// Who requested an outcome for all branches or a closing, and what remains of it; empty if there is no such request.
base::Text intent_text(const view::View& view, const view::Transaction& transaction);

inline events::Outcome outcome_of(const events::ApprovalRequest& asked) {
    return asked.kind == events::OrderKind::force_commit ? events::Outcome::commit : events::Outcome::abort;
}

}  // namespace indoubt::advice
