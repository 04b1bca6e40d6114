// SPDX-License-Identifier: GPL-3.0-or-later
// Inside of the fold; include from backend/view/*.cpp only. View::State is a value whose big parts are copy-on-write.
//
// Two rules keep a sampled stream and a full one equal: state, money, holds and locks change through records (and the few
// kinds that are always published) only; and a late trace event adds what it knows without taking back what is newer.
#pragma once
#include <deque>
#include <functional>
#include <map>
#include <optional>

#include "events/losses.h"
#include "view/fold/account_table.h"
#include "view/fold/scheduled_table.h"
#include "view/fold/replica_log.h"
#include "view/fold/transaction_table.h"
#include "view/fold/view.h"

namespace indoubt::view {

// A node that is away or a link that is cut, until what was under way meanwhile has been tried again.
struct Break {
    Cause::Kind kind;
    NodeId node, peer;                    // as in Cause
    bool both_ways = false;
    std::uint64_t fault = 0;              // the rule that cuts the link
    std::string xid = {};                 // and whose messages it takes; empty: everybody's
    std::int64_t since_hlc = 0, mended_hlc = 0;
    bool hurts = false;                   // a payment has been stuck for it
    CauseBegin begin = CauseBegin::known;           // of since_hlc
    bool lasts() const { return mended_hlc == 0; }
};
// What only payments tell of, one after the other: a slow node, a lock. One cause for as long as they follow each other closely.
struct Spell {
    Cause::Kind kind;
    NodeId node;
    std::int64_t since_hlc, until_hlc;    // until: when the last payment was stuck for it, as far as events tell
    bool again = false;                   // for a while nothing was stuck for it, and then something was
    bool gets_on = false;                 // what was stuck for it got on after all: somebody is late, not silent
    bool in_time = false;                 // since `until` a payment that began later has gone through there in time
    std::int64_t asked_hlc = 0;           // after `until` nobody was there to ask, until then; 0: somebody always was
    std::int64_t took_ns = 0;             // pace.cpp: what payments take there; 0: others than that have told of it
    std::int64_t usual_ns = 0;            // and what they took before; 0: not known
    std::int64_t fresh_hlc() const { return until_hlc > asked_hlc ? until_hlc : asked_hlc; }
    bool nameless() const { return kind == Cause::Kind::not_known && took_ns != 0; }  // they are slow, and nobody can tell who is
};
// Payments that were slow, one after the other.
struct SlowRun {
    std::int64_t since_hlc = 0, until_hlc = 0;  // when the first began, and the last was over
    std::uint32_t payments = 0;
};
// Where something has been wrong, whenever that was.
struct CausePlace {
    Cause::Kind kind;
    NodeId node, peer;
    bool operator==(const CausePlace&) const = default;
};

struct View::State {
    using Slot = std::uint64_t;

    // A record that is appended and not yet known to be on disk. A forced one has no effect before; a lazy one has, and may
    // be taken back when the node returns without it.
    struct Unsynced {
        std::uint64_t lsn;
        std::int64_t hlc;
        bool forced;
        events::RecordPtr record;
    };
    struct NodeBook {
        std::deque<Unsynced> unsynced;
        std::shared_ptr<ReplicaLog> replica;  // copy on write; null: it keeps none
        std::shared_ptr<events::Losses> losses;  // the same; null: its log is whole
        std::vector<std::int64_t> lost_hlcs;  // each time that it found records to be missing
        bool unreported = false;                  // nobody wrote down how it stands (history_gaps.h)
        bool from_log = false;                // it is known from its records alone: not what was sent, held back or waited for
        SlowRun slow, slow_unnamed;           // pace.cpp: for this node alone; and all that it has coordinated
        std::int64_t answered_hlc = 0;        // when the last payment began for which it has given its vote, or has decided
        std::int64_t started_hlc = 0;         // its last start
    };
    struct Wait {
        Slot slot;
        NodeId node;
        std::string account;
        std::int64_t hlc;
    };
    struct Held { Slot slot; NodeId node; std::int64_t hlc; };

    TransactionTable transactions;
    AccountTable accounts;
    ScheduledTable scheduled;
    std::uint64_t scheduled_version = 0;
    std::int64_t scheduled_lost_ns = 0;
    std::vector<NodeRow> nodes;
    std::vector<NodeBook> books;              // beside nodes
    std::vector<Slot> open;                   // ascending; open_gone of them carry `gone`
    std::size_t open_gone = 0;
    CowDeque<Slot, 1024> finished;            // clean ones, in order of their end: the first to leave
    std::vector<Slot> notable;                // ascending: a forced branch that nobody has forgotten
    std::vector<Slot> handed_over;            // ascending: released with a remark for whoever takes it, and nobody has by now
    std::vector<Slot> awaited;                // ascending: over, and somebody has yet to look at it or to tell the customer (awaited.h)
    std::vector<Wait> waits;                  // first come first
    std::vector<Held> held;                   // messages that a fault holds back
    std::vector<Slot> queued;                 // pace.cpp: of those open, which have waited behind a lock: no node is slow for that
    std::int64_t usual_ns = 0;                // what a commit takes while nothing slows it down; 0: not known
    std::map<Slot, std::int64_t> late_votes;  // when the last vote reached the coordinator of a payment that had long been in doubt
    std::vector<FaultRow> faults;
    std::vector<AlertRow> alerts;             // first come first
    static constexpr std::size_t alerts_over_max = 200;
    std::vector<std::pair<std::string, std::int64_t>> alerts_over;  // of each rule the last that is over: since when it rang
    std::vector<Break> breaks;                // in order of their begin
    std::vector<Spell> spells;
    std::vector<CausePlace> cause_places;     // each once
    std::int64_t healed_hlc = 0;              // when the last fault ended: what got on since then was not late by itself
    std::int64_t watermark_hlc = 0;          // up to then it was told a state, without the payments that were over; 0: it has seen all
    CowDeque<FlowBucket, 64> flow;
    std::shared_ptr<const events::ClusterShape> shape;
    std::int64_t last_commit_hlc = 0, flow_since = 0;
    std::uint64_t begun = 0;                  // payments, by their BEGIN
    std::size_t retained_max = 200000;
    std::uint64_t dropped = 0, folded = 0, gaps = 0;
    events::Position last;
    static constexpr Slot gone = Slot{1} << 63;

    void fold(const events::Event& event);
    std::size_t node_index(NodeId id);
    NodeRow& node(NodeId id) { return nodes[node_index(id)]; }
    const NodeRow* find_node(NodeId id) const;
    bool is_up(NodeId id) const;              // not known to be down or suspended

    // fold_nodes.cpp: node life, accounts, faults, flow
    void fold_node(const events::Event& event);
    void fold_fault(const events::Note& note, std::int64_t hlc);
    void fold_crash(const events::Event& event, std::int64_t heard_hlc);
    void fold_restart(const events::Event& event, std::int64_t heard_hlc);
    void end_faults(std::int64_t hlc);        // those that began before, and who was slow before
    void synced(NodeId id, std::uint64_t lsn, std::int64_t hlc);
    void forget_after(NodeId id, std::uint64_t lsn, std::int64_t hlc);  // fold_losses.cpp: records that were on disk are gone
    void node_changed(NodeId id, std::int64_t hlc);  // open payments may have become blocked, or not any more
    FlowBucket* bucket(std::int64_t hlc);            // null: too old to have one
    void roll_over(std::int64_t second);
    void flowed_before(const events::Event& delivered);   // flow_summary.h; before anything that is later

    // fold_payments.cpp: events of one payment
    void fold_payment(const events::Event& event, Slot slot);
    void fold_message(const events::Event& event, Transaction& tx, Slot slot);
    void fold_append(const events::Event& event, Transaction& tx, Slot slot);
    void fold_note(const events::Event& event, Transaction& tx, Slot slot);
    // False: it changes nothing that the payment's state is derived from.
    bool fold_submit(const events::Note& note, Transaction& tx);
    bool fold_wait(const events::Event& event, const events::Note& note, Transaction& tx, Slot slot);
    bool fold_vote(const events::Event& event, const events::Note& note, Transaction& tx, Slot slot);
    bool fold_abort(const events::Event& event, const events::Note& note, Transaction& tx);
    bool fold_refuse(const events::Event& event, const events::Note& note, Transaction& tx);
    void fold_end(const events::Event& event, Transaction& tx);

    // fold_records.cpp: what a record does once it counts
    void introduce(const events::ClusterShape& cluster);
    void take_effect(NodeId node, const events::RecordPtr& written, std::uint64_t lsn, std::int64_t hlc);
    void book_again(Transaction& tx, Branch& branch, const events::Record& record, std::uint64_t lsn, std::int64_t hlc);
    void lost(NodeId node, const events::Record& record, std::int64_t hlc);
    // Opens accounts. Where records were lost, payments may be in doubt on one that nobody had told of before.
    void hold_unheard(NodeId node, const std::vector<events::AccountLine>& lines, std::int64_t hlc, const std::function<void(const events::AccountLine&)>& set);
    void on_disk(NodeId node, const events::Record& record, std::uint64_t lsn);
    void accepted(NodeId node, const events::Record& record);  // any record, once it is on disk
    void take_back(NodeId node, const events::Record& record, std::int64_t hlc);
    void never_began(Transaction& tx, std::int64_t hlc);
    void take_order(Slot slot, const std::shared_ptr<const events::OperatorNote>& written, std::int64_t hlc);  // fold_orders.cpp
    void branch_record(Transaction& tx, Slot slot, NodeId node, const events::Record& record, std::uint64_t lsn, std::int64_t hlc);
    void coordinator_record(Transaction& tx, NodeId node, const events::Record& record, std::uint64_t lsn, std::int64_t hlc);
    void set_phase(Transaction& tx, Branch& branch, BranchPhase phase, std::int64_t hlc);
    void settle(Transaction& tx, Branch& branch, Outcome outcome, std::int64_t hlc);
    void unsettle(Transaction& tx, Branch& branch, std::int64_t hlc);  // its lazy record was lost: it has to hear the outcome again
    void set_locked(Transaction& tx, Branch& branch, bool locked, std::int64_t hlc);
    void decided(Transaction& tx, Outcome outcome, std::int64_t hlc);
    void took(const Transaction& tx);         // how long, for the charts
    static void say_abort(Transaction& tx);   // why it was aborted, as its last word
    void stop_waiting(Slot slot, Branch& branch);

    // fold_causes.cpp: what broke, and for how long that is the cause of anything
    void turn(NodeId node, NodeState state, std::int64_t hlc);
    void begin(Break broken);
    void end_breaks(const std::function<bool(const Break&)>& which, std::int64_t hlc);
    void fold_alert(NodeId node, const events::RecordPtr& record, std::int64_t hlc);  // a rule begins to, or is over
    const Spell* spell(Cause::Kind kind, NodeId node, std::int64_t since_hlc) const;  // that goes on with what began then; null: none
    void know(Cause::Kind kind, NodeId node, NodeId peer);
    void know_all(std::int64_t hlc);          // before something else than a payment's own event changes why payments wait
    void answered(const Transaction& tx);     // it has committed everywhere
    void heard_from(NodeId node, const Transaction& tx);  // its vote has come, or it has decided
    bool answers_since(NodeId node, const Transaction& tx) const;  // for payments that began later

    // pace.cpp: who slows payments down that get on all the same
    void keep_pace(Slot slot, const Transaction& tx);  // it has just ended
    void slowed(Cause::Kind kind, NodeId node, SlowRun& run, const Transaction& tx);

    // causes.cpp: why a payment does not get on
    struct Reason {
        Cause::Kind kind;
        NodeId node;
        std::int64_t since_hlc;               // of this payment, for what only payments tell of
        std::size_t broken = none;            // in breaks
        bool of_vote = false;                 // not_delivered: a vote, and no decision
        static constexpr std::size_t none = static_cast<std::size_t>(-1);
    };
    // Before an event changes the payment; and after it, with what that said.
    std::optional<Reason> remember_why(Slot slot, std::int64_t hlc);
    void remember_progress(Slot slot, const std::optional<Reason>& before, std::int64_t hlc);
    std::optional<Reason> broken_node(NodeId id) const;
    std::optional<Reason> broken_link(const Transaction& tx) const;
    std::optional<Reason> repaired(const Transaction& tx, std::int64_t now_hlc) const;
    std::optional<Reason> why_in_doubt(Slot slot, const Transaction& tx, std::int64_t now_hlc) const;
    std::optional<Reason> why_unsettled(Slot slot, const Transaction& tx, std::int64_t now_hlc) const;
    std::optional<Reason> why_open(Slot slot, const Transaction& tx, std::int64_t now_hlc) const;  // the same, where that can be known
    const NodeBook* find_book(NodeId id) const;
    std::optional<Reason> why_forced(const Transaction& tx) const;

    // cause_begin.cpp: what is known of when a cause began
    std::int64_t lost_since(const Transaction& tx) const;  // when its coordinator found its records to be missing; 0: not known
    CauseBegin begin_of_crash(const events::Event& crash, std::int64_t heard_hlc) const;  // before it is folded

    // derive.cpp: the payment's state from its branches
    void derive(Transaction& tx, Slot slot, std::int64_t hlc);
    void close(Transaction& tx, std::int64_t hlc);
    void retain();

    Slot slot_of(const Xid& xid, std::int64_t hlc);
    std::vector<Slot> open_slots() const;

  private:
    friend class View;
    std::vector<Xid>* changed = nullptr;      // the View's list while it folds
};

inline constexpr std::string_view submitted = "submitted";  // the last that is known of a payment which has not begun
Branch& branch_of(Transaction& tx, NodeId node);
bool is_among(const std::vector<std::uint64_t>& ascending, std::uint64_t slot);
void keep_among(std::vector<std::uint64_t>& ascending, std::uint64_t slot, bool in);
void enrol(Transaction& tx, const std::vector<events::Enrolled>& enrolled);
void order_given(Transaction& tx, std::shared_ptr<const events::OperatorNote> order, std::int64_t hlc);  // the last one, if none is newer
// Adds the legs that are not known yet; a whole payment replaces parts.
void learn_payment(Transaction& tx, const PaymentPtr& payment, bool whole);

}  // namespace indoubt::view
