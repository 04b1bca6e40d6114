// SPDX-License-Identifier: GPL-3.0-or-later
// Remembers what went wrong, so that a cause keeps its identity while the payments that reveal it come and go.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "view/fold/tables/payment_table.h"

namespace indoubt::view {

class Diagnosis;

// A node that is away, a cut link, or unavailable etcd or external accounts. It is kept until the payments of that time have been retried.
struct Outage {
    Cause::Kind kind;
    NodeId node, peer;  // As in Cause.
    bool bidirectional = false;
    std::uint64_t fault = 0;  // The fault that cuts the link.
    std::string xid = {};     // The payment whose messages are lost; empty for all payments.
    std::int64_t since_hlc = 0, repaired_hlc = 0;
    bool hurts = false;                    // A payment has been stuck because of it.
    CauseBegin begin = CauseBegin::known;  // How reliable since_hlc is.
    bool lasts() const { return repaired_hlc == 0; }
    bool of_node(NodeId id) const { return node == id && kind != Cause::Kind::cut_link && kind != Cause::Kind::external_accounts; }
};

// A cause that only shows in payments, such as a slow node or a lock. It lasts while affected payments follow each other closely.
struct Episode {
    Cause::Kind kind;
    NodeId node;
    std::int64_t since_hlc, until_hlc;  // `until_hlc` is the last time at which a payment was seen stuck.
    bool again = false;                 // It has recurred after a pause.
    bool gets_on = false;               // A stuck payment made progress, so the node is late rather than silent.
    bool in_time = false;               // A payment that began after `until_hlc` has passed the node in time.
    std::int64_t asked_hlc = 0;         // The end of a coordinator outage during which the node received no requests; 0 if there was none.
    std::int64_t took_ns = 0;           // The duration of slow payments (pace.h); 0 if the episode comes from stuck payments.
    std::int64_t usual_ns = 0;          // Their duration before the episode; 0 if unknown.
    std::int64_t fresh_hlc() const { return until_hlc > asked_hlc ? until_hlc : asked_hlc; }
    bool nameless() const { return kind == Cause::Kind::not_known && took_ns != 0; }  // Payments are slow, but no node stands out.
};

// Where a cause has occurred at any time.
struct CausePlace {
    Cause::Kind kind;
    NodeId node, peer;
    bool operator==(const CausePlace&) const = default;
};

// Why one payment makes no progress.
struct Reason {
    static constexpr std::size_t none = static_cast<std::size_t>(-1);
    Cause::Kind kind;
    NodeId node;
    std::int64_t since_hlc;     // For an episode, since when this payment has been affected.
    std::size_t broken = none;  // The index in CauseHistory::outages().
    bool of_vote = false;       // With not_delivered: the missing message is a vote, not a decision.
};

class CauseHistory {
  public:
    const std::vector<Outage>& outages() const { return m_outages; }  // In the order in which they began.
    const std::vector<Episode>& episodes() const { return m_episodes; }
    const std::vector<CausePlace>& places() const { return m_places; }
    // The episode that a wait from `since_hlc` on would continue; null if there is none.
    const Episode* episode(Cause::Kind kind, NodeId id, std::int64_t since_hlc) const;
    std::int64_t late_vote_hlc(Slot slot) const;  // When the last vote arrived for a payment that had long been in doubt; 0 if none did.

    // Changes of nodes and links. Each first records the causes that `diagnosis` finds before the change.
    void node_up(const Diagnosis& diagnosis, NodeId id, bool only_coordinator, std::int64_t hlc);
    void node_away(const Diagnosis& diagnosis, NodeId id, NodeState state, CauseBegin known, std::int64_t hlc);
    void begin(const Diagnosis& diagnosis, Outage broken);
    void accounts_changed(const Diagnosis& diagnosis, NodeId id, bool available, std::int64_t hlc);
    void etcd_changed(const Diagnosis& diagnosis, const NodeRow* reporter, std::int64_t hlc);  // Null: no coordinator lacks etcd.
    void end_cut(const Diagnosis& diagnosis, std::uint64_t fault, std::int64_t hlc);
    void fault_removed(const Diagnosis& diagnosis, std::uint64_t fault, std::int64_t hlc);
    void process_ended(const Diagnosis& diagnosis, std::int64_t hlc);  // Earlier faults, slowness and lock waits have ended with it.

    // Call the first before an event changes a payment, and the second afterwards if the first returned a reason.
    std::optional<Reason> remember_why(const Diagnosis& diagnosis, Slot slot, const Transaction& tx, std::int64_t hlc);
    void remember_progress(const Diagnosis& diagnosis, Slot slot, const Transaction& tx, const Reason& before, std::int64_t hlc);
    void add_late_vote(Slot slot, std::int64_t hlc) { m_late_votes[slot] = hlc; }
    void drop_late_vote(Slot slot) { m_late_votes.erase(slot); }
    void answered(const Transaction& tx);  // The payment has committed everywhere.
    // The payment is one of a run of slow ones that began at `since_hlc`. Only a run that `lasts` starts a new episode.
    void slowed(Cause::Kind kind, NodeId id, const Transaction& tx, std::int64_t since_hlc, bool lasts, std::int64_t usual_ns);

  private:
    void know(Cause::Kind kind, NodeId id, NodeId peer);
    void know_all(const Diagnosis& diagnosis, std::int64_t hlc);
    void end_outages(const Diagnosis& diagnosis, const std::function<bool(const Outage&)>& which, std::int64_t hlc);

    std::vector<Outage> m_outages;
    std::vector<Episode> m_episodes;
    std::vector<CausePlace> m_places;
    std::map<Slot, std::int64_t> m_late_votes;
    std::int64_t m_healed_hlc = 0;  // When the last fault was removed. Progress after that is no evidence of a slow node.
};

}  // namespace indoubt::view
