// SPDX-License-Identifier: GPL-3.0-or-later
// Where orders for one payment meet: one after the other, and each knows what the one before has written. The view hears of it later, and
// on a busy machine seconds later; a claim or a request that it does not show yet counts all the same. Any thread. Internal to operator.
#pragma once
#include <deque>
#include <mutex>
#include <unordered_map>

#include "service/actions/orders.h"
#include "service/actions/turns.h"
#include "service/host/host.h"

namespace indoubt::operators {

class ActionSerializer {
  public:
    Turns turns;

    // The payment with what was written since; null stays null. In the turn of whoever asks.
    view::TransactionPtr as_written(Host& host, view::TransactionPtr seen) const;
    // An order that was carried out, or is written down. `seen`: the payment as it was before.
    void wrote(Host& host, const view::Transaction& seen, const events::OperatorNote& note);
    // When somebody claimed it here; 0: not of late.
    std::int64_t claimed_ns(const Xid& xid) const;

    // What nodes carried out last, for whoever orders a moment later.
    struct Act {
        std::string by;
        Action action{};
        std::vector<OrderStep> steps;
        std::int64_t came_ns = 0, ended_ns = 0;  // when somebody had asked for it, and when the last node had answered
    };
    void acted(const Xid& xid, Act act);  // of a payment that wrote() has told of
    std::optional<Act> last_act(const Xid& xid) const;

  private:
    static constexpr std::size_t kept_max = 10'000;  // the view has heard of older ones long since
    struct Last {
        std::optional<std::string> claimed_by;  // nothing: no claim was written here
        std::int64_t claimed_ns = 0;
        std::shared_ptr<const view::ForceRequest> request;
        std::int64_t asked_after_hlc = 0;  // the request before it; 0: it was the first
        std::shared_ptr<const events::OperatorNote> order;
        std::optional<Act> act;
    };
    mutable std::mutex m_mutex;
    std::unordered_map<Xid, Last, base::IdHash> m_last;  // m_mutex
    std::deque<Xid> m_order;                             // m_mutex; in which they came
};

}  // namespace indoubt::operators
