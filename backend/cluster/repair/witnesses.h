// SPDX-License-Identifier: GPL-3.0-or-later
// Collects what the nodes' logs prove about each other. A missing, replaced or outdated log cannot reveal that itself. The other logs,
// however, name its incarnations, the records that decisions depend on, and its votes for committed payments. All of these were on that
// node's disk before the others learned of them. Internal to cluster.
//
// A vote is dropped only if another one implies it. An outdated log is a prefix, so if it lacks a record, it also lacks its vote for every
// payment that began later. What remains are the votes that may have been a node's last, whatever the order in which the logs are heard.
#pragma once
#include <map>
#include <set>
#include <unordered_map>
#include <vector>

#include "base/text.h"
#include "engine/ports/ports.h"
#include "engine/runtime/expected.h"

namespace indoubt::cluster {

class Witnesses {
  public:
    // Reads the snapshot and the tail of a node's log.
    void hear(base::NodeId writer, const ports::Recovered& log);
    // The records of one log must arrive in their order. `hlc` is 0 for those of a snapshot.
    void hear(base::NodeId writer, const events::Record& record, std::int64_t hlc);

    base::Incarnation last_life(base::NodeId node) const { return m_expected.life(node); }  // named by another log, or 0
    base::Xid newest(base::NodeId manager) const;                                           // the last XID it issued, or empty
    std::uint64_t term() const { return m_term; }                                           // the highest Raft term in any log
    bool lived() const { return m_lived; }            // some log has accounts, payments or operator actions
    std::size_t votes_kept(base::NodeId node) const;  // It depends on how many payments ran at once, and not on their number.
    // Describes what the log of `node` lacks, or returns an empty text. `life` is the last incarnation known to have started.
    Text missed(base::NodeId node, const ports::Recovered& log, base::Incarnation life) const;

  private:
    struct Vote {
        std::int64_t before_hlc = 0;  // The node had logged it before this time.
        base::Xid xid;
        bool ended = false;  // By then, the node had also booked the payment.
        friend auto operator<=>(const Vote&, const Vote&) = default;
    };
    struct Votes {
        std::int64_t last_begun_hlc = 0;  // One of them was logged after this time.
        std::set<Vote> latest;            // those that may be later still
    };
    struct OpenPayment {
        std::int64_t begun_hlc = 0;  // No vote is earlier. 0: unknown.
        std::vector<events::Enrolled> voters;
    };
    using OpenPayments = std::unordered_map<base::Xid, OpenPayment, base::IdHash>;

    void hear_coordinator(base::NodeId writer, const events::Record& record, std::int64_t hlc);
    void hear_branch(base::NodeId writer, const events::Record& record, std::int64_t hlc);
    void add(base::NodeId voter, const Vote& vote, std::int64_t begun_hlc);

    runtime::Expected m_expected;
    std::map<base::NodeId, Votes> m_votes;
    std::map<base::NodeId, OpenPayments> m_coordinated, m_prepared;  // by writer
    std::map<base::NodeId, base::Xid> m_newest;
    bool m_lived = false;
    std::uint64_t m_term = 0;
};

}  // namespace indoubt::cluster
