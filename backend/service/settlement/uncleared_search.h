// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the payments that were never cleared (payments/clearing/uncleared.h). This version clears every payment, so the history is searched
// only once, when it is first needed. Later calls read only the answers, and the payments whose result was open. Thread-safe; on a worker.
#pragma once
#include <map>
#include <mutex>
#include <optional>
#include <string_view>
#include <vector>

#include "base/periodic_task.h"
#include "payments/clearing/uncleared.h"
#include "rpcs/recovery.h"
#include "service/host/host.h"
#include "view/filter/payment_query.h"

namespace indoubt::operators {

class UnclearedSearch {
  public:
    explicit UnclearedSearch(Host& host);
    void stop() { m_task.stop(); }

    // UNAVAILABLE while the history is incomplete, and while the search of a long one continues in the background.
    Result<std::vector<clearing::Backlog>> backlogs();

  private:
    // These require m_mutex.
    Result<> search_next_page();
    Result<> reread_unresolved();
    void remember(const view::Transaction& tx);

    Host& m_host;
    std::mutex m_mutex;                       // guards the next four members
    std::optional<std::int64_t> m_since_hlc;  // when the agent was named
    std::optional<view::PaymentKey> m_after;  // the oldest payment that the search has read
    bool m_complete = false;
    std::map<Xid, std::vector<clearing::UnclearedPayment>> m_found;
    base::PeriodicTask m_task;
};

inline constexpr std::string_view uncleared_item_prefix = "uncleared:";
rpcs::RecoveryItem review_item(const clearing::Backlog& backlog, std::size_t payments_max);

}  // namespace indoubt::operators
