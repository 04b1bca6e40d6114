// SPDX-License-Identifier: GPL-3.0-or-later
// Turns advice into its reason as text, and the operator action that takes the next step without forcing an outcome. Any thread.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/commit/advisor.h"
#include "events/order.h"
#include "events/stake.h"
#include "view/fold/rows.h"

namespace indoubt::advice {

struct ForcedAgainst;

// "T has decided COMMIT (record 14)". For several payments the records differ and are omitted.
Text reason_of(const commit::Advice& advice, bool with_record = true);

// "safe to roll back"; "rolls back with heuristic damage" if the opposite outcome was forced at some branch.
Text verdict_text(const commit::Advice& advice, const ForcedAgainst& against);

// The branches whose forced outcome becomes heuristic damage if the payment ends the opposite way. That can still happen after the next
// step (Advice::against), or because no reachable node knows the decision and a returning node may bring either outcome. Empty if nothing
// was forced or the outcome is known.
std::vector<base::NodeId> forced_at_risk(const view::Transaction& transaction, const commit::Advice& advice);
// The amounts that would be wrong at those branches; empty if none.
events::Sums at_stake(const view::Transaction& transaction, const commit::Advice& advice);

// The response that would resolve the payment: "a response from T, or a NO vote from C". Empty if there is none.
Text settled_by(const commit::Advice& advice);

struct Remedy {
    events::OrderKind order = events::OrderKind::retry;
    base::NodeId branch = {};  // refuse: whom to ask
    friend bool operator==(const Remedy&, const Remedy&) = default;
};
// Empty if the payment has ended, if only an operator can choose its outcome, or if the step could contradict a forced outcome.
std::optional<Remedy> remedy_of(const commit::Advice& advice);

// The node that must be started or resumed first; empty if there is none. It is down or suspended, and no operator action has any effect
// without it, because no running node knows the decision or no running node lacks it.
base::NodeId start_first(const view::View& view, const commit::Advice& advice);
// That node, followed by all other unavailable nodes that might help as well.
std::vector<base::NodeId> all_to_start(const view::View& view, const commit::Advice& advice);

// The next step as a command, such as "indoubtctl node restart B", for the command line and reports. Empty if every possible step would
// force an outcome or could contradict a forced one.
std::string next_command(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice);

}  // namespace indoubt::advice
