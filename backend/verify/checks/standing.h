// SPDX-License-Identifier: GPL-3.0-or-later
// Where a branch stands at a moment, by what the trace tells of its records.
#pragma once
#include "verify/checks/trace.h"

namespace indoubt::checks {

struct Stand {
    bool prepared = false;
    bool forcing = false;  // its PREPARED is written and not yet durable: neither in doubt nor out of it
    bool settled = false;  // decided, forced or refused
    bool voted = false;
    bool pre_committed = false, pre_aborted = false;  // three-phase commit, by its last record
    bool elected = false;                             // E3PC: it has taken part in an election after the coordinator's own attempt
    bool failed = false;                              // crashed since the transaction began
};

// After the events up to `hlc`.
Stand standing(const Trace& trace, const Story& story, NodeId node, std::int64_t hlc);

// Quorum 3PC: so many stand on either side that neither can ever have its quorum. Its own rule leaves it so, and it is shown as blocked.
bool tied(const Trace& trace, const Story& story);

}  // namespace indoubt::checks
