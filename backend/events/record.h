// SPDX-License-Identifier: GPL-3.0-or-later
// Records: the durable log of a node. A node's state is exactly the replay of its records. One wide struct, as Message.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "events/message.h"
#include "events/note_facts.h"
#include "events/safeguard.h"
#include "events/scheduling.h"

namespace indoubt::events {

enum class RecordKind : std::uint8_t {
    incarnation = 1,   // forced at each start: `incarnation`
    shape = 2,         // the cluster: `shape`
    account = 3,       // accounts opened, or external flows: `accounts`
    begin = 4,         // coordinator, lazy: protocol, enrolled, payment
    prepared = 5,      // participant, forced: protocol, enrolled, payment (own legs), low_water
    refused = 6,       // participant, forced when a peer or operator asks, else lazy: refusal
    decision = 7,      // coordinator or participant: outcome, idempotency_key (coordinator), refusal/text of an abort, proof_lsn
                       // (participant: the record at `node` that proves it; coordinator, in snapshots only: this record's own lsn)
    end = 8,           // coordinator, lazy: all ACKs are in. heuristic: as far as this life of the coordinator was told; the lasting
                       // truth about a heuristic is the branch's own HEURISTIC and DAMAGE records, which no restart can lose
    heuristic = 9,     // participant, forced: outcome taken on an operator's order; `order`
    damage = 10,       // participant, forced: the decision contradicts the heuristic; outcome = the real one
    forget = 11,       // operator: the finished heuristic branch is dropped; `order`
    order = 12,        // an operator's order: `order` (actor, reason, ticket, hash chain)
    finished = 13,     // snapshots only: which XIDs of a coordinator are finished, and how: `low_water`, `spans`, `bytes`
    keys = 14,         // snapshots only: idempotency keys with their XIDs and what they paid: `bytes`. Or a page of them from another
                       // replica, forced: agreement->entries with end, no outcome, the key's digest as text and its seconds as term
    counters = 15,     // in snapshots: next XID counter etc.: `low_water`. Or, also in the log, only a `safeguard`
    pre_committed = 16,  // three-phase, forced: coordinator or branch; agreement->ballot = LastElected, ->attempt = LastAttempt
    pre_aborted = 17,    // three-phase termination, forced: as pre_committed
    elected = 18,        // E3PC, forced: agreement->ballot = LastElected
    accepted = 19,       // Paxos acceptor, forced: agreement->ballot, ->votes; enrolled
    promised = 20,       // Paxos acceptor, forced: agreement->ballot
    raft_term = 21,      // Raft, forced, XID empty: agreement->ballot = term; node = voted for
    raft_entries = 22,   // Raft, forced, XID empty: agreement->entries, the first at ->index; what stood there and behind it is gone
    raft_snapshot = 23,  // Raft, XID empty, forced when a leader sent it: replaces every Raft record before it. agreement->ballot = term,
                         // node = voted for, ->index and ->attempt covered; ->entries: ->committed many of the covered part, the
                         // decisions still open and (end) those whose keys move to this node's table; then the entries behind it
    account_set = 24,    // forced: accounts that exist get these settings: `accounts` (holder, limit_minor, bank, alone), `order`
    lost = 25,           // forced: records that this node had written are gone. incarnation = the last life that may miss some,
                         // low_water = the last lsn that was durable in it, if known, `text`
    scheduled = 26,         // whoever may begin payments: one that waits. idempotency_key, payment, protocol (no name: the cluster's), `parking`;
                         // low_water names this waiting, for a key may wait again. Forced; where a group keeps decisions, an entry of its
                         // log that each replica writes down when it is committed: proof_lsn = its place there, not forced
    scheduled_over = 27,    // its waiting is over: idempotency_key, low_water and proof_lsn as above, `parking` how, refusal and text why, `order`
                         // who withdrew it. Forced, unless it has started: then its key tells it too
    etcd_checkpoint = 28,  // etcd-2pc coordinator, forced, XID empty. `enrolled` lists its incarnations that may still have batches in etcd.
    etcd_write = 29,       // The simulated etcd, forced, XID empty: the request that changed it. `low_water` is the kind of its message.
};
inline constexpr int record_kinds = 29;
std::string_view word(RecordKind kind);  // "PREPARED", "COMMIT"... are made by word(const Record&)

enum class AccountKind : std::uint8_t {
    current = 0,     // a customer's; a credit card is one with a credit line
    wallet = 1,      // a customer's, with a ceiling
    loan = 2,        // a customer's, below zero by nature
    own = 3,         // the bank's: fees, interest, money of open authorisations, money without an owner
    outside = 4,     // cash and the world beyond: money enters and leaves the cluster only here
    settlement = 5,  // another bank's, at its agent
    mirror = 6,      // what a bank itself keeps of its account at the agent: the same amount with the other sign
};
inline constexpr int account_kinds = 6;
std::string_view word(AccountKind kind);

enum class AccountState : std::uint8_t { open = 0, no_payments_out = 1, frozen = 2, closing = 3, closed = 4 };
inline constexpr int account_states = 4;
std::string_view word(AccountState state);

struct AccountLine {
    std::string account, holder;
    Currency currency;
    std::int64_t posted_minor = 0;  // opening balance, or balance at a snapshot
    std::int64_t limit_minor = -1;  // most that one payment may debit; -1 = none
    std::string bank = {};          // BIC, where the number does not identify the account alone
    bool alone = false;             // one debit at a time: each waits until the one before is decided
    AccountKind kind = AccountKind::current;
    AccountState state = AccountState::open;
    std::int64_t floor_minor = 0;      // the least that may be left; -50000 is a credit line of 500.00
    std::int64_t ceiling_minor = 0;    // the most that may lie there; 0 = any amount
    std::int64_t day_limit_minor = 0;  // the most that may go out on one day; 0 = any amount
    std::string aliases = {};          // other names, with a blank between them: a phone number, a card's token
    std::int64_t spent_minor = 0;      // in snapshots: what went out on `spent_day`
    std::string spent_day = {};        // YYYY-MM-DD
    std::string name() const { return account_name(account, bank); }
    friend bool operator==(const AccountLine&, const AccountLine&) = default;
};

struct ClusterShape {
    std::string name = "Local sandbox";
    std::string environment = "sandbox";  // sandbox, drill, test, production
    NodeId coordinator;
    // Only a simulated cluster has a `store`, which stands for etcd.
    enum Role : std::uint8_t { by_place = 0, manager = 1, participant = 2, both = 3, store = 4 };  // by_place: the coordinator manages, the others participate
    struct Member {
        NodeId node;
        std::string title, bic;
        Role role = by_place;
        std::string accounts = {};  // the address of its external accounts, never with a password; empty: the built-in ledger
        friend bool operator==(const Member&, const Member&) = default;
    };
    std::vector<Member> members;  // the coordinator first
    ProtocolChoice protocol;
    // Made at random with the data directory, and the same for ever: its XIDs are no other cluster's. 0: older, or simulated.
    std::uint64_t identity = 0;
    std::uint32_t tag() const { return base::cluster_tag(identity); }  // in its XIDs
    // Whoever can host the coordinator's half: the coordinator, and with it the acceptors of Paxos Commit or the replicas of a Raft group.
    bool manages(NodeId node) const;
    bool participates(NodeId node) const;
    bool has_external_accounts(NodeId node) const;
    std::vector<NodeId> managers() const;  // the coordinator first
    friend bool operator==(const ClusterShape&, const ClusterShape&) = default;
};
std::string_view word(ClusterShape::Role role);  // "by place", "manager", ...

// What an operator ordered: who, why, on what ticket. `previous` is the hash of the previous order record of this node.
struct OperatorNote {
    std::string actor;
    Text reason;
    std::string ticket;
    Text action;
    std::string idempotency_key;
    std::uint64_t previous = 0;
    Text evidence = {};         // what was on disk of the payment when a forced outcome was asked for or approved (view/fold/outcomes/force_request.h)
    bool owner = false;         // asked for or approved with the cluster's own token, whatever name it gave
    std::int64_t look_again_ns = 0;  // a remark: when somebody should look at the payment again; 0: as it was, look_no_more: never
    NoteFacts facts = {};            // what programs read; the strings above are rendered from it (events/notes.h). Not hashed
    static constexpr std::int64_t look_no_more = -1;
    friend bool operator==(const OperatorNote&, const OperatorNote&) = default;
};

struct Span {
    std::uint64_t first = 0, last = 0;  // inclusive
    friend bool operator==(const Span&, const Span&) = default;
};

struct Record {
    RecordKind kind = RecordKind::order;
    bool forced = false;
    bool coordinator = false;  // the record is of the coordinator's half of this XID
    Xid xid;
    Incarnation incarnation = 0;
    ProtocolChoice protocol;
    std::vector<Enrolled> enrolled;
    PaymentPtr payment;
    Outcome outcome = Outcome::none;
    Refusal refusal = Refusal::none;
    Heuristic heuristic = Heuristic::none;
    Text text;
    std::string idempotency_key;
    std::uint64_t low_water = 0;
    std::uint64_t proof_lsn = 0;
    NodeId node;                 // finished: the coordinator meant
    std::vector<AccountLine> accounts;
    std::vector<Span> spans;
    std::shared_ptr<const ClusterShape> shape;
    std::shared_ptr<const OperatorNote> order;
    std::string bytes;
    AgreementPtr agreement;
    std::int64_t at_ns = 0;      // coordinator: when; the END's dates its key. Told by the driver, never read by a machine
    std::shared_ptr<const Parking> parking;
    SafeguardPtr safeguard;      // counters, lost, and a scheduled payment that it holds (events/safeguards.h). Not hashed

    friend bool operator==(const Record& a, const Record& b);  // without at_ns
};
std::string word(const Record& record);  // "PREPARED", "COMMIT", "ABORT", "END", "HEURISTIC COMMIT", ...
std::uint64_t hash_value(const Record& record);
std::size_t rough_bytes(const Record& record);  // in a message; rather too many

// Lost records may include a withdrawal, so a scheduled payment of that node ends as refused, unless the node stores it again for a review.
// This record has no outcome. Every other refusal, in every released version, has the outcome `abort`.
std::shared_ptr<Record> end_after_loss(const Record& scheduled, const Record& lost);
bool is_end_after_loss(const Record& over);

// A HEURISTIC record without an operator's note: the branch was ended in its external accounts, not through Indoubt.
inline bool ended_externally(const Record& record) { return record.kind == RecordKind::heuristic && !record.order; }

}  // namespace indoubt::events
