// SPDX-License-Identifier: GPL-3.0-or-later
// For what a payment waited, as far as it tells itself: a log keeps no message, lock or slow disk, but records have their times, and an
// abort has its reason. What payments tell of one node, one after the other, is one cause.
#pragma once
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "base/text.h"
#include "client/report/past_cause.h"

namespace indoubt::report {

struct Kept {
    view::Cause::Kind kind = view::Cause::Kind::not_known;
    base::NodeId node;                          // empty: nobody knows who
    Text reason;                                // of an abort, in its own words
    std::int64_t since_hlc = 0, until_hlc = 0;  // until 0: it waits still
    bool votes_on_disk = false;                 // all of them, and no record tells why the decision did not come
};
Kept kept_waiting(const view::Transaction& payment, std::int64_t now_hlc);
// When a live view called it stuck for that. What broke later was not the first to hold it up.
std::int64_t late_since(const view::Transaction& payment, std::int64_t now_hlc);

class KeptWaiting {
  public:
    // Each payment once, whoever hands it in again.
    void add(const view::TransactionPtr& payment, std::int64_t now_hlc);
    // Where records do not tell who was slow, the events of a few payments may, for all that were alike.
    using EventsOf = std::function<std::vector<events::Event>(const base::Xid& xid)>;
    void ask_who_was_slow(const EventsOf& events_of);
    // As they began. `nodes`: what they are called.
    std::vector<PastCause> causes(const view::View& nodes) const;

  private:
    struct One {
        Kept kept;
        view::TransactionPtr payment;
    };
    void put(One one);
    std::map<std::pair<std::string, Text>, std::vector<One>> m_all;  // by who, and by what an abort says
    std::set<base::Xid> m_known;
};

}  // namespace indoubt::report
