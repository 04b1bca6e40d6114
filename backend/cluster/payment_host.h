// SPDX-License-Identifier: GPL-3.0-or-later
// The host of a cluster that makes payments. It puts the nodes and their helpers together, starts and stops them. Internal to cluster.
#pragma once
#include <future>

#include "cluster/control/fault_control.h"
#include "cluster/config/memory.h"
#include "cluster/repair/log_repairer.h"
#include "cluster/control/opening.h"
#include "cluster/control/routing_host.h"

namespace indoubt::cluster {

class PaymentHost final : public RoutingHost {
  public:
    using RoutingHost::RoutingHost;
    ~PaymentHost() override;
    base::Result<> start() override;
    void stop() override;
    // ---- nodes and faults ----
    void keep_trace(const base::Xid& xid) override { m_node_control.keep_trace(xid); }
    base::Result<operators::NodeFacts> control(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note,
                                               std::optional<base::Incarnation> seen) override {
        auto done = m_node_control.control(node, action, note, !m_facts.faults_allowed, seen);
        m_positions.save();
        m_repairer->wake();
        return journalled(std::move(done));
    }
    base::Result<operators::FaultFacts> add_fault(const std::string& rule, const events::OperatorNote& note) override {
        return journalled(m_fault_control.add(rule, note));
    }
    std::vector<operators::FaultFacts> faults() const override { return m_fault_control.list(); }
    base::Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const events::OperatorNote& note) override {
        return journalled(m_fault_control.clear(id, note));
    }

    base::Result<> apply_configuration(const std::string& cluster_file, const std::function<base::Result<>()>& audit) override;
    base::Result<std::int64_t> cut_logs() override { return journalled(cut_of(m_members, m_clock)); }
    std::int64_t view_complete_since() const override;
    void examine_files(std::vector<rpcs::Finding>& findings) override;

  private:
    base::Result<> prepare();  // shape, token, nodes; nothing runs yet
    void add_node(const events::ClusterShape::Member& member, std::size_t trace_events);
    base::Result<> open_first_accounts();
    base::Result<> store_configuration() const;
    void warn_of_settings();

    runtime::FaultBox m_faults;
    LocalNetwork m_network;
    Members m_members;
    const Audit m_audit{m_members, m_log};
    PositionKeeper m_positions{m_members, m_directory.path(), m_log};
    LostRecords m_lost_records{m_members, m_positions, m_hub, m_clock, m_log};
    HistoryReplay m_history_replay{m_members, m_hub, m_clock, replayed_records_max(m_options)};
    FaultControl m_fault_control{m_members, m_faults, m_audit, *this};
    Opening m_opening{m_members, m_lost_records, m_options};
    NodeControl m_node_control{m_members, m_network, m_opening.checks(m_history_replay), m_audit, m_log};
    std::unique_ptr<LogRepairer> m_repairer;    // of nodes that have lost records
    std::future<void> m_tidied;
    bool m_all_replayed = false;  // Every node started with the cluster, so the view has the state of each.
    bool m_stopped = false;
};

}  // namespace indoubt::cluster
