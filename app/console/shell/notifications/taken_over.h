// SPDX-License-Identifier: GPL-3.0-or-later
// Notifies the current user, with the remark, when a colleague takes over a payment that the user had claimed. The user's claims are saved
// for each cluster, so that the notification also appears after a restart. GUI thread.
#pragma once
#include <QObject>
#include <set>

#include "feed/session/poller.h"
#include "shell/notifications/notifications.h"

namespace indoubt::console::shell {

// The settings key for one user on one cluster.
QString personKey(const QString& what, std::uint32_t cluster, const std::string& person);  // the cluster as its XIDs name it

class TakenOver : public QObject {
    Q_OBJECT
  public:
    TakenOver(const feed::Context& context, QObject* parent);

  signals:
    void notified(const indoubt::console::shell::Notifications::Line& line);

  private:
    void look(const std::vector<view::TransactionPtr>& claimed);  // the claimed payments that are open
    void ask();
    void remember(std::set<base::Xid> mine);
    void tell(const std::vector<view::TransactionPtr>& taken);

    feed::Context m_context;
    QString m_key;                 // the settings key for this user's claims on this cluster
    std::set<base::Xid> m_mine;    // as of the last check
    std::set<base::Xid> m_inView;  // those of them that the view has now
    feed::Poller m_poller{100, [this] { ask(); }};
};

}  // namespace indoubt::console::shell
