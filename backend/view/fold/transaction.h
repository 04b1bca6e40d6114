// SPDX-License-Identifier: GPL-3.0-or-later
// What the fold knows of one payment and its branches at a cut. Plain values; text is made at display time.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/limits.h"
#include "base/text.h"
#include "events/event.h"
#include "events/lock_blockers.h"
#include "events/stake.h"
#include "view/fold/outcomes/force_request.h"
#include "view/fold/payment_facts.h"

namespace indoubt::view {

using base::Currency;
using base::Incarnation;
using base::NodeId;
using base::Xid;
using events::Heuristic;
using events::Outcome;
using events::PaymentPtr;
using events::Refusal;
using events::Vote;

// As `tx list` says it.
enum class PaymentState : std::uint8_t { active, preparing, in_doubt, blocked, committing, committed, aborting, aborted };
std::string_view word(PaymentState state);  // "active", "in-doubt", ...

enum class BranchPhase : std::uint8_t { none, active, prepared, committed, aborted, read_only, forgotten };
std::string_view word(BranchPhase phase);

struct Branch {
    NodeId node;
    bool enrolled = false;             // named by BEGIN or PREPARE; an operator may order a node that is not
    bool updater = true;
    Vote vote = Vote::none;            // as the branch cast it, a YES once it is on disk; else as the coordinator received it
    bool vote_received = false;        // the coordinator has it
    Refusal refusal = Refusal::none;
    Text reason;
    BranchPhase phase = BranchPhase::none;
    enum class Stand : std::uint8_t { none, pre_committed, pre_aborted } stand = Stand::none;  // three-phase commit, while prepared
    Heuristic heuristic = Heuristic::none;   // what an operator forced here
    bool damage = false;                     // and it contradicts the decision
    bool heard = false;                      // forced, and the real decision has since reached its disk: it may be forgotten
    bool acked = false;
    bool waiting = false;                    // queued behind a lock
    events::LockBlockers waits_for;
    std::string waits_at;                    // account
    std::uint64_t prepared_lsn = 0, decided_lsn = 0;
    std::uint64_t stand_lsn = 0;             // of the record that says `stand`
    bool decided_on_disk = false;            // a lazy refusal or ABORT is no evidence before a sync has covered it
    std::int64_t prepared_hlc = 0, decided_hlc = 0;  // 0 = not yet
    std::int64_t asked_hlc = 0;              // last unanswered inquiry; 0 = none: the evidence of "blocked"
    std::uint32_t asks = 0;
    std::int64_t held_minor = 0;             // on hold at this branch (debits), in the payment's currency
    bool locked = false;
    bool blocked = false;                    // in doubt, and no permitted terminator can be reached
    std::int64_t blocked_hlc = 0;            // since when; 0 = not
    std::int64_t waiting_hlc = 0;            // since when it waits behind a lock; 0 = it does not
    std::int64_t damage_minor = 0;           // at stake here, in the payment's currency
    std::shared_ptr<const events::OperatorNote> closed_by;  // has forgotten, or compensated, what was forced here; null: nobody
    Text accounts_wait = {};                 // why it waits for its external accounts, as they reported it
    Outcome booking = Outcome::none;         // its external accounts have not confirmed this outcome, and the node retries
    bool ended_externally = false;           // `heuristic` happened in its external accounts, not through Indoubt
    bool corrected_by_hand = false;          // it was forgotten with damage in external accounts, which declares that they were corrected there

    std::string_view state() const;  // "prepared", "pre-committed", ...: where it stands
    // Voted YES on disk and knows no outcome.
    bool in_doubt() const { return phase == BranchPhase::prepared; }
};

// What somebody who keeps the decision beside the coordinator has accepted, on disk, in which ballot (attempt). An acceptor's value names the
// participant whose instance it is of; a branch's own (YES: pre-committed, NO: pre-aborted) names nobody.
struct Accepted {
    NodeId by;
    events::InstanceVote value;
    friend bool operator==(const Accepted&, const Accepted&) = default;
};

// What a view has seen of a payment's records.
struct SeenRecords {
    std::int64_t first_hlc = 0;  // `begun_hlc` without trace events, as the logs have it; 0: no record was seen
    bool begin = false;          // its BEGIN was seen, and has not been lost in a crash
};

struct Transaction {
    Xid xid;
    PaymentPtr payment;                      // null until something that carries it was seen (a branch's own legs at worst)
    bool whole_payment = false;              // all legs are known
    events::ProtocolChoice protocol;
    PaymentState state = PaymentState::active;
    Outcome decision = Outcome::none;        // the coordinator's, as seen in its events
    bool decision_durable = false;
    NodeId decided_at;                       // who decided it, as its own events tell: the coordinator, or of several managers the first seen; empty:
                                             // nobody has told so, and only branches have heard it
    std::uint64_t decision_lsn = 0;          // there
    bool pre_committed = false;              // three-phase commit: the coordinator's PRE-COMMITTED is on disk; it may no longer abort alone
    std::uint64_t pre_committed_lsn = 0;     // there
    bool decision_on_disk = false;           // its record is; a decided ABORT stands without one
    Refusal refusal = Refusal::none;
    Text reason;                             // of an abort, in words
    Heuristic heuristic = Heuristic::none;   // summed over branches: commit, rollback, mixed, hazard
    bool damage = false;
    std::int64_t damage_minor = 0;           // at stake, in the payment's currency; damages() has all
    bool faulted = false;                    // a fault touched it
    bool orphaned = false;                   // in doubt, and its coordinator has lost its records: it will never know the outcome
    bool ended = false;                      // coordinator wrote END / nothing is left to do
    std::int64_t begun_hlc = 0, decided_hlc = 0;
    std::int64_t ended_hlc = 0;              // settled everywhere: since then it is not open
    std::int64_t in_doubt_hlc = 0;           // first branch prepared without a decision known at it
    std::int64_t last_hlc = 0;
    std::uint32_t events = 0, messages = 0, forced_writes = 0, repeats = 0;
    bool traced = false;                     // message events were seen: counts are complete
    bool votes_traced = false;               // the coordinator's messages were seen, so a vote that it lacks has not arrived
    Text last_event;                         // "COMMIT sent, 1 ACK", for the list
    std::shared_ptr<const events::OperatorNote> order;  // the last operator's order that concerned it; null: none
    std::int64_t order_hlc = 0;              // when that was given; 0: there is none
    std::string claimed_by;                  // who works on it; empty: nobody has said so
    std::int64_t look_again_ns = 0;          // when somebody should look at it again, as a person has said; 0: nobody has, or somebody has looked since
    std::int64_t informed_hlc = 0;           // when the customer was last informed; 0: not recorded
    std::shared_ptr<const ForceRequest> request;  // the last forced outcome that somebody asked a second person for; null: none
    std::shared_ptr<const events::ManagerLog> manager_log;  // XA: the finding that `reason` reports; null: none, or an operator has decided since
    NodeId unconfirmed_at;                   // XA: this server does not remember the outcome, so an operator has stated it
    std::vector<Branch> branches;            // in the order of enrolment
    std::vector<Accepted> accepted;          // until it has ended, when nobody can be in doubt any more
    events::FraudLabel label = events::FraudLabel::none;  // the latest mark by an operator
    std::int64_t labelled_hlc = 0;           // since when it has that label
    bool written_off = false;                // an instalment that was closed as unpaid: its loan was cancelled since
    std::shared_ptr<const events::OperatorNote> intent;  // the last order for one outcome at all branches; null: none
    std::shared_ptr<const StoredRequest> stored;         // this row is a request, and no transaction; the fold makes none
    std::shared_ptr<const PaymentFacts> whole;           // set by regroup(), and not by the fold

    const Branch* branch(NodeId node) const;
    void set_manager_log(const events::ManagerLog& log) { manager_log = log.place.empty() ? nullptr : std::make_shared<const events::ManagerLog>(log); }
    bool waiting() const;                    // a branch of it queues behind a lock
    std::int64_t held_minor() const;         // in the payment's currency
    events::Sums held() const;               // of branches in doubt, per currency
    events::Sums damages() const;            // at stake over all branches with damage, per currency
    bool forced_open() const;                // a forced branch that nobody has forgotten
    bool damage_open() const;                // one of those contradicts the decision
    // Some branches committed and some aborted, and nobody forced them: what a broken protocol comes to.
    bool contradictory() const;
    bool to_approve() const { return request && request->stands(); }
    // It is over, and somebody has yet to tell the customer how it ended: whoever has claimed it, or anybody where the customer was told before
    // that it is not settled, and so waits for a confirmation.
    bool to_tell() const;
    std::int64_t changed_hlc() const { return last_hlc < ended_hlc ? ended_hlc : last_hlc; }
    bool open() const { return state != PaymentState::committed && state != PaymentState::aborted; }
    // When it wants a person next: when it is due itself, or before that when somebody has said. UTC ns; 0: nobody knows.
    std::int64_t next_due_ns() const {
        const std::int64_t due = stored ? stored->due_ns : payment ? payment->due_at_ns : 0;
        return due == 0 || (look_again_ns != 0 && look_again_ns < due) ? look_again_ns : due;
    }
    // It paid nothing, for its idempotency key had paid before: whoever asks for the payment means the other one.
    bool duplicates_another() const;
    // What a payment took, as every list, head and filter says it: from its begin until the last branch wrote down how it ended, for until
    // then money is on hold. The coordinator may have decided long before. Logs tell the same after a restart. While it is open: until now.
    std::int64_t age_ns(std::int64_t now_hlc) const;
    // The only definition of "stuck": it is blocked, or has been open for longer than base::limits::stuck_after_ms. A payment that
    // operators have completed by force holds no money, and waits for a review instead.
    bool stuck(std::int64_t now_hlc) const;
    bool long_in_doubt(std::int64_t now_hlc) const;  // a branch has been in doubt for that long
};

// The payment is finished, but has a reminder or a customer who has yet to be informed.
inline bool waits_for_a_person(const Transaction& payment) { return !payment.open() && (payment.look_again_ns != 0 || payment.to_tell()); }

}  // namespace indoubt::view
