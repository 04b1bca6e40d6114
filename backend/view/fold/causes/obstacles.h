// SPDX-License-Identifier: GPL-3.0-or-later
// What may stand between a payment and its end: who still has to vote or to hear the outcome, and from where it comes. Causes and the words
// about one payment both ask here, so that they blame the same.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/facts.h"
#include "view/fold/view.h"

namespace indoubt::view {

// Who has the outcome, or will decide it: another manager that decided in the coordinator's place, else the coordinator.
NodeId answer_at(const Transaction& tx);
// Its vote has not come: not cast, or lost on its way. Which messages arrived only a payment that was traced tells.
bool vote_missing(const Transaction& tx, const Branch& branch);
// What the link loses would be needed by a branch from where the answer is, or the other way round. `life`: the coordinator's now; 0: not
// known.
bool keeps_apart(const CutLink& link, const Transaction& tx, Incarnation life);
// "cut T and B", "cut T to B for XID": of the runtime's rules those that cut a link; nothing: another one.
std::optional<CutLink> cut_of(const std::string& rule);
std::vector<CutLink> cuts_of(const std::vector<FaultFacts>& faults);  // those that are cut now
// The fault that loses or delays what the payments of this cause wait for: "drop COMMIT to B always". It may strike also what waits for a
// node that is down, or for one that is back. Nothing: the node is slow by itself, or the fault has struck as often as it was to.
std::optional<FaultRow> fault_behind(const View& view, const Cause& cause);
// Faults that are set at the node or on the link that a cause names ("not-delivered.B", "cut-link.T.B"): they may bring it back.
std::vector<FaultRow> faults_at(const View& view, std::string_view cause);

}  // namespace indoubt::view
