// SPDX-License-Identifier: GPL-3.0-or-later
// Infers why a payment was delayed from the times of its records and its abort reason, because logs do not record messages, locks or slow
// disks. Consecutive delays that are attributed to the same node are one cause.
#pragma once
#include <functional>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "base/text.h"
#include "view/summary/past_cause.h"
#include "view/summary/runs.h"

namespace indoubt::summary {

struct Kept {
    view::Cause::Kind kind = view::Cause::Kind::not_known;
    base::NodeId node;                          // empty: unknown
    Text reason;                                // the reason of an abort
    std::int64_t since_hlc = 0, until_hlc = 0;  // until 0: it is still waiting
    bool votes_on_disk = false;                 // all votes are logged, and no record explains the missing decision
};
Kept kept_waiting(const view::Transaction& payment, std::int64_t now_hlc);
// When the live view would have reported the payment as stuck. An outage that began later is not the original cause.
std::int64_t late_since(const view::Transaction& payment, std::int64_t now_hlc);

class KeptWaiting {
  public:
    // Each payment once, in any order. `counted`: it had to wait in the range of the report; the others only show how long a cause lasted.
    // `one_outage`: it is also counted for exactly one outage.
    void add(const view::TransactionPtr& payment, std::int64_t now_hlc, bool counted, bool one_outage);
    // If the records do not identify the slow node, the traces of a few sample payments decide for all similar ones.
    using EventsOf = std::function<std::vector<events::Event>(const base::Xid& xid)>;
    void ask_who_was_slow(const EventsOf& events_of);

    struct Found {
        CauseTotal cause;
        std::uint64_t with_one_outage = 0;
    };
    // `nodes` provides the names of the nodes.
    std::vector<Found> causes(const view::View& nodes) const;

  private:
    struct Waits {
        Kept kept;  // the start, kind and node of the first payment, and the end of the last
        std::int64_t last_since_hlc = 0, last_over_hlc = 0;
        bool lost = false;  // a decision took too long to be only slow
        Figure counted = {};
        std::uint64_t with_one_outage = 0;
        std::vector<view::TransactionPtr> samples = {};  // at most three
        void merge(const Waits& later);
    };
    void put(Waits waits);

    std::map<std::tuple<view::Cause::Kind, base::NodeId, Text>, Runs<Waits>> m_all;  // by kind, node and abort reason
    std::map<std::vector<base::NodeId>, Runs<Waits>> m_unsure;                       // with all votes on disk, by the routes of the votes
};

}  // namespace indoubt::summary
