// SPDX-License-Identifier: GPL-3.0-or-later
// The life of the nodes: all of them open and begin together, then one at a time is started, stopped, crashed, suspended or resumed, or
// goes down by itself. It also tells the others when one has ended, and asks nodes to keep the trace of a payment.
//
// Threads: open(), run() and stop() on the thread that starts and stops the cluster; control() and keep_trace() on any that may wait;
// ended() and announce() on a node's loop thread, where they only enqueue.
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
#include "cluster/history/history_replay.h"
#include "cluster/node/links.h"
#include "cluster/repair/lost_records.h"
#include "service/host/host.h"
#include "service/host/worker.h"

namespace indoubt::cluster {

class NodeControl {
  public:
    NodeControl(Members& members, Links& links, LostRecords& lost_records, HistoryReplay& history_replay, const Audit& audit,
                const ClusterOptions& options, ProgramLog log);

    // Every log is opened and read, and every node that can begins; none runs yet: opening.cpp.
    base::Result<> open();
    bool is_young() const { return m_young; }  // no log was there before this start: all of it must come up
    void run();
    // `gently`: where nothing may be broken on purpose, a restart is a stop and a start. `seen`: it is for no later life than this one.
    base::Result<operators::NodeFacts> control(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note,
                                               bool gently, std::optional<base::Incarnation> seen = {});
    // The Life of that incarnation has ended by itself. `broken`: its log has failed.
    void ended(base::NodeId node, base::Incarnation incarnation, const Text& why, bool broken);
    void stop();

    void announce(const base::Xid& xid);    // a node has a reason to keep this payment's trace
    void keep_trace(const base::Xid& xid);  // a person has; returns when the nodes have handed over what they had, or after a moment

  private:
    std::vector<Node*> opened() const;  // their logs are open, and nothing was written yet
    bool accepts_loss(const Node& node) const;
    base::Result<> identify();
    void tell_searches(const std::vector<Node*>& started) const;
    void launch(Node& node);                                                              // an open node begins to run; m_mutex
    base::Result<> bring_up(Node& node, const events::OperatorNote* accepted = nullptr);  // m_mutex
    void take_down(Node& node, const Text& why, bool gently, Text problem = {});
    void report_failure(base::NodeId node);
    // Of a node that is down, on the worker; `done`, if any, after it.
    void promote_later(Node& node, std::function<void()> done);

    Members& m_members;
    Links& m_links;
    LostRecords& m_lost_records;
    HistoryReplay& m_history_replay;
    const Audit& m_audit;
    const ClusterOptions& m_options;
    const ProgramLog m_log;
    bool m_young = false;
    std::mutex m_mutex;                                // one node is started or ended at a time
    std::map<base::NodeId, std::string> m_started_by;  // whoever began its present life; nobody: it began with the cluster. m_mutex
    operators::Worker m_worker{"cluster-shell"};       // takes down nodes that ended by themselves
};

}  // namespace indoubt::cluster
