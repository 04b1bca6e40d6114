// SPDX-License-Identifier: GPL-3.0-or-later
// What the log of one node proves of records that another has lost. Logs keep every record, so this holds for payments long ended too.
//
// For a branch: the coordinator's BEGIN names its legs, and a decision to commit rests on its vote. It books them again
// (Core::on_repair_records). While nothing is decided it is in doubt, for it may have said YES: else nobody would ask for the outcome where
// that needs no ACK. Where the coordinator cannot tell, because its log has lost records too, another branch does: its PREPARED names the
// legs of all, and it has learned the decision, or is in doubt itself; then so is the one that has lost it. For a coordinator: a branch
// that has committed knows the idempotency key, and that it was used. It is not paid with again.
#pragma once
#include <functional>
#include <set>
#include <unordered_map>
#include <vector>

#include "base/text.h"
#include "engine/ports/ports.h"

namespace indoubt::runtime {

// The last life of which this log has a record; 0: it is empty.
base::Incarnation last_life_in(const ports::Recovered& log);
// Up to when (hlc) this log is a whole account of what its node did: until its last record, or until a branch was ready that it shows
// undecided. From then on others may know more; 0: from the beginning on.
std::int64_t whole_until(const ports::Recovered& log);

// What is known of the records that a log has lost, and the LOST record by which its node remembers that (events/losses.h).
struct Loss {
    Text what;
    std::uint64_t durable_lsn = 0;        // the last that is known to have been on disk; 0: nobody knows
    base::Incarnation last_life = 0;      // of the node, that is known to have begun
    std::vector<base::Xid> newest;        // of each manager, that the node may have known
    std::vector<base::NodeId> witnesses;  // whose logs may prove what is lost
    bool others_decide = false;           // so a later life may have ended what an earlier one had begun
    std::uint64_t term = 0;               // the newest in which it may have voted, where a group replicates decisions
    std::shared_ptr<const events::OperatorNote> order;
};
events::RecordPtr record_of(const Loss& loss, const ports::Recovered& log);
// Its node remembers that it has read this log, whether that was whole, and whose logs it has to read besides.
std::vector<events::RecordPtr> was_read(base::NodeId witness, bool whole, const std::vector<base::NodeId>& ask_too);

// Older PREPARED records name only their own branch's legs. `records` are those of one payment in the logs of all others: what is left over
// is what the lost branch had to book, on the account of the payment's party, as nearly always. That is no proof, so this decision says why
// it is not booked unseen (`text`), and becomes damage that a person can put right. Null: the others do not tell even that.
events::RecordPtr supposed(base::NodeId lost, const std::vector<events::Event>& records, std::shared_ptr<const events::OperatorNote> note);

class Proofs {
  public:
    // `older`: the records of a payment that began before what is read here; may find nothing.
    using Older = std::function<std::vector<events::Event>(const base::Xid&)>;
    // `tells`: whether that node's log is read too and has lost nothing, so that not everybody has to say the same.
    using Tells = std::function<bool(base::NodeId)>;
    Proofs(base::NodeId lost, std::shared_ptr<const events::OperatorNote> note, Older older, Tells tells)
        : m_lost(lost), m_note(std::move(note)), m_older(std::move(older)), m_tells(std::move(tells)) {}

    // The records of one log, in their order. Adds what they prove to `found`.
    void read(const events::Event& event, std::vector<events::RecordPtr>& found);
    // Behind the last one: what is in doubt at its end, and what was waiting for company.
    void end(std::vector<events::RecordPtr>& found);
    // Committed on the lost node's vote, and nobody has its legs.
    const std::set<base::Xid>& unproved() const { return m_unproved; }

  private:
    void of_coordinator(const events::Event& event, std::vector<events::RecordPtr>& found);
    void of_branch(const events::Event& event, std::vector<events::RecordPtr>& found);
    void of_peer(const events::Event& event, std::vector<events::RecordPtr>& found);
    bool concerns(const events::Record& ready) const;
    events::RecordPtr first_of(const base::Xid& xid, events::RecordKind kind);
    void tell_keys(std::vector<events::RecordPtr>& found);
    events::PaymentPtr lost_part(const events::Payment& payment) const;
    events::RecordPtr decided(const events::Event& event, const events::Record& begun) const;

    const base::NodeId m_lost;
    const std::shared_ptr<const events::OperatorNote> m_note;
    const Older m_older;
    const Tells m_tells;
    std::unordered_map<base::Xid, events::RecordPtr, base::IdHash> m_open;  // BEGIN or PREPARED, until the decision
    // What another branch was ready for, until it knows the decision; null: that is no matter of the lost node.
    std::unordered_map<base::Xid, events::RecordPtr, base::IdHash> m_ready;
    std::vector<events::LogEntry> m_keys;
    std::set<base::Xid> m_unproved;
};

}  // namespace indoubt::runtime
