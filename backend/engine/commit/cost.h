// SPDX-License-Identifier: GPL-3.0-or-later
// What each protocol costs by formula: the table that runs are held against, put together from what each declares (declared.h). N
// participants, F faults tolerated by 2F+1 managers of which F+1 are active while nothing fails.
//
// A message counts when it crosses nodes, a bundle once. A delay is a link of the longest happens-before chain from initiation until the
// last participant learns. A forced write counts once per logical force.
#pragma once
#include <string>

#include "base/text.h"
#include "engine/commit/declared.h"
#include "events/record.h"

namespace indoubt::commit {

// One thing to run: all say YES but `noes`, and `readers` only read.
struct CostCase {
    Text name;                    // "commit, as built"
    Convention convention = Convention::as_built;
    std::uint32_t noes = 0, readers = 0;
    CostFigures formula;
};

// What one payment costs without faults, as built: `noes` of the n refuse, `readers` only read. None: the table has no row for it.
std::optional<CostFigures> cost_due(const std::string& protocol, std::uint32_t participants, std::uint32_t faults, std::uint32_t noes, std::uint32_t readers);

// The same in a cluster that is there; none too where further managers live on participants' nodes: what crosses then depends on who pays.
std::optional<CostFigures> cost_in(const events::ClusterShape& cluster, const std::string& protocol, std::uint32_t participants, std::uint32_t noes, std::uint32_t readers);

// The same for many payments at once: nothing for a protocol that replicates its decisions in a group, where one batch serves several.
std::optional<CostFigures> cost_seen(const std::string& protocol, std::uint32_t participants, std::size_t managers, std::uint32_t noes, std::uint32_t readers);

// All rows of this protocol; empty: it has none in the table (counter-examples), or co-location needs more participants.
std::vector<CostCase> cost_cases(const std::string& protocol, std::uint32_t participants, std::uint32_t faults, bool colocated);

}  // namespace indoubt::commit
