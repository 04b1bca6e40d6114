// SPDX-License-Identifier: GPL-3.0-or-later
// Commands on the cluster that every place may offer, by name: "node.crash.T", "node.restart.T", "node.pause.T", "node.resume.T",
// "fault.clear", "cause.retry" (asks the coordinator again for all that is stuck), "cause.deliver" (passes on every decision that somebody
// waits for), and on the selected payment "payment.retry". They follow the cluster's shape. Each says what came of it in a
// notice.
#pragma once
#include <QObject>
#include <set>

#include "feed/actions/many_orders.h"
#include "feed/stream/place.h"

namespace indoubt::console::shell {

class ClusterCommands : public QObject {
    Q_OBJECT
  public:
    ClusterCommands(const feed::Context& context, QObject* parent);

  private:
    void follow();
    void addNode(const view::NodeRow& row);
    bool isProduction() const;
    void confirmRestart(base::NodeId node, const QString& done);
    void actOnNode(base::NodeId node, client::NodeAction action, const QString& done);
    void order(const base::Xid& xid, client::Action action, const QString& reason);
    void removeFaults(const QString& ofCause);
    void remedy(const QString& command, const QString& cause);
    void orderStuck(client::Action action, const QString& ofCause = {});  // by its key; empty: of all
    void sayOrdered();
    QString past() const;  // why nodes and faults cannot be controlled now; empty: they can
    feed::Context m_context;
    std::vector<base::NodeId> m_nodes;
    std::set<base::NodeId> m_drained;  // from this window, so that it can resume them before their alert fires
    bool m_hasHosts = false;
    QObject* m_nodeCommands = nullptr;  // owns the commands for m_nodes, which another sandbox may not have
    feed::ManyOrders m_many;
    client::Action m_ordered = client::Action::retry;  // of them
};

}  // namespace indoubt::console::shell
