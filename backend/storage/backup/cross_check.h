// SPDX-License-Identifier: GPL-3.0-or-later
// What the logs of all nodes say together: whether whoever took part in a committed payment has it, and where the money is. Fed with the
// records of all nodes in the one order, it keeps only payments that are under way.
//
// Logs that end at one moment, by a stop, a power cut or a backup, fit each other: what a record rests on was on disk before. Logs that
// were copied one after the other do not, and the one that ends too soon shows in what the others know of it.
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
    // Nothing more comes from this node. `whole`: its log could be read to its end, so what it does not say it does not know.
    void ended(NodeId node, std::uint64_t last_lsn, bool whole);
    void finish();  // once all have ended

    struct Money {
        base::WideSum opened = 0;      // with the accounts
        base::WideSum on_its_way = 0;  // debited at one node and not yet credited at another, or the other way round
        base::WideSum forced = 0;      // more (or less) than was opened, because an operator forced a branch against the decision
        base::WideSum unbooked = 0;    // by payments that a node has lost, and not booked again
    };
    const std::map<events::Currency, Money>& money() const { return m_money; }
    // What a node's log lacks and another proves, in words. Of one that says itself that records are gone: with the amounts.
    std::vector<std::string> lacks(NodeId node) const;
    // What nobody's lack explains.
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
        bool committed = false;        // somebody decided so, and nobody was forced to
        bool forgotten = false;        // the coordinator has ended the commit: whoever asks now is told ABORT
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
    void settle(const Xid& xid);
    bool judge(const Xid& xid, const Open& open);
    void miss(const Xid& xid, const Branch& branch, bool ended);
    void miss(NodeId node, std::string example);
    void contradict(std::string what);

    std::unordered_map<Xid, Open, base::IdHash> m_open;
    std::map<NodeId, Ended> m_ended;
    std::map<NodeId, Lack> m_lacks, m_unbooked;
    runtime::Expected m_expected;
    std::set<NodeId> m_lossy;  // say themselves that records of theirs are gone
    std::map<events::Currency, Money> m_money;
    std::vector<std::string> m_contradictions;
    std::uint64_t m_not_delivered = 0;  // contradictions beyond those
};

}  // namespace indoubt::backup
