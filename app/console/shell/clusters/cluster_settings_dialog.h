// SPDX-License-Identifier: GPL-3.0-or-later
// Shows where the cluster is and how it is reached. Its owner can share it over TLS, and choose how it runs on this machine.
#pragma once
#include "feed/actions/job_dialog.h"
#include "shell/startup/cluster_connection.h"

namespace indoubt::console::shell {

class ClusterSettingsDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    ClusterSettingsDialog(const feed::Context& context, ClusterConnection& cluster, QWidget* parent);

  signals:
    void backgroundWanted();
    void daemonStopped();

  private:
    void addRunning(const QString& directory);
    void confirm(const QString& action, const QString& effect, const std::function<void()>& then);
    void confirmStop(const QString& directory);
    QString addressKey() const;  // in QSettings, for the address that colleagues have saved
    void showSharing();
    bool isShared() const;
    void toggleSharing();

    ClusterConnection& m_cluster;
    widgets::TextLabel* m_state = nullptr;
    QLineEdit* m_address = nullptr;
    QPushButton* m_invite = nullptr;
};

}  // namespace indoubt::console::shell
