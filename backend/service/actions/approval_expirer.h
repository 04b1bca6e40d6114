// SPDX-License-Identifier: GPL-3.0-or-later
// Logs which approval requests have expired, and why (events/note_facts.h). Internal to operator.
#pragma once
#include <map>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

// Not thread-safe.
class ApprovalExpirer {
  public:
    explicit ApprovalExpirer(Host& host) : m_host(host), m_since_ns(host.now_ns() - start_ns) {}
    // All events up to `watermark` are in the view. A request may seem to have expired until an earlier event is delivered.
    void look(const std::vector<view::TransactionPtr>& changed, std::int64_t watermark);

  private:
    // Whether the payment's request has expired and no log records that yet.
    bool is_news(const view::Transaction& payment) const;
    bool write(const view::Transaction& payment);

    Host& m_host;
    static constexpr std::int64_t start_ns = 60'000'000'000;  // the nodes may have started this much earlier
    const std::int64_t m_since_ns;                            // earlier changes are in the logs, and are replayed at each start
    std::map<Xid, base::Clock::Time> m_expired;               // when each expiry was sent to a node; 0: not yet
};

}  // namespace indoubt::operators
