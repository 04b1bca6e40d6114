// SPDX-License-Identifier: GPL-3.0-or-later
// The events that the hub no longer keeps individually, folded into a base from which the state is restated: node events, account lines,
// and the events of open payments. Only a few retries of a payment are kept (view/fold/retries.h), so a stuck payment uses bounded memory.
// Copies are cheap: a late subscriber gets the state from a copy while the hub continues. Not thread-safe.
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

// Whether the event describes a node or a fault and cannot be read again from a log: crash, restart, suspend, resume, fault on and off, a
// change of leader, or a gap in which the state is unknown (view/fold/history_gaps.h).
bool only_delivered_once(const events::Event& event);
// Those events, and the records that describe a node and not a payment.
bool is_node_state(const events::Event& event);

class Folded {
  public:
    Folded();
    // Call this in the order of the stream.
    void fold(events::Event&& event);
    // The events of a payment that is open here; otherwise empty.
    std::vector<events::Event> of(const base::Xid& xid) const;
    // Events that bring an empty view to this state. Not in the order of their positions.
    std::vector<events::Event> restate() const;
    using Take = std::function<void(events::Event&&)>;
    using Xids = std::unordered_set<base::Xid, base::IdHash>;
    void restate(const Take& take) const;                                     // streams the events, which saves memory with many accounts
    void restate_open(const Take& take, const Xids* wanted = nullptr) const;  // only the open payments
    void restate(const Xids& payments, const Take& take) const;               // only nodes, faults and these payments
    const view::View& over() const { return m_view; }                         // accounts and finished payments
    std::size_t open_events() const;                                          // the events that are kept for open payments
    std::size_t open_bytes() const;                                           // the size of the packed payments

  private:
    void restate_accounts(const Take& take) const;
    events::Event without_open(const events::Event& balance);
    void forget_lost(const events::Event& restart);
    // Most payments finish quickly, so only those that stay open are packed.
    struct Open {
        std::vector<events::Event> fresh;
        std::string packed;  // an EventBatch
        std::size_t packed_events = 0, thin_at = 0;
    };
    static std::vector<events::Event> events_of(const Open& open);
    static void pack(Open& open);
    void pack_old();
    // Moves the payment to the view if it is finished. `at_last`: no more votes will arrive.
    void settle(const base::Xid& xid, bool at_last);
    void thin_node_events();  // a cluster that runs for months restarts often

    // A payment enters the view only when it is finished, so that the balances never include part of a payment.
    view::View m_view;
    std::optional<view::View> m_with_open;  // also has the open payments; cached for consecutive balances
    std::unordered_map<base::Xid, std::shared_ptr<Open>, base::IdHash> m_open;
    std::deque<std::pair<base::Xid, std::uint64_t>> m_fresh;  // payments that may not be packed yet, and when they arrived
    std::uint64_t m_folded = 0;
    std::vector<events::Event> m_node_events;  // shape, incarnations, losses and faults of the nodes
    std::size_t m_thin_at = 256;
};

}  // namespace indoubt::operators
