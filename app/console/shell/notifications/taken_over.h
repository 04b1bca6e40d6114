// SPDX-License-Identifier: GPL-3.0-or-later
// Tells whoever sits here that a colleague took over a payment which they had claimed, with the remark. What was theirs when they left is
// remembered for each cluster, so that the user is also notified after a restart. GUI thread.
#pragma once
#include <QObject>
#include <set>

#include "shell/notifications/notifications.h"

namespace indoubt::console::shell {

// Where it is remembered what is one person's on one cluster.
QString personKey(const QString& what, std::uint32_t cluster, const std::string& person);  // the cluster as its XIDs name it

class TakenOver : public QObject {
    Q_OBJECT
  public:
    TakenOver(const feed::Context& context, QObject* parent);

  signals:
    void notified(const indoubt::console::shell::Notifications::Line& line);

  private:
    void look(const std::vector<view::TransactionPtr>& claimed);  // of those that are open
    void remember(std::set<base::Xid> mine);
    void tell(const std::vector<view::TransactionPtr>& taken);

    feed::Context m_context;
    QString m_key;               // where it is remembered what is this person's on this cluster
    std::set<base::Xid> m_mine;  // as of the last look
    bool m_asking = false;
};

}  // namespace indoubt::console::shell
