// SPDX-License-Identifier: GPL-3.0-or-later
// Manages the lifecycle of the nodes, one at a time: start, stop, crash, suspend, drain, resume and spontaneous failure. It also notifies
// the other nodes when one has ended, and asks nodes to keep the trace of a payment.
//
// Threads: run() and stop() on the thread that starts and stops the cluster; control() and keep_trace() on any that may block; ended() and
// announce() on a node's loop thread, where they only enqueue.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "cluster/control/audit.h"
#include "cluster/node/members.h"
#include "service/host/host.h"
#include "service/host/worker.h"

namespace indoubt::cluster {

class NodeControl {
  public:
    // Called around each restart of a node. `accepted` is the operator action that accepts lost records, or null.
    struct Checks {
        std::function<void(Node&)> refused;                                                 // its log could not be opened
        std::function<base::Result<>(Node&, const events::OperatorNote* accepted)> opened;  // after an error it stays down
        std::function<void(Node&)> begun;                                                   // it does not run yet
    };
    NodeControl(Members& members, LocalNetwork& network, Checks checks, const Audit& audit, ProgramLog log);

    // The settings of a node that reports to this object. The caller adds its database and address.
    LifeSettings settings_for(base::NodeId id, const ClusterOptions& options, HostClock& clock, runtime::FaultBox& faults);
    // These two act without an operator. admit() starts a node whose log is open. replace() ends its incarnation, and starts the next
    // unless there is a `problem`.
    base::Result<> admit(Node& node);
    void replace(Node& node, const Text& problem = {});
    void run();
    // `gently`: fault injection is not allowed, so a restart is a clean stop and a start. `seen`: the action does not apply to a later
    // incarnation.
    base::Result<operators::NodeFacts> control(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note,
                                               bool gently, std::optional<base::Incarnation> seen = {});
    // That incarnation has ended without an operator action. `broken`: its log has failed.
    void ended(base::NodeId node, base::Incarnation incarnation, const Text& why, bool broken);
    // Marks all nodes as restarting, and lets them finish their transactions.
    void drain_all(std::chrono::milliseconds quiet, std::chrono::steady_clock::time_point deadline);
    void stop(const Text& why, events::NoteTopic topic);

    void announce(const base::Xid& xid);  // a node requests that this payment's trace be kept
    // The same for an operator. Returns when the nodes have handed over their traces, or after a short timeout.
    void keep_trace(const base::Xid& xid);

  private:
    base::Result<> drain(Node& bank, const events::OperatorNote& note);
    base::Result<> end_drain(Node& bank, const events::OperatorNote& note);
    base::Result<> act(Node& node, operators::NodeAction action, const events::OperatorNote& note, bool gently,
                       std::optional<base::Incarnation> seen);
    base::Result<> begin(Node& node);                                                     // m_mutex
    base::Result<> bring_up(Node& node, const events::OperatorNote* accepted = nullptr);  // m_mutex
    void take_down(Node& node, const Text& why, bool gently, Text problem = {});
    void report_failure(base::NodeId node);
    // Promotes the traces of a node that is down, on the worker, and then calls `done` if it is set.
    void promote_later(Node& node, std::function<void()> done);

    Members& m_members;
    LocalNetwork& m_network;
    const Checks m_checks;
    const Audit& m_audit;
    const ProgramLog m_log;
    std::mutex m_mutex;  // one node is started or ended at a time
    // The operator who started each node's current incarnation, if it did not start with the cluster. Guarded by m_mutex.
    std::map<base::NodeId, std::string> m_started_by;
    operators::Worker m_worker{"cluster-shell"};  // takes down nodes that ended by themselves
};

}  // namespace indoubt::cluster
