// SPDX-License-Identifier: GPL-3.0-or-later
// What an advice comes to: its reason in words, and the order that takes the next step without forcing anything. Any thread.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/commit/advisor.h"
#include "events/order.h"
#include "events/stake.h"
#include "view/fold/view.h"

namespace indoubt::advice {

struct ForcedAgainst;

// "T has decided COMMIT (record 14)". Of many payments the records differ and are left out.
Text reason_of(const commit::Advice& advice, bool with_record = true);

// "safe to roll back"; "rolls back with damage" where the other way was forced somewhere.
Text verdict_text(const commit::Advice& advice, const ForcedAgainst& against);

// What was forced at these is damage if the payment ends the other way, and it still may: behind the next step (Advice::against), or
// because nobody in reach knows how it was decided, and whoever comes back may bring either. Empty: nothing was forced, or the outcome is
// known.
std::vector<base::NodeId> forced_at_risk(const view::Transaction& transaction, const commit::Advice& advice);
// What would be wrong there; empty: nothing.
events::Sums at_stake(const view::Transaction& transaction, const commit::Advice& advice);

// Whose answer would end the doubt: "an answer from T, or a refusal at C". Empty: nobody's.
Text settled_by(const commit::Advice& advice);

struct Remedy {
    events::OrderKind order = events::OrderKind::retry;
    base::NodeId branch = {};  // refuse: whom to ask
    friend bool operator==(const Remedy&, const Remedy&) = default;
};
// Nothing: it is over, only a person can say how it is to end, or the step can make wrong what was forced.
std::optional<Remedy> remedy_of(const commit::Advice& advice);

// The node that has to be started or resumed first: it is down or suspended, and without it no order changes anything, for nobody who is up
// knows the decision, or nobody who is up misses it. Empty: none.
base::NodeId start_first(const view::View& view, const commit::Advice& advice);
// That one, and behind it all others that are away and might do as well.
std::vector<base::NodeId> all_to_start(const view::View& view, const commit::Advice& advice);

// The next step as it is typed, "indoubtctl node restart B": the command line and a report say the same. Empty: there is none that forces
// nothing, and can make nothing wrong that was forced.
std::string next_command(const view::View& view, const view::Transaction& transaction, const commit::Advice& advice);

}  // namespace indoubt::advice
