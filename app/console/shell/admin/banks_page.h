// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the banks with their stores and hosts.
#pragma once
#include "shell/admin/admin_page.h"
#include "shell/startup/cluster_connection.h"

namespace indoubt::console::shell {

class BanksPage : public AdminPage {
    Q_OBJECT
  public:
    BanksPage(const feed::Context& context, const ClusterConnection& cluster, QWidget* parent);

  private:
    static widgets::Cell storeCell(const std::string& accounts);
    static widgets::Cell stateCell(const view::NodeRow* node);
    void addStoreButton(const QString& command, const QString& text);
    void refresh() override;

    const ClusterConnection& m_cluster;
    List m_banks;
};

}  // namespace indoubt::console::shell
