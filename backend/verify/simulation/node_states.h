// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the trace of a cluster that is driven by hand, and tells what each node knows. Internal to simulation.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "verify/simulation/scenario_plan.h"
#include "verify/simulation/situation.h"

namespace indoubt::simulation {

struct SubmittedPayment {
    Xid xid;
    events::PaymentPtr payment;
};

class NodeStates {
  public:
    // Every node must be up.
    NodeStates(const ScenarioPlan& plan, World& world);

    // Reads the events that are new in the trace.
    void update();
    const std::vector<SubmittedPayment>& payments() const { return m_payments; }  // in the order of submission
    const events::Payment* payment(const Xid& xid) const;
    std::vector<NodeSituation> nodes() const;  // without their accounts
    std::vector<AccountSituation> accounts(NodeId node) const;

  private:
    struct Logged {
        std::uint64_t lsn = 0;
        bool forced = false;
        Progress progress = Progress::none;
        events::Heuristic heuristic = events::Heuristic::none;
    };
    // One payment at one node.
    struct Known {
        std::vector<Logged> records;
        bool aborted = false, read_only = false;  // in memory only, so a crash forgets them
    };

    void read(const Event& event);
    PaymentAtNode payment_at(const NodeSituation& node, const SubmittedPayment& submitted) const;

    World& m_world;
    std::vector<NodeSituation> m_nodes;  // only the fields that never change
    std::map<NodeId, runtime::CoreConfig> m_configs;
    std::vector<SubmittedPayment> m_payments;
    std::map<std::pair<NodeId, Xid>, Known> m_known;
    std::map<NodeId, std::map<std::uint64_t, std::uint64_t>> m_ballots;  // The terms or ballots in each node's log, by LSN.
    std::size_t m_read = 0;
};

}  // namespace indoubt::simulation
