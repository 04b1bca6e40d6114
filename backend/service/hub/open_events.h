// SPDX-License-Identifier: GPL-3.0-or-later
// The events that a view's tables cannot restate: those of nodes and of unfinished payments. It asks the view which payments those are,
// and folds nothing itself. Only a few retries of a payment are kept (view/fold/retries.h), so a stuck payment uses bounded memory.
// Copies share the events. Not thread-safe.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "events/event.h"
#include "view/fold/rows.h"

namespace indoubt::operators {

// Whether the event describes a node or a fault and cannot be read again from a log: crash, restart, suspend, resume, fault on and off, a
// change of leader, or a gap in which the state is unknown (view/fold/history_gaps.h).
bool only_delivered_once(const events::Event& event);
// Those events, and the records that describe a node and not a payment.
bool is_node_state(const events::Event& event);

using TakeEvent = std::function<void(events::Event&&)>;
using Xids = std::unordered_set<base::Xid, base::IdHash>;

class OpenEvents {
  public:
    void add(events::Event&& event);  // in the order of the stream
    // Drops the events of finished payments. The view must have folded exactly the events that were added.
    void prune(const view::View& view);
    bool prune_due() const;

    // These describe the state at the last prune().
    const std::vector<events::Event>& of_nodes() const { return m_node_events; }
    std::vector<events::Event> of(const base::Xid& xid) const;
    // Payment by payment, and then the other records that wait for a sync. With `wanted`, only those payments.
    void restate(const view::View& view, const TakeEvent& take, const Xids* wanted = nullptr) const;
    std::size_t count() const;                     // of the events of payments
    std::size_t bytes() const { return m_bytes; }  // that those take, roughly

  private:
    // Most payments finish quickly, so only those that stay open are packed.
    struct Payment {
        std::vector<events::Event> fresh;
        std::string packed;  // an EventBatch
        std::size_t packed_events = 0, thin_at = 0;
        std::uint64_t since = 0;  // At least this many events were added before its first.
        bool logged = false;      // it has a record
    };
    struct Restart {
        base::NodeId node;
        base::Incarnation incarnation = 0;
        std::uint64_t last_lsn = 0, since = 0;
    };
    std::vector<events::Event> events_of(const Payment& payment) const;
    void pack(Payment& payment) const;
    void keep(events::Event&& event);
    bool is_lost(const events::Event& event) const;
    void thin_node_events();  // a cluster that runs for months restarts often

    std::vector<events::Event> m_recent;    // of payments, since the last prune()
    std::vector<events::Event> m_unsynced;  // forced records of no payment, which the view has not applied yet
    std::unordered_map<base::Xid, std::shared_ptr<Payment>, base::IdHash> m_payments;
    std::vector<Restart> m_restarts;           // those that may have lost a kept record
    std::vector<events::Event> m_node_events;  // shape, incarnations, losses and faults of the nodes
    std::uint64_t m_added = 0, m_pruned = 0;   // the number of events in all, and at the last prune()
    std::size_t m_thin_at = 256, m_bytes = 0;
};

}  // namespace indoubt::operators
