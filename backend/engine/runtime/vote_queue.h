// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps payments with external accounts at their coordinator while many others wait for the votes of the same nodes. A row lock serves one
// payment at a time, so a burst would otherwise run into the lock and prepare timeouts. A queued payment holds nothing, and its timeouts
// have not begun.
//
// A node is asked for a few votes more than it has cast within a fraction of the lock timeout. Payments that come to it from another node
// keep their locks there while they wait, so once one of them is late, only a few others may begin at this node. A node that stops voting
// holds nothing back, so its payments time out as they would without the queue. It has no I/O, and it is no part of the core's value.
#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "events/message.h"

namespace indoubt::runtime {

class VoteQueue {
  public:
    struct Time {
        std::int64_t now_ns = 0, lock_timeout_ms = 0;
    };

    // `nodes` are in lock order. True: the payment may ask at once.
    bool enter(const base::Xid& xid, std::vector<base::NodeId> nodes, Time time);
    void voted(const events::Message& vote, Time time);
    void leave(const base::Xid& xid);
    std::optional<base::Xid> admit_next(Time time);

    bool empty() const { return m_payments.empty(); }
    bool is_queued(const base::Xid& xid) const;

  private:
    using Route = std::vector<base::NodeId>;
    struct Entry {
        Route nodes;
        std::optional<std::size_t> asks = {};  // the position of the node whose vote it awaits; none while it is queued
        std::int64_t admitted_ns = 0;
    };
    struct Node {
        std::size_t asked_first = 0, asked_later = 0;
        std::multiset<std::int64_t> expected_ns;  // when the payments that need its vote after another node's were admitted
        std::deque<std::int64_t> recent_votes_ns;
        std::int64_t progress_ns = 0;
    };

    bool has_room(const Route& nodes, std::int64_t queued_ns, Time time);
    void admit(Entry& entry, Time time);
    void advance(Entry& entry);  // to its next node

    std::map<base::Xid, Entry> m_payments;
    std::map<Route, std::map<base::Xid, std::int64_t>> m_queued;  // since when; the order of XIDs is that of arrival
    std::map<base::NodeId, Node> m_nodes;
};

}  // namespace indoubt::runtime
