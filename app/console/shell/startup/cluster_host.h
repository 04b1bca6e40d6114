// SPDX-License-Identifier: GPL-3.0-or-later
// Brings a cluster to the console off the GUI thread: starts the bundled one, or connects to a running one; and stops it again.
// GUI thread; signals come on it.
#pragma once
#include <QObject>
#include <functional>
#include <memory>
#include <optional>

#include "client/api/operator_client.h"
#include "feed/session/serial_queue.h"
#include "rpcs/examination.h"
#include "shell/startup/options.h"

namespace indoubt::cluster {
class Cluster;
}
namespace indoubt::recovery {
class Recovery;
}

namespace indoubt::console::shell {

class ClusterHost : public QObject {
    Q_OBJECT
  public:
    explicit ClusterHost(QObject* parent = nullptr);
    ~ClusterHost() override;
    void start(const Options& options, const std::shared_ptr<recovery::Recovery>& xa = {});  // with `xa`, the service for databases
    void stop();                               // `stopped` follows, also when nothing runs
    void handOver(int memoryMb);               // stops the bundled cluster, and starts indoubtd on its directory; `handedOver` follows
    bool busy() const { return m_busy; }
    std::shared_ptr<client::OperatorClient> client() const { return m_up.client; }
    const client::ClusterInfo& info() const { return m_up.info; }
    const client::Connection& connection() const { return m_up.connection; }  // for further clients
    QString dataDirectory() const { return m_dataDirectory; }
    // After `failed`: the running cluster that holds our data instead. None: that was not why.
    const std::optional<client::Connection>& heldBy() const { return m_heldBy; }
    const rpcs::Findings& findings() const { return m_findings; }  // after `failed`: what is wrong with the data directory

  signals:
    void started();
    void failed(const indoubt::base::Error& error);
    void stopped();
    void handedOver(const QString& problem);   // empty if the daemon serves the cluster

  private:
    struct Up {
        std::unique_ptr<cluster::Cluster> cluster;   // null: somebody else's
        std::shared_ptr<client::OperatorClient> client;  // goes before the cluster
        client::ClusterInfo info;
        client::Connection connection;
    };
    static base::Result<std::shared_ptr<Up>> bring(const Options& options, const QString& dataDirectory, const std::shared_ptr<recovery::Recovery>& xa);
    void stopThen(const std::function<void()>& then);
    feed::SerialQueue m_pool{"cluster host"};
    Up m_up;
    QString m_dataDirectory;
    std::optional<client::Connection> m_heldBy;
    rpcs::Findings m_findings;
    bool m_busy = false;
};

}  // namespace indoubt::console::shell
