// SPDX-License-Identifier: GPL-3.0-or-later
// Notifies the channels that a forced outcome waits for four-eyes approval. One thread at a time.
#pragma once
#include <map>
#include <optional>

#include "base/clock.h"
#include "events/notes.h"
#include "view/fold/rows.h"

namespace indoubt::operators {

class ApprovalAlert {
  public:
    // An earlier process has sent that notification. update() returns the same alert once more, or resolves it.
    void resume(std::int64_t since_ns) {
        m_since_ns = since_ns;
        m_resumed = true;
    }
    // Fires again for each new request, and resolves when none is left. The requests of a bulk action share a few notifications.
    std::optional<events::Alert> update(const std::vector<view::TransactionPtr>& changed, base::Clock::Time now);

  private:
    std::map<base::Xid, view::TransactionPtr> m_waiting;
    std::int64_t m_since_ns = 0;  // the time of the newest request that was notified; 0: it is not firing
    bool m_resumed = false;
    base::Clock::Time m_not_before;
};

}  // namespace indoubt::operators
