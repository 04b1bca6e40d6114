// SPDX-License-Identifier: GPL-3.0-or-later
// Applies one event to the tables of a view; internal to backend/view/fold. These classes keep no data of their own: each lives for one
// event and refers only to the tables that it needs.
// Two rules make a sampled stream fold to the same state as a full one. States, money, holds and locks change only through records and
// the few event kinds that are always published. A late trace event adds its facts without undoing newer ones.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <string_view>
#include <tuple>
#include <vector>

#include "base/overloaded.h"
#include "base/text.h"
#include "view/fold/tables/state.h"

namespace indoubt::view {

// Derives a payment's state from its branches, and reports its decision and its end to the statistics (derive.cpp).
class PaymentLifecycle {
  public:
    PaymentLifecycle(FoldState& state, std::vector<Xid>& changed)
        : m_nodes(state.nodes),
          m_logs(state.logs),
          m_payments(state.payments),
          m_locks(state.locks),
          m_faults(state.faults),
          m_causes(state.causes),
          m_pace(state.pace),
          m_flow(state.flow),
          m_changed(changed) {}
    void derive(Transaction& tx, Slot slot, std::int64_t hlc);
    void decided(Transaction& tx, Outcome outcome, std::int64_t hlc);
    void vote_arrived(const Transaction& tx, NodeId id, std::int64_t hlc) { m_pace.vote_arrived(tx, id, hlc); }
    void never_began(Transaction& tx, std::int64_t hlc);  // Its coordinator restarted without a record of it.
    void end_if_abandoned(Slot slot, std::int64_t hlc);   // This may drop the payment (abandoned.cpp).
    void node_changed(NodeId id, std::int64_t hlc);       // Open payments may have become blocked or unblocked.
    void links_changed(std::int64_t hlc);                 // The same, after a fault was added or removed.

  private:
    void close(Transaction& tx, Slot slot, std::int64_t hlc);

    NodeTable& m_nodes;
    const NodeLogs& m_logs;
    PaymentTable& m_payments;
    LockWaiters& m_locks;
    const FaultTable& m_faults;
    CauseHistory& m_causes;
    PaceMonitor& m_pace;
    FlowSeries& m_flow;
    std::vector<Xid>& m_changed;
};

// Applies log records to payments and accounts, and undoes those that a node has lost (fold_records.cpp, fold_losses.cpp).
class RecordFold {
  public:
    RecordFold(FoldState& state, PaymentLifecycle& lifecycle, std::vector<Xid>& changed)
        : m_nodes(state.nodes),
          m_logs(state.logs),
          m_payments(state.payments),
          m_accounts(state.accounts),
          m_locks(state.locks),
          m_scheduled(state.scheduled),
          m_alerts(state.alerts),
          m_flow(state.flow),
          m_lifecycle(lifecycle),
          m_changed(changed) {}
    void take_effect(NodeId node, const events::RecordPtr& written, std::uint64_t lsn, std::int64_t hlc);
    void on_disk(NodeId node, const events::Record& record, std::uint64_t lsn);
    void accepted(NodeId node, const events::Record& record);  // Call it for every record that has reached the disk.
    void take_back(NodeId node, const events::Record& record, std::int64_t hlc);
    void forget_after(NodeId id, std::uint64_t lsn, std::int64_t hlc);  // Records that had been synced are gone.

  private:
    void coordinator_record(Transaction& tx, NodeId node, const events::Record& record, std::uint64_t lsn, std::int64_t hlc);
    void branch_record(Transaction& tx, Slot slot, NodeId node, const events::Record& record, std::uint64_t lsn, std::int64_t hlc);
    void book_again(Transaction& tx, Branch& branch, const events::Record& record, std::uint64_t lsn, std::int64_t hlc);
    void lost(NodeId node, const events::Record& record, std::int64_t hlc);
    // Opens accounts. After a loss of records, payments may already be in doubt on an account that was not known before.
    void hold_unheard(NodeId node, const std::vector<events::AccountLine>& lines, std::int64_t hlc,
                      const std::function<void(const events::AccountLine&)>& set);
    void set_phase(Transaction& tx, Branch& branch, BranchPhase phase, std::int64_t hlc);
    void settle(Transaction& tx, Branch& branch, Outcome outcome, std::int64_t hlc);
    // The lazy decision record was lost, so the branch must learn the outcome again.
    void unsettle(Transaction& tx, Branch& branch, std::int64_t hlc);
    void set_locked(Transaction& tx, Branch& branch, bool locked, std::int64_t hlc);

    NodeTable& m_nodes;
    NodeLogs& m_logs;
    PaymentTable& m_payments;
    AccountTable& m_accounts;
    LockWaiters& m_locks;
    ScheduledTable& m_scheduled;
    AlertTable& m_alerts;
    FlowSeries& m_flow;
    PaymentLifecycle& m_lifecycle;
    std::vector<Xid>& m_changed;
};

// Applies the events of one payment: votes, message counts and the text of its last event (fold_payments.cpp).
class TraceFold {
  public:
    TraceFold(FoldState& state, PaymentLifecycle& lifecycle, RecordFold& records, std::vector<Xid>& changed)
        : m_nodes(state.nodes),
          m_payments(state.payments),
          m_locks(state.locks),
          m_faults(state.faults),
          m_causes(state.causes),
          m_diagnosis(state.diagnosis()),
          m_lifecycle(lifecycle),
          m_records(records),
          m_changed(changed) {}
    void fold_payment(const events::Event& event, Slot slot);

  private:
    void fold_message(const events::Event& event, FoldedTransaction& tx, Slot slot);
    void fold_append(const events::Event& event, Transaction& tx, Slot slot);
    void fold_note(const events::Event& event, Transaction& tx, Slot slot);
    void fold_end(const events::Event& event, Transaction& tx);
    // These return false if they changed nothing from which the payment's state is derived.
    bool fold_submit(const events::Note& note, Transaction& tx);
    bool fold_wait(const events::Event& event, const events::Note& note, Transaction& tx, Slot slot);
    bool fold_booking(const events::Event& event, const events::Note& note, Transaction& tx, Slot slot);
    bool fold_vote(const events::Event& event, const events::Note& note, Transaction& tx, Slot slot);
    bool fold_abort(const events::Event& event, const events::Note& note, Transaction& tx);
    bool fold_refuse(const events::Event& event, const events::Note& note, Transaction& tx);

    NodeTable& m_nodes;
    PaymentTable& m_payments;
    LockWaiters& m_locks;
    FaultTable& m_faults;
    CauseHistory& m_causes;
    const Diagnosis m_diagnosis;
    PaymentLifecycle& m_lifecycle;
    RecordFold& m_records;
    std::vector<Xid>& m_changed;
};

// Applies the events of a node: appends and syncs, crashes and restarts, balances and faults (fold_nodes.cpp).
class NodeFold {
  public:
    NodeFold(FoldState& state, PaymentLifecycle& lifecycle, RecordFold& records)
        : m_nodes(state.nodes),
          m_logs(state.logs),
          m_payments(state.payments),
          m_accounts(state.accounts),
          m_locks(state.locks),
          m_faults(state.faults),
          m_causes(state.causes),
          m_pace(state.pace),
          m_diagnosis(state.diagnosis()),
          m_lifecycle(lifecycle),
          m_records(records) {}
    void fold_node(const events::Event& event);

  private:
    void set_accounts_problem(NodeId id, Text problem, std::int64_t hlc);
    void reset_accounts(NodeId id, std::int64_t hlc);
    void fold_fault(const events::Note& note, std::int64_t hlc);
    void fold_unreachable(const events::Event& event);
    void fold_reachable(const events::Event& event);
    void fold_crash(const events::Event& event, std::int64_t heard_hlc);
    void fold_restart(const events::Event& event, std::int64_t heard_hlc);
    void synced(NodeId id, std::uint64_t lsn, std::int64_t hlc);
    CauseBegin begin_of_crash(const events::Event& crash, std::int64_t heard_hlc) const;
    void turn(NodeId id, NodeState state, std::int64_t hlc, CauseBegin known = CauseBegin::known);

    NodeTable& m_nodes;
    NodeLogs& m_logs;
    PaymentTable& m_payments;
    AccountTable& m_accounts;
    LockWaiters& m_locks;
    FaultTable& m_faults;
    CauseHistory& m_causes;
    PaceMonitor& m_pace;
    const Diagnosis m_diagnosis;
    PaymentLifecycle& m_lifecycle;
    RecordFold& m_records;
};

// Every payment that commits passes through the same few values of Transaction::last_event, so each thread formats them only once.
// `pattern` and string arguments must be constants.
template <class... Arguments>
const Text& recurring(const char* pattern, Arguments... arguments) {
    thread_local std::map<std::tuple<std::string_view, Arguments...>, Text> texts;
    [[maybe_unused]] const base::Overloaded printable{[](NodeId node) { return node.name(); }, [](auto other) { return other; }};
    Text& text = texts[{pattern, arguments...}];
    if (text.empty()) text = base::format_message(pattern, {base::MessageArgument(printable(arguments))...});
    return text;
}

// The text of a refusal, or else the word for its kind.
inline Text reason_or(const Text& text, Refusal refusal) { return text.empty() ? base::term(events::word(refusal)) : text; }

Branch& branch_of(Transaction& tx, NodeId node);
void enrol(Transaction& tx, const std::vector<events::Enrolled>& enrolled);
// Adds the legs that are not known yet. A whole payment replaces parts.
void learn_payment(Transaction& tx, const PaymentPtr& payment, bool whole);
void end_booking(Branch& branch);
void say_no(Transaction& tx, const Branch& branch);  // Sets the refusal of the branch as the last event.
void say_abort(Transaction& tx);                     // Sets the reason for the abort as the last event.

// Operator actions (fold_orders.cpp).
void take_order(PaymentTable& payments, Slot slot, const std::shared_ptr<const events::OperatorNote>& written, std::int64_t hlc);
void order_given(Transaction& tx, std::shared_ptr<const events::OperatorNote> order, std::int64_t hlc);  // Keeps the newest action.

}  // namespace indoubt::view
