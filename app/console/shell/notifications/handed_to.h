// SPDX-License-Identifier: GPL-3.0-or-later
// Notifies the current user when a colleague releases a payment and names them in the remark: "Ben takes these". It polls the cluster for
// releases every few seconds, so it also finds those of finished payments, and those from up to a week before this start. Each release is
// notified once. GUI thread.
#pragma once
#include <QObject>
#include <set>
#include <utility>

#include "feed/session/poller.h"
#include "shell/notifications/notifications.h"

namespace indoubt::console::shell {

// Whether a remark contains this user's full name or first name.
bool namesPerson(const QString& remark, const QString& person);

class HandedTo : public QObject {
    Q_OBJECT
  public:
    HandedTo(const feed::Context& context, QObject* parent);

  signals:
    void notified(const indoubt::console::shell::Notifications::Line& line);

  private:
    void ask();
    void take(const client::OrderList& answer);

    feed::Context m_context;
    QString m_key;                                            // the setting with this user's last notification time on this cluster
    std::int64_t m_notified = 0;                              // that time, as of the start
    std::int64_t m_from = 0;                                  // every log has answered for the time before this
    std::int64_t m_newFrom = 0;                               // the same, for the reachable logs only
    std::set<std::pair<base::NodeId, std::uint64_t>> m_seen;  // notified since then, by log and record
    int m_secondsToAll = 0;  // until everything since m_from is queried again, in case an unreachable log is back
    int m_secondsToNewest = 0;
    feed::Poller m_poller{0, [this] { ask(); }};
};

}  // namespace indoubt::console::shell
