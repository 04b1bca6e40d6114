// SPDX-License-Identifier: GPL-3.0-or-later
// What the nodes' logs tell of their earlier lives. The view is a fold over events, and those of former runs of this program are only in
// the logs: they are replayed before the nodes' first events of today.
#pragma once
#include <chrono>
#include <set>
#include <string>

#include "cluster/history/awaited_past.h"
#include "cluster/node/members.h"
#include "storage/history/order_index.h"

namespace indoubt::cluster {

// Their branches, and the rest once the hub has folded those: together they would be folded by their time, and book again what the accounts
// hold. False: the hub is late. What is left in `late` is due again.
bool tell_in_turn(LateClaims& late, operators::Hub& hub, operators::HubSource& past);

class HistoryReplay {
  public:
    // `events_max`: of logs that hold more together, only the last part is replayed, and what is still open or waits for a person.
    // `orders_file`: the index of people's orders, for which a start waits `index_wait_ms` where it is behind.
    HistoryReplay(const Members& members, operators::Hub& hub, const HostClock& clock, std::size_t events_max, std::string orders_file,
                  std::int64_t index_wait_ms)
        : m_members(members),
          m_hub(hub),
          m_clock(clock),
          m_events_max(events_max),
          m_orders_file(std::move(orders_file)),
          m_index_wait(index_wait_ms) {}

    void tell_history();                  // of all that have begun; before the hub starts
    void tell_refused(const Node& node);  // it did not start, and why
    void tell_books(const Node& late);    // and what people said; it has begun now, and did not with the others; before it runs
    // A node was down, or the index did not have all orders in time: tell_late_claims() is due once it has. False: some cannot be replayed
    // yet. Any thread.
    bool lacks_claims() const { return m_lacks_claims; }
    bool tell_late_claims(const SaidPlaces& said);

  private:
    const Members& m_members;
    operators::Hub& m_hub;
    const HostClock& m_clock;
    const std::size_t m_events_max;
    const std::string m_orders_file;
    const std::chrono::milliseconds m_index_wait;
    bool m_lacks_claims = false;
    operators::HubSource* m_past = nullptr;
    LateClaims m_late;                       // what the hub was too late for
    std::uint64_t m_refusals = 0;            // nodes that did not start, each time
    std::set<base::NodeId> m_not_delivered;  // did not start with the others: nobody has heard of their accounts
};

}  // namespace indoubt::cluster
