// SPDX-License-Identifier: GPL-3.0-or-later
// The command and the dialog that restart the console's own sandbox with another protocol.
#pragma once
#include "shell/startup/cluster_connection.h"

namespace indoubt::console::shell {

class SandboxRestart : public QObject {
    Q_OBJECT
  public:
    SandboxRestart(Parts& parts, const ClusterConnection& cluster, QWidget* window);

  signals:
    void confirmed(const std::string& protocol);

  private:
    QString whyNot() const;
    QString consequences(const std::string& protocol) const;
    void ask();

    Parts& m_parts;
    const ClusterConnection& m_cluster;
    QWidget* m_window;
};

}  // namespace indoubt::console::shell
