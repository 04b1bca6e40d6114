// SPDX-License-Identifier: GPL-3.0-or-later
// Asks before the window closes or opens another cluster, while that would interrupt a payment file or a bulk action, or leave payments in
// doubt.
#pragma once
#include "shell/startup/cluster_connection.h"

namespace indoubt::console::widgets {
class DialogFrame;
}

namespace indoubt::console::shell {

class CloseGuard : public QObject {
    Q_OBJECT
  public:
    CloseGuard(Parts& parts, ClusterConnection& cluster, QWidget* window);
    bool mayClose();  // if not, a dialog is open that closes the window when the user confirms
    void closeWithoutAsking();
    void leave(std::function<void()> then);  // calls it at once, or when the user has confirmed

  private:
    bool ask(std::function<void()> then);  // returns whether a dialog is open
    void askNext();
    std::uint64_t leftInDoubt() const;
    bool stopsRealWork() const;
    widgets::DialogFrame* newDialog(const char* name, const QString& title, const QString& safe, const QString& act);
    void askAboutFile();
    void askAboutBulkAction();
    void askAboutCluster(std::uint64_t payments);

    Parts& m_parts;
    ClusterConnection& m_cluster;
    QWidget* m_window;
    std::function<void()> m_then;
    bool m_confirmed = false;
};

}  // namespace indoubt::console::shell
