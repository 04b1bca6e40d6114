// SPDX-License-Identifier: GPL-3.0-or-later
// The core of a node as a VALUE: machines, ledger, held effects, unsynced records. Copyable, comparable, hashable; no clock
// value, no retry count, no thread, no I/O. Live shell, simulator and explorer step this same core.
//
//   step(input)   -> outputs that may leave now; the rest is held FIFO per machine instance behind forced appends
//   synced(lsn)   -> outputs that this durability releases
//   recover(...)  -> the core of a new incarnation, exactly the replay of the records, and its first outputs
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <variant>
#include <vector>

#include "base/text.h"
#include "engine/commit/machine.h"
#include "events/losses.h"
#include "engine/ports/ports.h"
#include "engine/runtime/books.h"
#include "engine/runtime/core_io.h"
#include "engine/runtime/due_payments.h"
#include "engine/runtime/finished.h"
#include "engine/runtime/key_use.h"
#include "engine/runtime/keys.h"
#include "engine/runtime/scheduled.h"
#include "engine/runtime/vote_queue.h"
#include "events/safeguards.h"

namespace indoubt::runtime {

struct CoreConfig : commit::Tuning {
    NodeId self;
    std::shared_ptr<const events::ClusterShape> shape;
    Voter voter = Voter::ledger;
    // A branch that is told to commit what its log has never heard of has lost its records, and books nothing. Searches turn this off: there
    // the protocol alone answers, also where disks lie.
    bool notices_lost_branches = true;
    // The explorer: nothing is written, sent or held that only people read (words, reasons) or only orders rest on (the lsn of a proof), so
    // that no two states differ in nothing else.
    bool wordless = false;
    bool counter_examples = false;  // lessons: x-* protocols may carry this cluster's payments
    std::size_t paid_list_keys = ports::paid_list_keys;
    // At least this one: the shell has seen lives whose INCARNATION never reached the disk, and no two lives share a number.
    Incarnation least_incarnation = 1;
    events::RecordPtr lost = nullptr;  // the log is found to miss records: this life writes it down first
    std::int64_t restored_ns = 0;      // the time of the backup that its data directory was restored from; 0: none
    bool is_coordinator() const { return shape && shape->coordinator == self; }
    bool manages() const { return shape && shape->manages(self); }  // may host the coordinator's half
    bool participates() const { return shape && shape->participates(self); }
    bool keeps_all_keys() const;  // a branch here stores the key of every commit, and not only of those without a decision: core_keys.cpp
};

class Core {
  public:
    // A node's first start (empty log) and every restart alike. `incarnation` is more than any that the log has seen, in a record
    // or in the event that wrote one, and not less than the shell asks for; its forced record is among the first outputs, and
    // everything else waits behind it. Errors: a log that this program cannot replay.
    static base::Result<Core> recover(CoreConfig config, const ports::Recovered& log, std::uint64_t token, Outputs& outputs);

    // For a mirror of another node's log: the replay alone, which begins no incarnation and is never stepped. follow() replays the next record.
    static base::Result<Core> replay_log(CoreConfig config, const ports::Recovered& log);
    base::Result<> follow(const events::Event& appended);

    void step(const CoreInput& input, std::uint64_t token, Outputs& outputs);
    void receive(const events::Message& message, std::uint64_t token, Outputs& outputs) {  // as step(), without a copy of the message
        m_started ? on_message(message, token, outputs) : step(message, token, outputs);
    }
    void synced(std::uint64_t lsn, Outputs& outputs);
    // What the driver's clocks show. UTC dates idempotency keys, and the host clock paces scheduled payments. No part of the state's value.
    void tell_time(std::int64_t now_ns, std::int64_t host_ns) { m_now_ns = now_ns, m_host_ns = host_ns; }
    // The idempotency keys of late: keys.h says how they get into the index on disk. PREPAREs rest on them too.
    KeyTable& keys() { return m_keys; }
    const KeyTable& keys() const { return m_keys; }
    // What this node knows of a key. `indexed` is the answer of its index on disk.
    KeyUse use_of(const base::Digest128& key, const std::optional<ports::Paid>& indexed) const;
    // The keys that the index on disk may lack: those of recent, open and scheduled payments.
    std::vector<base::Digest128> keys_in_memory() const;

    // Records whose replay equals the replay of every record appended so far (lsn < next_lsn()). The log writes them behind
    // those records, so they may be taken at any moment, unsynced records included.
    ports::Snapshot snapshot() const;
    // How much a snapshot has to say, roughly.
    std::size_t snapshot_entries() const { return m_books.accounts() + m_keys.to_hand_over() + m_scheduled.size() + m_safeguards.cancelled().size(); }
    const ScheduledPayments& scheduled() const { return m_scheduled; }

    Incarnation incarnation() const { return m_incarnation; }
    bool started() const { return m_started; }
    std::uint64_t start_lsn() const { return m_start_lsn; }  // of the incarnation record
    std::uint64_t next_lsn() const { return m_next_lsn; }
    const CoreConfig& config() const { return m_config; }
    const Books& books() const { return m_books; }
    std::size_t instances() const { return m_instances.size(); }
    const commit::Machine* instance(const Xid& xid, bool coordinator) const;
    const events::Losses& losses() const { return m_losses; }
    const events::Safeguards& safeguards() const { return m_safeguards; }
    events::Hold hold_of(const events::Record& scheduled) const;  // why it waits for the review of a recovery
    std::uint64_t unbooked() const { return m_unbooked.size(); }  // payments that it was told to commit, and has lost
    // It has forced a record that is not on disk yet: whatever it is handed now, it says nothing before that.
    bool writes(const Xid& xid, bool coordinator) const;
    // Its records so far, oldest first; null: no such instance. For evidence and for the simulation's exact labels.
    const std::vector<events::RecordPtr>* records(const Xid& xid, bool coordinator) const;
    // What the Raft group at this node says of itself; none: nobody leads.
    commit::Leadership leadership() const;
    // Whether this node stores, starts and cancels the scheduled payments now.
    bool owns_schedule() const;
    // etcd-2pc: the shell must restart this node. leadership().problem says why.
    bool fenced() const { return m_uses_store && leadership().fenced; }
    bool finished(const Xid& xid) const { return m_finished.contains(xid); }
    // Every XID with something left to do here, sorted; also those just recovered, which resume once the incarnation is durable.
    std::vector<Xid> open() const;
    // Every live instance, sorted by XID.
    std::vector<std::pair<Xid, std::string>> describe() const;

    friend bool operator==(const Core& a, const Core& b);
    std::uint64_t hash() const;

  private:
    struct Key {
        Xid xid;
        bool coordinator = false;
        friend auto operator<=>(const Key&, const Key&) = default;
    };
    struct KeyHash {
        std::size_t operator()(const Key& key) const { return base::hash_value(key.xid) * 2 + (key.coordinator ? 1 : 0); }
    };
    struct Held {
        Held(commit::Effect&& what, std::uint64_t of_step) : effect(std::move(what)), token(of_step) {}  // in place: an effect is large
        Held(OutAnswer answer, std::uint64_t of_step) : reply(std::move(answer)), token(of_step) {}
        commit::Effect effect;
        std::optional<OutAnswer> reply;  // instead of the effect: the answer to an order
        std::uint64_t lsn = 0;  // an Append already handed out under this lsn
        std::uint64_t token = 0;
    };
    struct Instance {
        commit::MachineValue machine;
        std::vector<Held> held;                       // from `head` on; front is what waits
        std::size_t head = 0;
        bool releasing = false, finishing = false, remember = true;
        bool posted = false;                          // a heuristic commit is in the balances already
        std::uint64_t released_by = 0;                // last forced lsn that let effects through
        std::uint64_t proof_lsn = 0;                  // the last forced record that binds its outcome; 0: none, or known from a snapshot only
        std::optional<OutAnswer> answered;            // the decision, once told: a retry joins it
        events::Outcome outcome = events::Outcome::none;
        std::vector<events::RecordPtr> records;       // for snapshots and restart
        std::vector<std::uint64_t> requests;          // clients and operators waiting for its answer
        std::uint64_t begun_by = 0;                   // the request that made it in this life; whoever else submits the key asks again
        std::optional<base::Digest128> key;           // of its idempotency key
        bool after_loss = false;                      // branch: its coordinator has lost records
        std::optional<events::LogEntry> paid;         // by which transaction this key was used, and how that ended: as a branch says, or at a branch as the index does
        events::PaymentPtr payment;                   // coordinator: what it was submitted with
        std::uint64_t refused_lsn = 0;                // participant: of its lazy refusal
    };

    void run(const Key& key, const commit::Input& input, std::uint64_t token, Outputs& outputs);
    static bool waits(const Instance& instance, const commit::Effect& effect);
    bool disarmed(const Key& key, commit::TimerKind kind) const;
    void release(const Key& key, Outputs& outputs);
    void perform(const Key& key, Instance& instance, Held&& held, Outputs& outputs);
    void send_answer(const Key& key, Instance& instance, const commit::Answer& answer, std::uint64_t token, Outputs& outputs);
    void settle(const Key& key, Instance& instance, events::Outcome outcome, std::uint64_t token, Outputs& outputs);
    void finish(const Key& key, Instance& instance, std::uint64_t token, Outputs& outputs);
    void remember_key(const Key& key, const Instance& instance, std::int64_t ended_ns);
    void remember_outcome(const Key& key, const Instance& instance);
    enum class KeyState : std::uint8_t { unused, under_way, answered };
    KeyState look_up(const Submit& submit, const base::Digest128& digest, OutAnswer& answer);
    void inform(const events::Message& asked, events::Message& reply) const;
    void refuse_prepare(const events::Message& prepare, events::Refusal refusal, Text text, std::uint64_t token, Outputs& outputs);
    void presume(const events::Message& message, std::uint64_t token, Outputs& outputs);
    // ---- halves at managers other than the one that began, and the Raft group: core_managers.cpp ----
    void over(const Xid& xid, events::Outcome outcome);
    bool open_manager(const Key& key, const events::Message& message);
    void ended_elsewhere(const Xid& xid, std::uint64_t low_water, Outputs* outputs);
    void tell(const commit::Tell& tell, std::uint64_t token, Outputs& outputs);
    static void silence(Instance& instance);
    // ---- branches that guard idempotency keys: core_keys.cpp ----
    bool guard_key(const Key& key, const events::PaymentPtr& payment, std::uint64_t token, Outputs& outputs);
    void refuse_cancelled(const events::Safeguard& batch, std::uint64_t token, Outputs& outputs);
    Xid open_holder(const base::Digest128& key, const Xid& except = {}) const;
    bool may_wait_for(const Xid& holder, const Xid& waiter) const;
    void wake_key_waiters(Outputs& outputs);
    bool give_up_key(const Xid& waiter, std::uint64_t token, Outputs& outputs);
    void guard_again(const Key& key, Instance& instance, const events::Record& record);
    void unguard(const Key& key, const Instance& instance);
    void name_payer(const Key& key, const Instance& instance, events::Message& no) const;
    bool answer_paid(Instance& instance, OutAnswer& out) const;
    base::Digest128 digest_of(const Instance& instance) const;
    static events::LogEntry holder_entry(const ports::Paid& paid);
    // ---- external accounts: core_accounts.cpp ----
    void order_locks(const Xid& xid, commit::Begin& begin, std::uint64_t token, Outputs& outputs);
    void admit_queued(std::uint64_t token, Outputs& outputs);
    void recheck_queued(const Xid& xid, std::uint64_t token, Outputs& outputs);
    VoteQueue::Time queue_time() const { return {m_host_ns, m_config.lock_timeout_ms}; }
    void book_externally(const Xid& xid, const Instance& instance, events::Outcome outcome, std::uint64_t token, Outputs& outputs);
    void on_compensated(const ports::AccountsAnswer& answer, Outputs& outputs);
    void prepare_externally(const Xid& xid, const events::PaymentPtr& payment, std::uint64_t token, Outputs& outputs);
    void settle_externally(const Xid& xid, const Instance& instance, events::Outcome outcome, std::uint64_t token, Outputs& outputs);
    void observe_legs(const Xid& xid, events::EventKind kind, const events::Payment& payment, std::uint64_t token, Outputs& outputs);
    void recover_accounts(Outputs& outputs);
    void on_accounts_wait(const ports::AccountsWait& wait, Outputs& outputs);
    void on_accounts_answer(const ports::AccountsAnswer& answer, Outputs& outputs);
    void on_prepared(const ports::AccountsAnswer& answer, Outputs& outputs);
    void on_booked(const Xid& xid, events::Outcome outcome, Outputs& outputs);
    void on_recovered(const ports::AccountsAnswer& answer, Outputs& outputs);
    void end_orphan(const Xid& xid, Outputs& outputs);
    void report_orphan(const Xid& xid, const Text& why, Outputs& outputs);
    // ---- a log that has lost records: core_losses.cpp ----
    bool outdated(const Key& key, const Instance& instance) const;
    bool distrusts(const Xid& xid) const;
    bool may_have_known(const events::Message& message, const Key& key, std::uint64_t token, Outputs& outputs);
    void keep_key_of_orphan(const Key& key, const Instance& instance);
    bool ends_alone(const events::Record& record) const;
    void book_again(const events::Record& record, std::vector<ledger::Granted>& granted);
    void open_unknown(const events::Payment& payment, std::uint64_t token, Outputs& outputs);
    void stand_again(const events::RecordPtr& record, std::uint64_t token, Outputs& outputs);
    bool settle_again(const events::RecordPtr& decision, std::vector<ledger::Granted>& granted, std::uint64_t token, Outputs& outputs);
    bool keep_again(const events::Record& forget, std::uint64_t token, Outputs& outputs);
    void open_again(const std::vector<events::AccountLine>& lines);
    void on_repair_records(const RepairRecords& repair, std::uint64_t token, Outputs& outputs);
    const commit::Protocol& protocol_of(const Key& key, const events::ProtocolChoice& choice) const;
    // ---- what waits after a loss or a restore: core_safeguards.cpp ----
    void log_loss(std::uint64_t token, Outputs& outputs);
    void store_again_after_loss(std::uint64_t token, Outputs& outputs);
    void log_restore(std::uint64_t token, Outputs& outputs);
    void log_first_clock(std::int64_t last_hlc, std::uint64_t token, Outputs& outputs);
    bool doubts_clock() const;
    bool waits_for_date(const events::Payment& payment) const;
    bool release_held_for_clock();
    bool defers_account_change(const CoreInput& input, std::uint64_t token);
    void take_safeguard(const events::RecordPtr& record, std::vector<ledger::Granted>& granted, std::uint64_t token, Outputs& outputs);
    void restore_controls(const std::vector<events::AccountLine>& copies, std::vector<ledger::Granted>& granted, std::uint64_t token, Outputs& outputs);
    std::vector<events::AccountLine> lost_openings(const OpenAccounts& open) const;
    void release_if_resubmitted(const Submit& submit, const base::Digest128& key, std::uint64_t token, Outputs& outputs);
    base::Result<> release_accepted(const WithdrawParked& accepted, std::uint64_t token, Outputs& outputs);
    events::SafeguardPtr hold_for_next(const events::Record& scheduled, const events::Record& over) const;
    // ---- payments that wait for their day: core_scheduled.cpp ----
    bool park(const Submit& submit, const base::Digest128& key, std::uint64_t token, Outputs& outputs);
    void on_day(events::Day day, std::uint64_t token, Outputs& outputs);
    void on_withdraw(const WithdrawParked& withdraw, std::uint64_t token, Outputs& outputs);
    void begin_scheduled(std::uint64_t token, Outputs& outputs);
    void wait_with_scheduled(Outputs& outputs);
    void arm_due_timer(Outputs& outputs);
    bool answer_retried(const base::Digest128& key, OutAnswer& out) const;
    void update_due(const Instance& instance, std::uint64_t token, Outputs& outputs);
    void want_leader(std::uint64_t token, Outputs& outputs);
    void try_scheduled_again(std::uint64_t token, Outputs& outputs);
    void scheduled_answered(const base::Digest128& key, const OutAnswer& answer, std::uint64_t token, Outputs& outputs);
    void end_scheduled(const events::RecordPtr& scheduled, events::ParkedEnd end, events::Record&& over, std::optional<OutAnswer> answer, std::uint64_t token, Outputs& outputs);
    // ---- where the schedule is stored, and who owns it: core_schedule_log.cpp ----
    commit::Leadership schedule_leadership() const;
    bool needs_schedule(const Submit& submit, const base::Digest128& key) const;
    base::Result<> may_serve_schedule(const base::Digest128& key) const;
    bool may_be_paid(const base::Digest128& key) const;
    void settle_attempts(const base::Digest128& key, std::uint64_t token, Outputs& outputs);
    void on_attempted(const events::LogEntry& attempt, std::uint64_t token, Outputs& outputs);
    void offer_local(std::uint64_t token, Outputs& outputs);
    void write_scheduled(std::shared_ptr<events::Record> record, std::optional<OutAnswer> answer, std::uint64_t token, Outputs& outputs);
    std::uint64_t keep_scheduled(std::shared_ptr<events::Record> record, std::uint64_t token, Outputs& outputs);
    void agreed(const commit::Told& agreement, std::uint64_t token, Outputs& outputs);
    void not_agreed(const events::RecordPtr& record, std::uint64_t token, Outputs& outputs);
    // ---- payments that are stored before their first attempt: core_stored.cpp ----
    static OutAnswer stored_answer(const events::Record& scheduled, std::uint64_t request);
    base::Result<> decide_review(const WithdrawParked& decision, std::uint64_t token, Outputs& outputs);
    bool answer_stored(const Submit& submit, const base::Digest128& key, std::uint64_t token, Outputs& outputs);
    bool is_overdue(const ScheduledPayments::Entry& entry) const;
    bool is_unpayable(const ScheduledPayments::Entry& entry) const;
    bool hold_for_review(const base::Digest128& key, const Screening& screening, std::uint64_t token, Outputs& outputs);
    bool end_unpayable(const base::Digest128& key, const Screening& screening, std::uint64_t token, Outputs& outputs);
    void make_group();
    static void keep_record(Instance& instance, const events::RecordPtr& record);
    void learn_key(const events::LogEntry& entry, std::int64_t ended_ns);
    void on_peer_down(const PeerDown& peer, std::uint64_t token, Outputs& outputs);
    void on_peer_up(const PeerUp& peer, std::uint64_t token, Outputs& outputs);
    bool order_for_manager(const OperatorOrder& order) const;
    void send(events::Message&& message, std::uint64_t after, std::uint64_t token, Outputs& outputs);
    std::vector<Key> sorted_keys() const;  // of all instances: the order of a hash table is no order to act in
    void answer_when_durable(std::uint64_t lsn, OutAnswer&& answer, std::uint64_t token, Outputs& outputs);
    void observe_order(const Xid& xid, const std::shared_ptr<const events::OperatorNote>& order, std::uint64_t token, Outputs& outputs, const std::string& account = {});
    void observe(const Xid& xid, events::EventKind kind, events::Note note, std::uint64_t after, std::uint64_t token, Outputs& outputs, std::vector<NodeId> quorum = {});
    void observe_wait(const Xid& xid, const ledger::Verdict& verdict, std::uint64_t after, std::uint64_t token, Outputs& outputs);
    void on_vote(const ExternalVote& vote, std::uint64_t token, Outputs& outputs);
    void follow_verdict(const Xid& xid, const ledger::Verdict& verdict, const std::vector<ledger::Touch>& touched, std::uint64_t token, Outputs& outputs);
    void observe_locks(const Xid& xid, const std::vector<ledger::Touch>& touched, std::uint64_t after, std::uint64_t token, Outputs& outputs);
    base::Result<> accepts(const Submit& submit, const commit::Protocol*& protocol) const;
    void on_submit(const Submit& submit, std::uint64_t token, Outputs& outputs);
    void on_message(const events::Message& message, std::uint64_t token, Outputs& outputs, const ports::Paid* paid = nullptr);
    void on_timer(const TimerFired& timer, std::uint64_t token, Outputs& outputs);
    void on_order(const OperatorOrder& order, std::uint64_t token, Outputs& outputs);
    void on_open(const OpenAccounts& open, std::uint64_t token, Outputs& outputs);
    void on_set(const SetAccount& set, std::uint64_t token, Outputs& outputs);
    void on_audit(const AuditOrder& audit, std::uint64_t token, Outputs& outputs);
    void start_participant(const events::Message& prepare, const ports::Paid* paid, std::uint64_t token, Outputs& outputs);
    void ask_vote(const Key& key, const events::PaymentPtr& payment, std::uint64_t token, Outputs& outputs);
    void granted(std::vector<ledger::Granted>& list, std::uint64_t after, std::uint64_t token, Outputs& outputs);
    void chain(events::Record& order);
    std::uint64_t append(events::RecordPtr record, std::vector<NodeId> quorum, std::uint64_t token, std::uint64_t after, Outputs& outputs);
    std::uint64_t low_water() const;
    commit::Context context(NodeId coordinator) const { return {m_config, m_config.self, m_incarnation, coordinator, m_config.shape, m_books.external() != nullptr}; }
    base::Result<> replay(const events::RecordPtr& record, std::uint64_t lsn);  // 0: from a snapshot
    void resume_instances(Outputs& outputs);

    CoreConfig m_config;
    Incarnation m_incarnation = 0;
    std::uint64_t m_next_lsn = 1;
    std::uint64_t m_synced_lsn = 0;
    std::uint64_t m_start_lsn = 0;                    // the incarnation record: nothing leaves before it is durable
    std::uint64_t m_start_token = 0;
    bool m_started = false;                           // its incarnation is on disk; until then inputs wait
    std::int64_t m_now_ns = 0, m_host_ns = 0;
    std::uint64_t m_next_counter = 1;
    std::unordered_map<Key, Instance, KeyHash> m_instances;
    std::map<std::uint64_t, Key> m_waiting;           // unsynced forced lsn -> instance
    std::set<std::uint64_t> m_open_counters;          // own unfinished XIDs of this incarnation
    std::map<NodeId, Incarnation> m_peers;            // the latest lives heard of
    std::map<NodeId, Incarnation> m_linked;           // and those that a link from here has reached
    FinishedXids m_finished;                          // branches
    FinishedXids m_ended;                             // coordinator's halves of transactions that another manager began
    bool m_several_managers = false;                  // of the shape
    bool m_uses_store = false;                        // the cluster's protocol keeps its decisions in etcd
    bool m_replicates_schedule = false;               // the schedule is in the log of a Raft group
    std::uint64_t m_owned_term = 0;                   // in which it has led that group and applied all earlier entries; no part of the value
    std::set<Xid> m_foreign;                          // of those, the open ones
    KeyTable m_keys;
    std::map<std::uint64_t, Xid> m_lazy_refusals;     // unsynced lsn -> whose: until then nobody may build on it
    std::map<base::Digest128, Key> m_open_keys;
    bool m_keeps_all_keys = false;                    // of the shape: core_keys.cpp
    std::multimap<base::Digest128, Xid> m_guarded;    // by open branches here; follows from the instances
    struct KeyWaiter { events::PaymentPtr payment; std::uint64_t token; };
    std::map<Xid, KeyWaiter> m_key_waiters;           // branches that vote once an earlier attempt has released their key
    std::uint64_t m_order_hash = 0;
    Books m_books;
    struct ForcedAnswer { events::Outcome outcome; OutAnswer answer; std::shared_ptr<const events::OperatorNote> note; std::uint64_t token; };
    std::map<Xid, ForcedAnswer> m_forced_answers;     // for operators whose forced outcome or compensation the external accounts have yet to confirm
    VoteQueue m_vote_queue;
    bool m_admitting = false;                         // admit_queued() is running
    ScheduledPayments m_scheduled;
    events::Day m_today = 0;                          // 0: nobody has told. No part of the value, as all that follows
    int m_scheduled_tries = 0;
    bool m_held_for_clock = false;                    // some payments are in Step::held because of Hold::clock
    bool m_scheduled_armed = false;
    bool m_awaits_peers = true;                       // until the first retry: participants may still be connecting
    DuePayments m_due;
    std::int64_t m_due_armed_ns = 0;                  // what the timer of m_due is set for; 0: it is not set
    std::set<NodeId> m_away;                          // reported to be down: what needs them does not begin
    struct ScheduledAsk { events::RecordPtr record; OutAnswer answer; std::uint64_t token; };
    std::vector<ScheduledAsk> m_scheduled_asks;             // who waits until the group has agreed to a record
    events::Losses m_losses;
    events::Safeguards m_safeguards;                  // no part of the value, because no search produces any
    std::vector<events::RecordPtr> m_ended_by_loss;   // scheduled payments that a LOST record has ended since the last INCARNATION
    std::set<Xid> m_unbooked;                         // told to commit them, and has lost them; no part of the value
    struct Deferred { CoreInput input; std::uint64_t token; };
    std::vector<Deferred> m_deferred;                 // inputs that came before the incarnation record was durable
    struct PendingAnswer { std::uint64_t lsn; OutAnswer answer; std::uint64_t token; };
    std::vector<PendingAnswer> m_answers;             // answers of node-level records (accounts, orders) behind their lsn
};

}  // namespace indoubt::runtime
