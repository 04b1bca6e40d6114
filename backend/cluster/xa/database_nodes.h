// SPDX-License-Identifier: GPL-3.0-or-later
// Nodes that stand for database servers of the user's own. What such a server holds prepared stands in its node's log as a branch in doubt,
// so that every list, order and report works with it. When a person settles it, the server does, and only then the node writes it down:
// what it says is what the server holds.
//
// Each server is looked at once a second, on a thread of its own. A branch that its manager settles within seconds is never written down.
// A server that does not answer is a node that is down.
#pragma once
#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "base/text.h"
#include "cluster/control/node_control.h"
#include "cluster/xa/for_databases.h"
#include "cluster/xa/foreign_transactions.h"
#include "cluster/xa/held_branches.h"
#include "xa/databases/server.h"

namespace indoubt::cluster {

class DatabaseNode {
  public:
    struct Parts {
        const Members& members;
        operators::Hub& hub;
        NodeControl& control;
        ForeignTransactions& transactions;
        OpenDatabase open;
    };
    DatabaseNode(databases::AttachedServer server, Parts parts);
    ~DatabaseNode();
    void stop();  // returns at once; the destructor waits
    base::NodeId id() const { return m_id; }
    // Quick; the answer comes once the server has been asked again what it holds.
    void order(runtime::OperatorOrder order, operators::AnswerCallback answer);
    // Asks the server whether it would carry out such an order now, without sending it. Quick. `listed`: the order is meant for it.
    struct Checked {
        std::optional<base::Error> objection;
        bool alone = false;  // the id of its branch cannot match one on another server
    };
    std::future<Checked> check(const base::Xid& xid, commit::OrderKind kind, bool listed);
    // An operator has opened this transaction, so its locks and waiters are published as events. Quick.
    void look_at(const base::Xid& xid);

  private:
    void run();
    base::Result<> look();  // an error: what is held there is not known now
    void take(const std::vector<databases::Branch>& branches);
    bool is_older(const databases::Branch& branch) const;
    void write_down(const std::vector<base::Xid>& found);
    void join_earlier(const base::Xid& xid);
    void end(const GoneBranch& gone);
    runtime::OutAnswer finish(const base::Xid& xid, events::OperatorNote by);
    void recall();
    std::optional<base::Error> objection(const base::Xid& xid, commit::OrderKind kind);
    std::optional<base::Error> unlisted_branch(const base::Xid& xid);
    void enqueue(std::function<void()> job);
    runtime::OutAnswer settle(const runtime::OperatorOrder& order);
    void explain(const base::Xid& xid);
    base::Error unreachable(const base::Error& why);
    void tells_nothing(const Text& why);                    // at this look; after another one like it the node is down
    runtime::OutAnswer tell(runtime::OperatorOrder order);  // the node's machine, and waits for it
    runtime::OutAnswer deliver(const base::Xid& xid, const ForeignTransactions::Decision& decision, const events::OperatorNote& by);
    events::OperatorNote by_server(Text reason = {}) const { return {m_attached.name, std::move(reason), {}, {}, {}}; }
    void note(const base::Xid& xid, const Text& text);

    const databases::AttachedServer m_attached;
    const base::NodeId m_id;
    const Parts m_parts;
    std::unique_ptr<databases::Server> m_server;
    HeldByXid m_held;
    std::int64_t m_now_ms = 0;  // the server's clock at the last look; 0: it did not tell
    bool m_replica = false;     // at the last look
    bool m_recalled = false;
    int m_failed = 0;  // looks, one after the other

    std::mutex m_mutex;
    std::condition_variable m_wake;
    std::deque<std::function<void()>> m_jobs;
    std::set<base::Xid> m_read;  // somebody reads of these
    bool m_stopping = false;
    std::thread m_thread;
};

class DecisionReader;

class DatabaseNodes {
  public:
    DatabaseNodes(const ClusterOptions& options, const Members& members, operators::Hub& hub, NodeControl& control);
    ~DatabaseNodes();
    DatabaseNode* find(base::NodeId id) const;  // null: this node stands for no server
    void look_at(const base::Xid& xid) const;
    // Fails if any server objects to an order that would resolve the transaction at `servers`. Waits for their answers.
    base::Result<> check(const base::Xid& xid, commit::OrderKind kind, const std::vector<base::NodeId>& servers) const;

  private:
    ForeignTransactions m_transactions;
    std::unique_ptr<DecisionReader> m_reader;
    std::vector<std::unique_ptr<DatabaseNode>> m_nodes;
};

// The node of this program, which makes no payments here, and one for each server.
events::ClusterShape shape_of(const ClusterOptions& options);

}  // namespace indoubt::cluster
