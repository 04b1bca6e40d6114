// SPDX-License-Identifier: GPL-3.0-or-later
// What the nodes' logs tell of each other. A log that is missing, exchanged or older than it should be does not say so itself; but the
// others have written down in which life a node took part, on which record of it a decision rests, and who had voted for what was
// committed. What they name was on that node's disk before they heard of it. Internal to cluster.
#pragma once
#include <deque>
#include <map>
#include <string>
#include <unordered_set>

#include "engine/ports/ports.h"
#include "engine/runtime/expected.h"

namespace indoubt::cluster {

class Witnesses {
  public:
    // Everything that a node's log still says.
    void hear(base::NodeId writer, const ports::Recovered& log);

    base::Incarnation last_life(base::NodeId node) const { return m_expected.life(node); }  // that another's log names; 0: none
    base::Xid newest(base::NodeId manager) const;                                           // XID that it has given out; empty: none
    std::uint64_t term() const { return m_term; }  // the newest that a replica of decisions has heard of
    bool lived() const { return m_lived; }         // somebody has accounts, payments or orders
    // What the log of `node` should hold and does not, in words; empty: nobody misses anything. `life`: the last that is known to have
    // begun.
    std::string missed(base::NodeId node, const ports::Recovered& log, base::Incarnation life) const;

  private:
    static constexpr std::size_t votes_max = 256;  // the newest: where a log has lost its end, they are gone from it
    struct Vote {
        std::int64_t hlc;  // of the decision that rests on it
        base::Xid xid;
    };
    void hear(base::NodeId writer, const events::Record& record, std::int64_t hlc);
    runtime::Expected m_expected;
    std::map<base::NodeId, std::deque<Vote>> m_votes;
    std::unordered_set<base::Xid, base::IdHash> m_ended;  // and every branch had booked the commit
    std::map<base::NodeId, base::Xid> m_newest;
    bool m_lived = false;
    std::uint64_t m_term = 0;
};

}  // namespace indoubt::cluster
