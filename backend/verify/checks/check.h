// SPDX-License-Identifier: GPL-3.0-or-later
// Independent checkers: the invariants (DESIGN.md) over one trace of events, each under its own name. They share no
// code with the machines, the core or the view; what they know they read from the events.
//
// A result says how many instances it exercised: 0 is "not exercised", never "holds". Pure functions, any thread.
//
// Live traces hold parts of what happened (CheckContext::parts). Then each checker judges what the trace tells whole, counts what it
// does not as untraced, and takes nothing for missing that may only not have been told.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "events/event.h"

namespace indoubt::checks {

using base::NodeId;
using base::Xid;
using events::Event;
using events::EventRef;

struct CheckResult {
    std::string name;
    std::uint64_t checked = 0;      // instances exercised
    std::uint64_t untraced = 0;     // payments that had some, of which the trace does not tell enough
    bool holds = true;              // of those
    std::optional<EventRef> event;  // the first one that breaks it
    Text why;                       // how it is broken, or what it does not speak of although it holds
};

// How the run labelled one branch at one moment, and who could really exchange messages then.
struct BlockedLabel {
    std::int64_t hlc = 0;           // the cut: every event up to here
    Xid xid;
    NodeId branch;
    bool shown = false;
    std::vector<NodeId> answering;  // nodes that the branch could ask about this transaction, and whose answer would reach it
    std::vector<std::pair<NodeId, NodeId>> pairs;  // who could take it to its end, and with whom: both phases, both ways
};

// What a trace cannot tell about itself.
struct CheckContext {
    bool parts = false;                          // a live trace: see above. Else everything that happened is in it
    std::vector<BlockedLabel> labels;
    std::vector<NodeId> managers;                // of the cluster, the coordinator first; empty: the coordinator alone
    std::optional<std::int64_t> healed_hlc;      // faults stopped, all healed; the trace goes on for at least the bound
    std::int64_t liveness_bound_ns = 60'000'000'000;
    std::optional<std::pair<std::uint64_t, std::uint64_t>> trace_hashes;  // of this run and of a second one of the same seed
};

std::vector<CheckResult> check_all(const std::vector<Event>& events, const CheckContext& context);

// The names, in the order of check_all.
std::vector<std::string_view> check_names();
// The number of this invariant in the list of DESIGN.md; the two of forgetting are one there.
int check_number(std::string_view name);
inline constexpr int invariants = 25;

}  // namespace indoubt::checks
