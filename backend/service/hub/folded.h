// SPDX-License-Identifier: GPL-3.0-or-later
// What the hub no longer keeps event by event, folded into a base from which the state is re-stated: node events, account lines, and the
// events of payments that are still open. Of what those try again and again a few times are kept (view/fold/retries.h), so a payment that
// is stuck for days takes no more memory than one that is stuck for a minute. A value that is cheap to copy: a late subscriber gets the
// state from a copy, while the hub goes on. Not thread-safe.
#pragma once
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "events/event.h"
#include "view/fold/view.h"

namespace indoubt::operators {

// It says how a node or a fault stands and no log tells it again: crash, restart, suspend, resume, fault on and off, who leads; or that
// nobody knows how it stands (view/fold/history_gaps.h).
bool only_delivered_once(const events::Event& event);
// Those events, and the records that describe a node and not a payment.
bool is_node_state(const events::Event& event);

class Folded {
  public:
    Folded();
    // In the order of the stream.
    void fold(events::Event&& event);
    // Of a payment that is open here; else none.
    std::vector<events::Event> of(const base::Xid& xid) const;
    // Events that bring an empty view to this state. Not in the order of their positions.
    std::vector<events::Event> restate() const;
    using Take = std::function<void(events::Event&&)>;
    using Xids = std::unordered_set<base::Xid, base::IdHash>;
    void restate(const Take& take) const;                                     // one after another: with many accounts, all at once are much
    void restate_open(const Take& take, const Xids* wanted = nullptr) const;  // of that, the payments that are open
    void restate(const Xids& payments, const Take& take) const;               // of that, the nodes and faults, and these payments
    const view::View& over() const { return m_view; }                         // accounts, and payments of which nothing is left to do
    std::size_t open_events() const;                                          // kept of payments that are open
    std::size_t open_bytes() const;                                           // of those that have been open for a while

  private:
    void restate_accounts(const Take& take) const;
    events::Event without_open(const events::Event& balance);
    void forget_lost(const events::Event& restart);
    // Most payments end soon: only what stays longer is worth packing.
    struct Open {
        std::vector<events::Event> fresh;
        std::string packed;  // an EventBatch
        std::size_t packed_events = 0, thin_at = 0;
    };
    static std::vector<events::Event> events_of(const Open& open);
    static void pack(Open& open);
    void pack_old();
    // If nothing of it is left to do. `at_last`: nobody will vote any more.
    void settle(const base::Xid& xid, bool at_last);
    void thin_node_events();  // a cluster that runs for months restarts often

    // A payment enters the view only once nothing of it is open, so that its account lines hold no half payment.
    view::View m_view;
    std::optional<view::View> m_with_open;  // and the open ones too: for balances that come one after another
    std::unordered_map<base::Xid, std::shared_ptr<Open>, base::IdHash> m_open;
    std::deque<std::pair<base::Xid, std::uint64_t>> m_fresh;  // payments that may not be packed yet, and when they came
    std::uint64_t m_folded = 0;
    std::vector<events::Event> m_node_events;  // shape, lives, losses and faults of the nodes
    std::size_t m_thin_at = 256;
};

}  // namespace indoubt::operators
