// SPDX-License-Identifier: GPL-3.0-or-later
// Shows where the cluster is, how it is reached, and its payment types. Its owner can share it, and choose how it runs on this machine.
#pragma once
#include "shell/admin/admin_page.h"
#include "shell/startup/cluster_connection.h"

class QCheckBox;
class QFormLayout;

namespace indoubt::console::shell {

class SettingsPage : public AdminPage {
    Q_OBJECT
  public:
    SettingsPage(const feed::Context& context, ClusterConnection& cluster, QWidget* parent);

  private:
    void addCluster();
    void addSharing();
    void addTypes();
    void refresh() override;
    void showCluster();
    void showSharing();
    void readTypes();
    QString directory() const;

    ClusterConnection& m_cluster;
    widgets::PaneHead *m_clusterHead = nullptr, *m_typesHead = nullptr;
    QFormLayout* m_facts = nullptr;
    QLineEdit *m_directory = nullptr, *m_address = nullptr;
    QCheckBox* m_login = nullptr;
    QPushButton *m_background = nullptr, *m_stop = nullptr, *m_share = nullptr;
    widgets::TextLabel* m_sharing = nullptr;
    List m_types;
    feed::Poller m_poller{feed::Poller::pauseMostMs, [this] { readTypes(); }};
};

}  // namespace indoubt::console::shell
