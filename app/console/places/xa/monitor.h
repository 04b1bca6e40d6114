// SPDX-License-Identifier: GPL-3.0-or-later
// The window's access to recovery::Recovery. It refreshes the snapshot once a second, and runs every other call in the background.
// GUI thread.
#pragma once
#include <QObject>
#include <QPointer>
#include <QTimer>
#include <array>
#include <functional>
#include <memory>
#include <optional>

#include "feed/session/serial_queue.h"
#include "feed/session/session.h"
#include "xa/recovery/recovery.h"

namespace indoubt::console::xa {

// Identifies a transaction across snapshots.
using Key = std::pair<std::string, std::uint32_t>;
inline Key keyOf(const recovery::Transaction& transaction) { return {transaction.id, transaction.use}; }

class Monitor : public QObject {
    Q_OBJECT
  public:
    using Opener = std::function<base::Result<std::shared_ptr<recovery::Recovery>>()>;
    // `open` runs in the background, and is repeated until it succeeds.
    Monitor(feed::Session& session, Opener open);

    feed::Session& session() const { return m_session; }
    const std::shared_ptr<recovery::Recovery>& recovery() const { return m_recovery; }        // null until it is open
    const std::shared_ptr<const recovery::Snapshot>& snapshot() const { return m_snapshot; }  // null until the first refresh
    const std::optional<base::Error>& error() const { return m_error; }                       // of the last refresh
    bool outdated() const;  // the last refresh failed, or the current one is overdue
    bool complete() const;  // the snapshot is current and covers every server
    const recovery::Transaction* listed(const Key& key) const;
    QString whyReadOnly() const;      // empty: the user may resolve transactions
    QString whyNotConfigure() const;  // empty: the user may attach and detach servers and logs
    void refresh();

    // Each queue has its own thread, so that a slow server delays neither the lists nor an action.
    enum class Queue : std::uint8_t { Refresh, Lists, Record, Servers, Actions };
    // Calls `done` on the GUI thread with the result of `job(recovery)`, unless `receiver` is gone. Requires recovery().
    template <class Job, class Done>
    void run(Queue queue, QObject* receiver, Job job, Done done) {
        post(queue, receiver, [recovery = m_recovery, job = std::move(job), done = std::move(done)] {
            auto result = std::make_shared<decltype(job(*recovery))>(job(*recovery));
            return std::function<void()>([result, done] { done(*result); });
        });
    }

  signals:
    void opened();
    void changed();  // at least once a second

  private:
    void post(Queue queue, QObject* receiver, std::function<std::function<void()>()> job);
    void take(const base::Result<std::shared_ptr<const recovery::Snapshot>>& snapshot);

    feed::Session& m_session;
    Opener m_open;
    std::shared_ptr<recovery::Recovery> m_recovery;
    std::shared_ptr<const recovery::Snapshot> m_snapshot;
    std::optional<base::Error> m_error;
    bool m_refreshing = false, m_again = false;
    int m_secondsWaited = 0;
    QTimer m_timer;
    std::array<feed::SerialQueue, 5> m_queues{feed::SerialQueue("xa refresh"), feed::SerialQueue("xa lists"),
                                              feed::SerialQueue("xa record"), feed::SerialQueue("xa servers"),
                                              feed::SerialQueue("xa actions")};
};

}  // namespace indoubt::console::xa
