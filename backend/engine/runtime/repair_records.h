// SPDX-License-Identifier: GPL-3.0-or-later
// Reconstructs the records that one node has lost from the log of another. Logs keep every record, so this also works for payments that
// finished long ago.
//
// For a lost branch, the coordinator's BEGIN has the legs, and a commit decision implies the branch's YES vote. The branch books the legs
// again (Core::on_repair_records). An undecided branch is restored as in doubt, because it may have voted YES and would otherwise never ask
// for an outcome that needs no ACK. If the coordinator has also lost records, another branch's log is used: its PREPARED has the legs of
// all branches, and it has either learned the decision or is in doubt. In the latter case the lost branch is in doubt too.
//
// For a lost coordinator, a committed branch proves that the idempotency key was used, so the key is not paid again.
#pragma once
#include <functional>
#include <set>
#include <unordered_map>
#include <vector>

#include "base/text.h"
#include "engine/ports/ports.h"

namespace indoubt::runtime {

// The latest incarnation that has a record in this log, or 0 if the log is empty.
base::Incarnation last_life_in(const ports::Recovered& log);
// The time (hlc) up to which this log is complete: that of its last record or, if earlier, of its first undecided PREPARED. A copy of the
// cluster saw nothing of the original, so its first incarnation ends that time too. Other nodes may know more about later events. 0 means
// that they may know more from the start.
std::int64_t whole_until(const ports::Recovered& log);

// What is known about the records that a log has lost. record_of() makes the LOST record that stores it (events/losses.h).
struct Loss {
    Text what;
    std::uint64_t durable_lsn = 0;        // the last LSN known to have been durable; 0: unknown
    base::Incarnation last_life = 0;      // the latest incarnation known to have started
    std::vector<base::Xid> newest;        // for each manager, the newest XID that the node may have known
    std::vector<base::NodeId> witnesses;  // nodes whose logs may prove the lost records
    bool others_decide = false;           // other nodes decide, so a later incarnation may have finished an earlier one's payments
    std::uint64_t term = 0;               // with replicated decisions, the latest term in which the node may have voted
    std::shared_ptr<const events::OperatorNote> order;
    std::int64_t found_ns = 0;  // 0: the LOST record has no safeguard, as in released versions
    bool accepted = false;      // by an operator
    bool unattended = false;    // by the daemon's option
    events::Safeguard::State review = events::Safeguard::State::settled;
};
events::RecordPtr record_of(const Loss& loss, const ports::Recovered& log);
// The records which state that the witness's log has been read, whether it was complete, and which further logs must be read.
std::vector<events::RecordPtr> was_read(base::NodeId witness, bool whole, const std::vector<base::NodeId>& ask_too);

// Infers a lost branch's decision from older PREPARED records, which contain only their own branch's legs. `records` are those of one
// payment in all other logs. The remaining amount is assigned to the lost branch, on the account of the payment's party, which is nearly
// always right. Because that is not a proof, the decision is not booked automatically: `text` gives the reason, and it becomes damage for
// an operator to repair. Null if the other logs do not allow the inference.
events::RecordPtr supposed(base::NodeId lost, const std::vector<events::Event>& records, std::shared_ptr<const events::OperatorNote> note);

// The FORGET record from which a lost branch restores a forced outcome that an operator has kept, as `note` says. `records` are as
// above. Null if the branch moved no money. It must be restored before any proof is read, because the decision says the opposite.
events::RecordPtr kept_branch(base::NodeId lost, const std::vector<events::Event>& records, events::OperatorNote note);

class Proofs {
  public:
    // Looks up the records of a payment that began before the part of the log that is being read. It may find nothing.
    using Older = std::function<std::vector<events::Event>(const base::Xid&)>;
    // Whether that node's log is also being read and is complete. This avoids deriving the same record from several logs.
    using Tells = std::function<bool(base::NodeId)>;
    Proofs(base::NodeId lost, std::shared_ptr<const events::OperatorNote> note, Older older, Tells tells)
        : m_lost(lost), m_note(std::move(note)), m_older(std::move(older)), m_tells(std::move(tells)) {}

    // Call this for each record of one log, in order. It adds the records that they prove to `found`.
    void read(const events::Event& event, std::vector<events::RecordPtr>& found);
    // Call this after the last record. It adds the branches that are still in doubt, and the last batch of keys.
    void end(std::vector<events::RecordPtr>& found);
    // Payments that were committed with the lost node's vote, but whose legs could not be found.
    const std::set<base::Xid>& unproved() const { return m_unproved; }

  private:
    void of_coordinator(const events::Event& event, std::vector<events::RecordPtr>& found);
    void of_branch(const events::Event& event, std::vector<events::RecordPtr>& found);
    void of_peer(const events::Event& event, std::vector<events::RecordPtr>& found);
    bool concerns(const events::Record& ready) const;
    events::RecordPtr first_of(const base::Xid& xid, events::RecordKind kind);
    void tell_keys(std::vector<events::RecordPtr>& found);
    events::RecordPtr decided(const events::Event& event, const events::Record& begun) const;

    const base::NodeId m_lost;
    const std::shared_ptr<const events::OperatorNote> m_note;
    const Older m_older;
    const Tells m_tells;
    std::unordered_map<base::Xid, events::RecordPtr, base::IdHash> m_open;  // BEGIN or PREPARED, until the decision
    // The PREPARED of another branch, until that branch learns the decision. Null if it does not concern the lost node.
    std::unordered_map<base::Xid, events::RecordPtr, base::IdHash> m_ready;
    std::vector<events::LogEntry> m_keys;
    std::set<base::Xid> m_unproved;
};

}  // namespace indoubt::runtime
