// SPDX-License-Identifier: GPL-3.0-or-later
// The state space of the advisor's proof: a cluster in which an operator may take one action, with what can be observed of each node.
//
// The proof asks only two questions: whether a state with certain observations (sights) can still reach a certain outcome, and whether a
// COMMIT can follow an operator action. A state may therefore be omitted if another state has the same observations and can take all of its
// steps. Each reduction satisfies this:
//
// 1. Local states form one class only if their observations are equal too (Closure::marks). A cluster of classes then has exactly the
// observations and behaviour of the cluster of states (quotient.h). An operator action is a separate kind of step there, so it is never
// confused with another step.
//
// 2. A dead message changes no class, so dropping it changes neither observations nor outcomes (reduced_model.h).
//
// 3. A message that a node can send without changing state is treated as sent. The state in which it has been sent is reachable and has the
// same observations, and more messages in flight only enable more steps. The earlier state reaches it, so both can reach the same outcomes.
//
// Participants are not renamed, because advice names them.
//
// A node can accumulate any combination of replies behind a forced record. Where that produces too many local states, as with two
// participants of quorum 3PC, the cluster is patient (ClusterSetup::patient):
//
// 1. An election record is dropped once a later one supersedes it. No observation includes such records.
//
// 2. A state machine that waits for the disk receives only operator actions. Its core would hold back every record that an input produces,
// so no difference would be observable, and the input can still arrive after the sync.
//
// 3. That argument fails if a message from the node to itself waits behind the record, because an input could overtake it. So if that
// message changes a state machine, the node also receives every input that changes a state machine. The other inputs are omitted without
// proof; the result lists that as an assumption.
//
// The tests compare all evidence and its outcomes with those of the exact search, with and without patience, wherever that search
// terminates. For quorum 3PC and E3PC it terminates with one participant, or with two and no election; the assumption is unchecked beyond
// that.
#pragma once
#include <map>
#include <memory>
#include <vector>

#include "verify/simulation/explore/reduced_model.h"
#include "verify/simulation/explore/sights.h"

namespace indoubt::simulation::explore {

class WatchedCluster {
  public:
    // `memory`: also include what was observed of a node before it was lost.
    WatchedCluster(const ClusterSetup& setup, bool memory);

    // Call it before the search. The search is unreduced without this call, with FIFO links, and if a node's behaviour exceeds these
    // bounds. It always does with several managers, whose logs keep every promise here, so no reduction is attempted for them. It steps the
    // cores at most `steps_max` times and, if that is not enough, patient cores at most `patient_steps_max` times. Returns false if
    // cancelled.
    bool reduce(std::uint64_t steps_max, std::uint64_t patient_steps_max, std::uint64_t memory_bytes_max, const Teller& progress);
    bool reduced() const { return m_reduced != nullptr; }

    Model& model();
    ClusterModel& cluster() { return *m_cluster; }

    std::uint32_t deeds(const std::uint32_t* state, std::uint32_t node) const;
    // A number that identifies what can be observed of the node. Equal observations have equal numbers.
    std::uint32_t shows(const std::uint32_t* state, std::uint32_t node);
    const std::vector<std::uint32_t>& sights_of(std::uint32_t shows) const { return *m_sets[shows]; }
    const Sights& sights() const { return *m_sights; }

    // Actions of cluster() that lead to this state of the search. Only an exact search guarantees a shortest trace.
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
