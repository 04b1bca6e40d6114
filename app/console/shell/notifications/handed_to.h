// SPDX-License-Identifier: GPL-3.0-or-later
// Tells whoever sits here that a colleague released a payment and named them in the remark: "Ben takes these". It asks the cluster for
// releases every few seconds. So it also finds those of payments that are over, and those from before this start, at most a week old.
// Each is notified once. GUI thread.
#pragma once
#include <QObject>
#include <set>
#include <utility>

#include "shell/notifications/notifications.h"

namespace indoubt::console::shell {

// Whether a remark names this person, whole or by the first name.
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
    std::int64_t m_notified = 0;                              // that moment, as of the start
    std::int64_t m_from = 0;                                  // every log has answered for the time before this
    std::int64_t m_newFrom = 0;                               // the same of the logs that can be asked
    std::set<std::pair<base::NodeId, std::uint64_t>> m_seen;  // notified since then, by log and record
    int m_secondsSince = 0;
    int m_secondsToAll = 0;  // until all since m_from is asked for again: a log that could not be asked may be back
    bool m_underWay = false;
};

}  // namespace indoubt::console::shell
