// SPDX-License-Identifier: GPL-3.0-or-later
// What may keep a payment from ending: which nodes still have to vote or receive the outcome, and which node sends it. Causes and the
// description of a single payment both use this, so that they blame the same node or link.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/facts.h"
#include "view/fold/rows.h"

namespace indoubt::view {

// The node that has the outcome or will decide it: another manager that decided in the coordinator's place, or else the coordinator.
NodeId answer_at(const Transaction& tx);
// The branch's vote has not arrived: it was not cast, or it was lost. Message arrivals are known only for traced payments.
bool vote_missing(const Transaction& tx, const Branch& branch);
// Whether the cut drops messages that are needed between a branch and answer_at(), in either direction. `life` is the coordinator's current
// incarnation; 0: unknown.
bool keeps_apart(const CutLink& link, const Transaction& tx, Incarnation life);
// Parses a fault rule that cuts a link, such as "cut T and B" or "cut T to B for XID". Empty for any other rule.
std::optional<CutLink> cut_of(const std::string& rule);
std::vector<CutLink> cuts_of(const std::vector<FaultFacts>& faults);  // those that are cut now
// The fault that drops or delays the messages that the payments of this cause wait for: "drop COMMIT to B always". It may also affect
// payments that wait for a node that is down or has just returned. Empty if the node itself is slow, or if the fault has reached its
// trigger count.
std::optional<FaultRow> fault_behind(const View& view, const Cause& cause);
// The faults at the node or link that a cause names ("not-delivered.B", "cut-link.T.B"). They may make the cause recur.
std::vector<FaultRow> faults_at(const View& view, std::string_view cause);

}  // namespace indoubt::view
