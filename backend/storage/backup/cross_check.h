// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the logs of all nodes against each other: every participant of a committed payment must have it, and the money must add up. It
// reads all records in the global order and keeps only open payments in memory.
//
// Logs that end at one point in time, through a stop, a power failure or a backup, are consistent. Logs that were copied one by one may not
// be, and the other logs then show which one ends too early.
#pragma once
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/wide_sum.h"
#include "engine/runtime/expected.h"
#include "events/event.h"
#include "events/stake.h"

namespace indoubt::backup {

using base::NodeId;
using base::Xid;

class CrossCheck {
  public:
    void hear(const events::Event& record);
    // Marks the end of a node's log. `whole` means that it was read to its end, so an absent record is really missing.
    void ended(NodeId node, std::uint64_t last_lsn, bool whole);
    void finish();  // call after all logs have ended

    struct Money {
        base::WideSum opened = 0;      // opening balances
        base::WideSum on_its_way = 0;  // booked at one node and not yet at another
        base::WideSum forced = 0;      // the difference caused by heuristic damage
        base::WideSum unbooked = 0;    // of payments that a node has lost and not recovered
        base::WideSum external = 0;    // the net amount booked to external accounts, whose balances are unknown
    };
    const std::map<events::Currency, Money>& money() const { return m_money; }
    // Describes the records that a node's log lacks and another log proves. If the node has recorded a loss, the amounts are included.
    std::vector<std::string> lacks(NodeId node) const;
    // Inconsistencies that missing records do not explain.
    const std::vector<std::string>& contradictions() const { return m_contradictions; }

  private:
    enum class State : std::uint8_t { unknown, prepared, booked, released };
    struct Branch {
        NodeId node;
        State state = State::unknown;
        bool forced = false;
        events::Sums legs = {};
    };
    struct Open {
        std::vector<Branch> branches;  // those that move money
        bool committed = false;        // by a decision, not by a forced outcome
        bool forgotten = false;        // the coordinator has ended the commit and would now answer ABORT
    };
    struct Lack {
        std::uint64_t payments = 0;
        std::vector<std::string> examples;
    };
    struct Ended {
        std::uint64_t last_lsn = 0;
        bool whole = false;
    };
    Branch* branch(const Xid& xid, NodeId node);
    void enrol(Open& open, const events::Record& record) const;
    void count_external(NodeId node, const events::Record& record);
    void settle(const Xid& xid);
    bool judge(const Xid& xid, const Open& open);
    void miss(const Xid& xid, const Branch& branch, bool ended);
    void miss(NodeId node, std::string example);
    void contradict(std::string what);

    std::unordered_map<Xid, Open, base::IdHash> m_open;
    std::map<NodeId, Ended> m_ended;
    std::map<NodeId, Lack> m_lacks, m_unbooked;
    runtime::Expected m_expected;
    std::map<NodeId, base::Incarnation> m_incarnations;        // of the last record of each log
    std::set<NodeId> m_lossy;                                  // nodes with a LOST record
    std::map<NodeId, std::map<Xid, events::Sums>> m_external;  // the prepared branches of each node with external accounts
    std::map<events::Currency, Money> m_money;
    std::vector<std::string> m_contradictions;
    std::uint64_t m_omitted = 0;  // contradictions beyond the reported ones
};

}  // namespace indoubt::backup
