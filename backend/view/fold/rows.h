// SPDX-License-Identifier: GPL-3.0-or-later
// The values that a View answers with. Code that only passes or prints them includes this header, and not view.h.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "events/account_settings.h"
#include "view/fold/transaction.h"

namespace indoubt::view {

class View;

using TransactionPtr = std::shared_ptr<const Transaction>;

enum class NodeState : std::uint8_t { unknown, up, down, suspended, unreachable };
std::string_view word(NodeState state);

struct NodeRow {
    NodeId node;
    std::string title, bic;
    bool coordinator = false;      // it manages payments and keeps no accounts: the coordinator first, then further managers
    std::uint64_t leads_term = 0;  // Raft: the term in which it is the established leader; 0: it does not lead
    NodeState state = NodeState::unknown;
    Incarnation incarnation = 0;
    std::int64_t since_hlc = 0;  // of the state
    Text why_down;               // as it was said when it went down, or did not start; empty: it is not down
    Text why_not_started;        // the error, if it is down because it could not be started
    std::int64_t last_hlc = 0;   // last event from it
    std::uint64_t synced_lsn = 0, last_lsn = 0;
    std::uint64_t events = 0, syncs = 0, forced = 0, sends = 0;
    std::vector<std::int64_t> recent_sync_ns;  // up to 256 last sync durations, for its p99
    std::uint32_t locks = 0, in_doubt = 0;
    Text store_problem = {};                              // etcd-2pc: why this coordinator cannot write to etcd; empty if it can
    std::string host = {};                                // empty unless the node has been unreachable (reachability.h)
    std::int64_t unreachable_hlc = 0, reachable_hlc = 0;  // when contact was last lost and last restored; 0: never
    Text accounts_problem = {};                           // why this participant cannot use its external accounts; empty if it can
    std::int64_t vote_ns = 0;      // the moving average of the time from a payment's start until its vote arrived; 0: unknown
    std::int64_t sync_ns() const;  // the median of its last few syncs; 0: unknown
};

struct LockRow {
    NodeId node;
    std::string account;
    Xid holder;
    events::Amount amount;
    std::int64_t since_hlc = 0;
    std::shared_ptr<const std::vector<Xid>> queue;              // of the account: many payments may have it on hold at once
    const std::vector<Xid>& waiters() const { return *queue; }  // first come first
};

struct AccountRow {
    NodeId node;
    std::string account, holder;
    Currency currency;
    std::int64_t opening_minor = 0, posted_minor = 0, held_minor = 0, limit_minor = -1;
    std::int64_t changed_hlc = 0;
    // From when on every posting was seen, and the balance then. 0: not known (a snapshot told it, and it names no time).
    std::int64_t known_hlc = 0, known_minor = 0;
    bool opened = false;  // that is its opening
    bool alone = false;   // one debit at a time
    // BIC, of an account whose number does not identify it alone. Where `account` does not name it: several with a blank between them, if
    // nobody knows whose it is; empty: nobody has named one.
    std::string bank = {};
    bool unopened = false;  // payments prove it, and what it was opened with is lost: the balance lacks that
    events::AccountKind kind = events::AccountKind::current;
    events::AccountState state = events::AccountState::open;
    std::int64_t floor_minor = 0, ceiling_minor = 0, day_limit_minor = 0;  // as in events::AccountLine
    std::string aliases = {};                                              // other names, with a blank between them
    // What could go out now, if that is bounded at all (events::has_floor).
    std::int64_t available_minor() const;
};

struct Posting {  // one line of an account's history
    std::int64_t hlc = 0;
    Xid xid;
    std::int64_t amount_minor = 0, balance_minor = 0;
};

// A payment that waits for its day, and how that ended. It has no XID before it begins: its idempotency key names it.
struct ScheduledRow {
    NodeId node;                        // that keeps it, or one of several
    events::RecordPtr scheduled, over;  // over: null while it waits
    std::int64_t scheduled_hlc = 0, over_hlc = 0;
    const std::string& key() const { return scheduled->idempotency_key; }
    const events::PaymentPtr& payment() const { return scheduled->payment; }
    const std::string& why() const { return scheduled->parking->why; }  // "dated", "queued", "review" or "risk"
    bool queued() const { return scheduled->parking->reason == events::ParkingReason::queued; }
    const std::string& due() const { return scheduled->parking->due; }  // not before this day, YYYY-MM-DD
    events::ParkedEnd end() const { return over ? over->parking->end : events::ParkedEnd::none; }
    Xid xid() const { return over ? over->parking->xid : Xid{}; }  // started, or refused by a bank: the transaction that it was
    bool in_review() const {
        return scheduled->parking->reason == events::ParkingReason::review;
    }  // held and not released; it may have ended
    bool held() const { return in_review() && !over; }
    bool released() const { return scheduled->order != nullptr; }
    Text reason() const {
        return !over ? Text() : over->order && in_review() ? over->order->reason : over->text;
    }                                                                                               // why it was refused or withdrawn
    std::string actor() const { return over && over->order ? over->order->actor : std::string(); }  // who withdrew or rejected it
};

// A rule that rings, as the last record says that told of it.
struct AlertRow {
    NodeId node;  // in whose log that stands
    std::int64_t hlc = 0;
    events::RecordPtr record;  // alert_of() reads its order
};

struct FaultRow {
    std::uint64_t id = 0;
    std::string rule;
    bool active = true;
    std::int64_t since_hlc = 0;
};

// One bucket of the flow charts, one second of hlc time.
struct FlowBucket {
    std::int64_t second = 0;  // hlc / 1e9
    std::uint32_t committed = 0, aborted = 0, begun = 0, events = 0;
    // What payments took that were over in this second (Transaction::age_ns), sampled: at most 256 kept uniformly. Apart, for an abort by
    // timeout says nothing of how quick a commit is.
    struct Latency {
        std::uint32_t count = 0;
        std::vector<std::uint32_t> us;
    };
    Latency latency, abort_latency;
    std::int64_t oldest_in_doubt_ns = 0;  // worst within the bucket
    std::uint32_t rejected = 0;           // see causes/rejections.h; a restated state does not have them
};

// A link that a fault cuts now: what `from` sends does not reach `to`.
struct CutLink {
    NodeId from, to;
    bool bidirectional = false;
    std::int64_t since_hlc = 0;
    std::string xid = {};  // whose messages it takes; empty: everybody's
};

// Why payments are stuck, grouped: one dead coordinator is one cause.
struct Cause {
    enum class Kind : std::uint8_t {
        node_down,
        node_suspended,
        no_answer,
        held_message,
        cut_link,
        lock_wait,
        not_delivered,
        heuristic,
        damage,
        lost_records,
        not_known,
        node_unreachable,
        external_accounts,
        rule
    } kind = Kind::no_answer;
    NodeId node;                 // what is broken, who does not answer, who has not been told; cut_link: whose messages are lost
    NodeId peer;                 // cut_link: on their way to this one; else empty
    bool bidirectional = false;  // cut_link: and the other way round
    bool late = false;           // no_answer: it does answer, but late
    std::int64_t since_hlc = 0;
    // 0: it lasts; else it is over since then. Its payments, if any are left, have yet to be tried again; without any it is still listed
    // for a while, until `leaves_hlc`, for what comes back within that time is the same cause.
    std::int64_t repaired_hlc = 0, leaves_hlc = 0;
    bool in_time = false;                                                // over: and payments have gone through there in time since
    bool over() const { return repaired_hlc != 0 && payments.empty(); }  // nothing waits for it, and nobody has to do anything
    std::vector<Xid> payments;                                           // oldest due first
    std::map<Currency, std::int64_t> held_minor;
    std::int64_t first_due_ns = 0;  // 0 = none
    std::string rule = {};          // rule: its name,
    Text said = {};                 // why it rings,
    std::string filter = {};        // and which payments it counts
    // What broke, where, since which event: "cut-link.T.B.1700000000000000000". It stays while the cause lasts, whoever asks and however
    // often payments come and go; what comes back after it was over has another one.
    std::string id() const;
    std::string place() const;  // the id without its time, as people write it: "cut-link.T.B"
};
std::string_view word(Cause::Kind kind);  // "node-down", "cut-link"
// How a cause stands at a moment. It lasts also while nothing waits for it and it may come back as the same one.
enum class Standing : std::uint8_t { not_begun, lasts, over };

// What is known of when a cause began: `since_hlc` is that time; or it had begun by then; or `since_hlc` only tells it from other causes.
enum class CauseBegin : std::uint8_t { known, or_earlier, not_known };
std::string_view word(CauseBegin begin);  // "known", "or-earlier", "not-known"

struct Counters {
    std::uint32_t in_doubt = 0, stuck = 0, blocked = 0, not_delivered = 0, heuristic = 0, damage = 0, past_due = 0, waiting = 0, open = 0;
};

}  // namespace indoubt::view
