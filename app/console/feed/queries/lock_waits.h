// SPDX-License-Identifier: GPL-3.0-or-later
// The lock waits at the point in time shown, for lists. A worker computes them, less often the longer that takes. GUI thread.
#pragma once
#include <QObject>
#include <memory>
#include <stop_token>
#include <unordered_map>
#include <vector>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "view/queries/lock_waits.h"

namespace indoubt::console::feed {

class LockWaits : public QObject {
    Q_OBJECT
  public:
    struct Known {
        std::vector<view::LockQueue> queues;
        std::unordered_map<base::Xid, base::Xid, base::IdHash> heads;  // the lock holder for each waiter
        std::size_t waiters = 0;                                       // in all queues
        std::int64_t atHlc = 0;
    };
    explicit LockWaits(const Context& context, QObject* parent = nullptr);
    ~LockWaits() override { m_scan.request_stop(); }

    void refresh();  // recomputes, unless it has just done so
    const std::shared_ptr<const Known>& known() const { return m_known; }
    // Lock waits are not logged, so they are unknown for a point in time that was rebuilt from the logs.
    bool canBeKnown() const { return !m_context.feed->isFar(); }
    // The cell text that names this payment's blocker; empty if it is not waiting. Calls refresh().
    QString behind(const view::Transaction& payment);

  signals:
    void changed();

  private:
    void compute();

    Context m_context;
    std::shared_ptr<const Known> m_known = std::make_shared<const Known>();
    std::stop_source m_scan;
    Poller m_poller{900, [this] { compute(); }};
    std::int64_t m_moment = 0;
};

}  // namespace indoubt::console::feed
