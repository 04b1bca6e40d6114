// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/consequence.h"

#include "cli/common/render.h"
#include "view/fold/outcomes/decision_record.h"

namespace indoubt::cli {

Proof proof_of(const view::Transaction& tx) {
    const auto known = view::known_decision(tx);
    if (!known) return {};
    const std::string outcome = known->outcome == events::Outcome::commit ? "COMMIT" : "ABORT", node = known->node.name();
    if (known->lsn == 0) return {known->outcome, node + " decided " + outcome};
    const auto* branch = known->node == tx.decided_at ? nullptr : tx.branch(known->node);
    if (branch && branch->refusal != events::Refusal::none) return {known->outcome, "the NO vote of " + node + " is on disk"};
    return {known->outcome, outcome + " is on disk at " + node};
}

std::string Consequence::text() const {
    const std::string stakes = stake.empty() ? "an unknown amount" : amounts(stake);
    const std::string risk = stakes + " at risk" + (exposed.empty() ? "." : ", and " + exposed.english() + ".");
    const char* other = commit ? "ABORT" : "COMMIT";
    if (proof.outcome == events::Outcome::none)
        return "No logged decision is known. If the decision was or becomes " + std::string(other) + ", " + branch.name() +
               " contradicts it: " + risk;
    return contradicts() ? proof.text + ": the forced outcome at " + branch.name() + " contradicts it, " + risk
                         : proof.text + ": the forced outcome at " + branch.name() + " matches it.";
}

}  // namespace indoubt::cli
