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
// The injected faults that bring the cause about, or that would keep its payments waiting after a repair. A fault that strikes only once
// is not among them, unless it still holds a message.
std::vector<FaultRow> faults_behind(const View& view, const Cause& cause);
// What is known about the disk of the node that a cause names.
struct DiskProblem {
    bool full = false;         // The node is down for that reason.
    std::int64_t sync_ns = 0;  // The duration of a sync, if it is long enough to explain the cause; otherwise 0.
};
DiskProblem disk_problem(const View& view, const Cause& cause);
// The faults at the node or link that a cause names ("not-delivered.B", "cut-link.T.B"). They may make the cause recur.
std::vector<FaultRow> faults_at(const View& view, std::string_view cause);

}  // namespace indoubt::view
