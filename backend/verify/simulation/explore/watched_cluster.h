// SPDX-License-Identifier: GPL-3.0-or-later
// The states that the advisor's proof searches: a cluster in which an operator may give one order, and what may be seen of each node.
//
// The proof asks two things only: whether some state shows certain sights and can still come to a certain outcome, and whether a COMMIT
// can follow an order. So a state may be left out where another one shows the same and can do all that it can. Each reduction is such:
//   - Local states are one class only if they show the same, too (Closure::marks). A cluster of classes then shows and does exactly
//     what the cluster of states does (quotient.h). An order is a step of its own kind there, so it is never taken for another step.
//   - A dead message changes no class, so dropping it changes neither sights nor outcomes (reduced_model.h).
//   - What a node can say without changing is taken as said. The state in which it has said it is reachable and shows the same, and more
//     messages under way only allow more. The state before reaches it, so both have the same outcomes ahead.
// Participants are not renamed, since advice names them.
//
// A node can pile up any mix of answers behind a forced record. Where that makes too many local states, as with two participants of quorum
// 3PC, the cluster is patient (ClusterSetup::patient):
//   - A record of an election goes once a later one makes it void. No sight holds such records.
//   - A machine that waits for the disk is handed only orders. Its core would hold back every record that it makes of an input, so nobody
//     would see a difference, and the input can still come after the sync.
//   - That argument fails where a message of the node to itself waits behind the record, for an input could overtake it. So if that
//     message changes a machine, the node is handed every input that changes a machine, too. The other inputs are left out without an
//     argument; the result names that as an assumption.
// The tests compare all evidence and its outcomes with those of the exact search, with and without patience, where that search ends. For
// quorum 3PC and E3PC it ends with one participant, or with two and no election; nothing checks the assumption beyond that.
#pragma once
#include <map>
#include <memory>
#include <vector>

#include "verify/simulation/explore/reduced_model.h"
#include "verify/simulation/explore/sights.h"

namespace indoubt::simulation::explore {

class WatchedCluster {
  public:
    // `memory`: also what was seen of a node before it was lost.
    WatchedCluster(const ClusterSetup& setup, bool memory);

    // Before the search. Every state is searched as it is without this call, where links keep their order, and where a node could do more
    // than these bounds allow. That is so with several managers, whose logs keep every promise here, so it is not tried for them.
    // It steps the cores `steps_max` times at most, and if that is not enough, patient ones `patient_steps_max` times. False: cancelled.
    bool reduce(std::uint64_t steps_max, std::uint64_t patient_steps_max, std::uint64_t memory_bytes_max, const Teller& progress);
    bool reduced() const { return m_reduced != nullptr; }

    Model& model();
    ClusterModel& cluster() { return *m_cluster; }

    std::uint32_t deeds(const std::uint32_t* state, std::uint32_t node) const;
    // A number for all that may be seen of the node; equal where the same may be seen.
    std::uint32_t shows(const std::uint32_t* state, std::uint32_t node);
    const std::vector<std::uint32_t>& sights_of(std::uint32_t shows) const { return *m_sets[shows]; }
    const Sights& sights() const { return *m_sights; }

    // Actions of cluster() that lead to this state of the search. Only an exact search makes it a shortest way.
    std::vector<std::uint32_t> trace_to(const StateSet& seen, std::uint32_t id);

  private:
    void start(const ClusterSetup& setup);
    std::uint32_t shown_by(std::uint32_t local);
    void go_on_to(const std::uint32_t* target, std::vector<std::uint32_t>& state, std::vector<std::uint32_t>& trace_steps);

    const bool m_memory;
    std::unique_ptr<ClusterModel> m_cluster;
    std::unique_ptr<ReducedModel> m_reduced;
    std::unique_ptr<Sights> m_sights;
    std::map<std::vector<std::uint32_t>, std::uint32_t> m_numbers;
    std::vector<const std::vector<std::uint32_t>*> m_sets;
    std::vector<std::uint32_t> m_shown, m_class;  // by local state
};

}  // namespace indoubt::simulation::explore
