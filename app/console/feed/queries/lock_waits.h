// SPDX-License-Identifier: GPL-3.0-or-later
// Who waits behind whose lock at the moment that is shown, for lists: worked out on a worker, and not more often than its size allows.
// GUI thread.
#pragma once
#include <QElapsedTimer>
#include <QObject>
#include <memory>
#include <stop_token>
#include <unordered_map>
#include <vector>

#include "feed/stream/place.h"
#include "view/queries/lock_waits.h"

namespace indoubt::console::feed {

class LockWaits : public QObject {
    Q_OBJECT
  public:
    struct Known {
        std::vector<view::LockQueue> queues;
        std::unordered_map<base::Xid, base::Xid, base::IdHash> heads;  // of each that waits: who has the lock
        std::size_t waiters = 0;                                       // in all of them
        std::int64_t atHlc = 0;
        qint64 tookMs = 0;
    };
    explicit LockWaits(const Context& context, QObject* parent = nullptr);
    ~LockWaits() override { m_scan.request_stop(); }

    void refresh();  // looks again, unless it did so just now
    const std::shared_ptr<const Known>& known() const { return m_known; }
    // No log tells of waits: of a moment that the cluster's logs were asked for nobody knows who waited.
    bool canBeKnown() const { return !m_context.feed->isFar(); }
    // For a cell: whom this payment waits behind. Empty: it does not wait. It looks again by itself.
    QString behind(const view::Transaction& payment);

  signals:
    void changed();

  private:
    Context m_context;
    std::shared_ptr<const Known> m_known = std::make_shared<const Known>();
    std::stop_source m_scan;
    QElapsedTimer m_since;
    qint64 m_pauseMs = 0;
    std::int64_t m_moment = 0;
    bool m_looking = false;
};

}  // namespace indoubt::console::feed
