// SPDX-License-Identifier: GPL-3.0-or-later
// The commands and notices for attaching and detaching the user's database servers and for their passwords.
#pragma once
#include "shell/startup/cluster_connection.h"

namespace indoubt::console::shell {

class ActionNotice;
class DatabasesWindow;

class DatabaseCommands : public QObject {
    Q_OBJECT
  public:
    DatabaseCommands(const feed::Context& context, const ClusterConnection& cluster, DatabasesWindow& databases, ActionNotice* notice,
                     QObject* parent);
    void addCommands();

  signals:
    void restartRequested();  // a running cluster keeps its nodes, so other servers are shown only after a restart

  private:
    void showAttachedServers();

    feed::Context m_context;
    const ClusterConnection& m_cluster;
    DatabasesWindow& m_databases;
    ActionNotice* m_notice;
};

}  // namespace indoubt::console::shell
