// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes of one host: it starts them, and executes the calls of gateways. open(), start_due(), follow_clock() and stop() belong to one
// thread at a time. The rest may be called from any thread, and does not block.
#pragma once

#include "cluster/config/data_directory.h"
#include "cluster/control/node_control.h"
#include "cluster/distributed/host/event_feed.h"
#include "cluster/distributed/host/start_gate.h"
#include "cluster/repair/position_keeper.h"
#include "net/hosts/cluster_file.h"

namespace indoubt::cluster {

class HostedNodes {
  public:
    // `remote` needs only open_store.
    HostedNodes(const ClusterOptions& options, const hosts::ClusterFile& file, std::shared_ptr<const events::ClusterShape> shape,
                RemotePeers remote);

    // Opens the logs. A damaged log keeps only its node down, but a log of another cluster or version is an error.
    base::Result<> open(const hosts::HostEntry& host, const DataDirectory& directory);
    // Requires a trusted clock. A node with an empty log also waits until all hosts have the `same_file`.
    void start_due(const StartGate::Hosts& answering, const KnownWrites& known, bool same_file);
    void follow_clock(const Text& problem);  // suspends the nodes while there is a problem
    void drain();                            // before stop()
    void stop();

    using Reply = std::function<void(HostReply::Body)>;
    void execute(const std::string& gateway, HostCall call, const Reply& reply);
    void suspect(base::NodeId node) const;
    void describe(HostStatus& status) const;
    // Whether all are up, connected and taking payments. Nodes that have never started do not count.
    bool are_steady(const KnownWrites& known) const;
    std::optional<LogSummary> summary(base::NodeId node) const;  // while it waits for a verdict

    const Members& members() const { return m_members; }
    EventFeed& feed() { return m_feed; }
    const operators::ScreeningQueue& screening() const { return m_screening; }
    HostClock& clock() { return m_clock; }

  private:
    NodeControl::Checks checks();
    void start(Node& node, runtime::Loss loss);
    void refuse(Node& node, const Text& problem);
    void publish_refusal(const Node& node);
    void hear(const std::string& gateway, Node& node, LogVerdict verdict);
    base::Result<> control(base::NodeId node, const NodeCommand& command);
    base::Result<> change_fault(const FaultChange& change);

    const ClusterOptions& m_options;
    const hosts::ClusterFile& m_file;
    const ProgramLog m_log;
    RemotePeers m_remote;
    HostClock m_clock;
    EventFeed m_feed;
    runtime::FaultBox m_faults;
    // Its numbers start at the current time, so that a late answer to an earlier process matches no request.
    operators::ScreeningQueue m_screening{static_cast<std::uint64_t>(m_clock.now_ns())};
    LocalNetwork m_network;
    Members m_members;
    const Audit m_audit{m_members, m_log};
    NodeControl m_control{m_members, m_network, checks(), m_audit, m_log};
    std::optional<PositionKeeper> m_positions;  // from open() on
    std::int64_t m_waiting_since_ns = 0;        // uptime
    std::set<Node*> m_suspended;                // because of the clock
    std::map<Node*, Text> m_unopened;           // until the clock can date their refusal
    std::atomic<std::uint64_t> m_last_fault = 0;

    mutable std::mutex m_mutex;
    std::map<base::NodeId, StartGate> m_gates;
    std::map<base::NodeId, Text> m_held;  // the nodes that no operator can start, and why
    operators::Worker m_worker{"host-control"}, m_tracer{"host-trace", 4};
};

}  // namespace indoubt::cluster
