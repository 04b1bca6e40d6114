// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the operator actions on one payment one at a time, and shows each what its predecessors wrote. The view learns of a write later,
// under load by seconds, but a claim or an approval request must count at once. Thread-safe.
#pragma once
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <unordered_map>
#include <unordered_set>

#include "service/actions/orders.h"
#include "service/host/host.h"

namespace indoubt::operators {

struct ExecutedAction {
    std::string by;
    Action action{};
    std::vector<OrderStep> steps;                // only those that succeeded
    std::int64_t received_ns = 0, ended_ns = 0;  // when the request arrived, and when the last node answered
};

class ActionSerializer {
  public:
    // Locks one payment. The wait is bounded because the holder may be waiting for a slow node.
    class Lock {
      public:
        Lock(ActionSerializer& serializer, const Xid& xid, std::chrono::milliseconds timeout);
        ~Lock();
        Lock(const Lock&) = delete;
        Lock& operator=(const Lock&) = delete;
        bool acquired() const { return m_acquired; }

      private:
        ActionSerializer& m_serializer;
        const Xid m_xid;
        bool m_acquired = false;
    };

    // The payment `seen` with the claim, approval request and last note that were recorded here.
    view::TransactionPtr with_recent_writes(Host& host, view::TransactionPtr seen) const;
    // Records a note that has reached a log. `seen` is the payment before it.
    void record_note(Host& host, const view::Transaction& seen, const events::OperatorNote& note);
    void record_action(const Xid& xid, ExecutedAction action);  // after record_note()
    std::optional<ExecutedAction> last_action(const Xid& xid) const;
    // The time of the last claim that was recorded here, or 0.
    std::int64_t claimed_ns(const Xid& xid) const;

  private:
    static constexpr std::size_t kept_max = 10'000;  // the view has long since caught up with older ones
    struct Last {
        std::optional<std::string> claimed_by;  // unset if no claim was recorded
        std::int64_t claimed_ns = 0;
        std::shared_ptr<const view::ForceRequest> request;
        std::int64_t asked_after_hlc = 0;  // the time of the previous request, or 0
        std::shared_ptr<const events::OperatorNote> order;
        std::optional<ExecutedAction> action;
    };
    mutable std::mutex m_mutex;  // guards everything below
    std::condition_variable m_unlocked;
    std::unordered_set<Xid, base::IdHash> m_locked;
    std::unordered_map<Xid, Last, base::IdHash> m_last;
    std::deque<Xid> m_order;  // the keys of m_last, oldest first
};

}  // namespace indoubt::operators
