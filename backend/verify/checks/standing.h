// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a branch at a point in time, according to its records in the trace.
#pragma once
#include "verify/checks/trace.h"

namespace indoubt::checks {

struct Stand {
    bool prepared = false;
    bool forcing = false;  // its PREPARED is written but not durable, so it may or may not be in doubt
    bool settled = false;  // decided, forced or refused
    bool voted = false;
    bool pre_committed = false, pre_aborted = false;  // three-phase commit, by its last record
    bool elected = false;                             // E3PC: it has taken part in an election after the coordinator's own attempt
    bool failed = false;                              // crashed since the transaction began
};

// After the events up to `hlc`.
Stand standing(const Trace& trace, const Story& story, NodeId node, std::int64_t hlc);

// Quorum 3PC: the branches are split so that neither side can ever reach its quorum. The protocol cannot resolve this, and the payment is
// shown as blocked.
bool tied(const Trace& trace, const Story& story);

}  // namespace indoubt::checks
