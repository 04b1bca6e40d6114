// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that create, open, close, extend, back up and restore clusters.
#pragma once
#include "shell/startup/cluster_connection.h"

namespace indoubt::console::shell {

class ClusterSwitcher : public QObject {
    Q_OBJECT
  public:
    ClusterSwitcher(const feed::Context& context, ClusterConnection& cluster, QWidget* window);

    void connectTo(const QString& target);
    void restore(const QString& backup);
    void openDirectory(const QString& directory);
    void listRecent();  // registers a command for each known cluster

  signals:
    void chosen(const indoubt::console::shell::Options& options);
    void backgroundWanted();

  private:
    QString whyNot() const;
    void choose(const client::SavedContext& cluster);
    void chooseDirectory();
    base::NodeId nextBank() const;  // empty if there is no room for another
    QString whyNoBank() const;
    void addBank();
    bool isOpen(const client::SavedContext& cluster) const;

    feed::Context m_context;
    ClusterConnection& m_cluster;
    QWidget* m_window;
    QObject* m_recent = nullptr;  // owns those commands
};

}  // namespace indoubt::console::shell
