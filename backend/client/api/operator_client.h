// SPDX-License-Identifier: GPL-3.0-or-later
// The one interface through which the console, the command line and the load generator see a cluster: value types and RAII
// subscriptions. Sources behind it: gRPC (bundled or remote), simulation, recording.
//
// Threads: every call may come from any thread; calls block up to their deadline (never call them on the GUI thread: feed/
// has an executor). Sinks are called on the source's own thread and must not block.
#pragma once
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "events/account_settings.h"
#include "events/event.h"
#include "events/order.h"
#include "events/risk_forecast.h"
#include "rpcs/common.h"
#include "view/filter/payment_query.h"
#include "view/fold/facts.h"
#include "view/fold/given_order.h"
#include "view/fold/users.h"
#include "view/fold/view.h"
#include "view/queries/complete_until.h"
#include "view/summary/range_summary.h"

namespace indoubt::client {

using base::NodeId;
using base::Result;
using base::Xid;

// Appends a clause after a semicolon. Either text may be empty.
inline void add_clause(Text& text, const Text& clause) {
    if (!clause.empty()) text = text.empty() ? clause : msg("%1; %2", text, clause);
}

// Per node: reached or not, as of when. Every answer carries it, or puts it where a call's `coverage` points.
using rpcs::Coverage;
using rpcs::Coverages;

using NodeStatus = view::NodeFacts;
using Fault = view::FaultFacts;
using view::ParkedPayment;

struct ClusterInfo : view::ClusterFacts {
    std::vector<NodeStatus> nodes;
    Coverages coverage;
    bool compares_files = false;        // its sessions answer compare(); older services cannot tell what other files have paid
    bool keeps_dated = false;           // a payment with a date ahead waits for its day; older services pay it at once
    bool repeats_payments = false;      // it supports standing orders and loans
    bool reminds = false;               // a note may say when to look at a payment again; to older services order() sends no such time
    std::vector<view::HostFacts> hosts = {};  // empty if the cluster runs in one process
    bool restored = false;              // its data directory was restored from a backup
    std::optional<std::int64_t> history_lag_ns = {};  // age of the oldest record that the payment history lacks
};

enum class Wait : std::uint8_t { none, decided, applied };
struct EarlierPayment {                 // that a row of a payment file repeats, or is suspected to
    Xid xid;
    std::string paid_on, execution_date;  // YYYY-MM-DD; execution_date empty: none was named
    std::string end_to_end_id, reference, file;
    std::string parked_until = {};      // it is not paid yet: it waits for this day, and has no XID
    // It waited for its execution date, was withdrawn on this day and never paid. `withdrawn_by` empty: records were lost, and nobody knows
    // whether it was withdrawn.
    std::string withdrawn_on = {}, withdrawn_by = {};
    Text withdrawn_reason = {};
    Text suspicion = {};  // of a suspected duplicate: why it is suspected
};
struct SubmitReply {
    Xid xid;
    events::Outcome outcome = events::Outcome::none;  // none: unknown as yet, and shown so
    events::Refusal refusal = events::Refusal::none;
    Text text;
    bool duplicate = false;             // the key was known: this is the first outcome
    bool applied = false;
    std::int64_t decided_us = 0, applied_us = 0;  // measured at the service
    std::optional<EarlierPayment> earlier = {};   // of a row that was paid before, or refused as a suspected duplicate
    std::string parked_until = {};      // its execution date is ahead: it is kept, and paid on this day, "2027-01-03". No XID, no outcome as yet
    bool held = false;                  // with parked_until: it is held for review, and is paid only if it is released
    events::RiskForecast risk = {};     // of a compared row
};

// A payment request as a broker delivered it, and what to do with it (queue.proto).
struct QueueMessage {
    std::string id, body;
};
struct EnqueueResult {
    enum class Disposition : std::uint8_t { retry, acknowledge, dead_letter } disposition = Disposition::retry;
    bool duplicate = false;
    Text reason;
};

struct ScheduledList {                     // by day
    std::vector<ParkedPayment> payments;
    std::uint64_t matched = 0;          // before the limit
    Text missing;                // in words: what may not be in it, for records of whoever keeps them are lost
    Coverages coverage;
    std::string today = {};             // the cluster's date; empty if the service is too old to report it
};
struct WithdrawOrder {
    std::string payment;                // its idempotency key, or a reference that fits one that waits
    std::string actor, reason, ticket, idempotency_key;
};

// Rich order of an operator; the idempotency key is made by the caller once per intent.
using Action = events::OrderKind;
struct OrderRequest {
    Xid xid;
    Action action = Action::retry;
    std::optional<NodeId> branch;       // resolve, forget, refuse
    std::string actor, reason, ticket, idempotency_key;
    bool pays_file = false;             // a note of no payment: the actor hands in the payment file that `reason` names
    std::int64_t asked_hlc = 0;         // approve, decline: the request that was read, and no other one; 0: whichever stands
    std::int64_t look_again_ns = 0;     // note, claim, release: when somebody should look at the payment again; 0: as it was, -1: never
    std::vector<Text> informed = {};  // what the customer was told: a note without a reason, or one sentence with a forced outcome
};
struct OrderReply {
    Text text;                   // "done: ..." in words
    Coverages coverage;
    std::vector<NodeId> missed = {};    // it was meant for these too, and was not carried out there
};

// What people have ordered, over the whole history. Times are hlc, 0: open.
struct OrderQuestion {
    std::string filter;                 // the filter language; terms about a payment ask for that of the order
    std::size_t limit = 1000;           // the newest so many
    std::int64_t from_hlc = 0, until_hlc = 0;  // not before the first, and before the second
};
struct OrderList {
    std::vector<view::GivenOrder> orders;  // newest first
    bool more = false;                  // older ones match too
    view::CompleteUntil complete_until = {};
    Coverages coverage;
};

struct AccountOrder {
    std::string account;                // as its row names it
    std::optional<NodeId> node;         // where the account exists at several participants
    events::AccountSettings settings;   // what is not named stays as it is
    std::string actor, reason, ticket, idempotency_key;
};

using view::NodeAction;

// A fault rule in the words of `fault add`: "crash before force COMMIT at T", "drop YES from A to T", "delay 200ms COMMIT from T to B",
// "cut T to B", "cut A and T", "hold YES from C to T", "crash after send COMMIT 1 of 3 at T".

struct TransactionList {
    std::vector<view::TransactionPtr> transactions;
    std::optional<std::uint64_t> matched;  // all matches, before the limit; absent if it was not asked for, or an older service does not know
    std::int64_t now_hlc = 0;
    Coverages coverage;
    view::CompleteUntil complete_until = {};
    std::string next = {};              // of a page(): asks for the next page; empty: this is the last one
};
struct PageRequest {
    std::string filter;
    std::size_t limit = 0;              // rows of one page; 0: 1000
    view::PaymentOrder order = {};
    std::string from = {};              // `next` of the page before
    // Counting can take much longer than the first page, so an interactive list asks for the two separately.
    enum class Wanted : std::uint8_t { rows_and_total, rows, total } wanted = Wanted::rows_and_total;
    std::string actor = {};             // for is:mine and claimed:me
    std::vector<Xid> watched = {};      // for is:watched
    view::Scope scope = view::Scope::attempts;  // for payments, an older service answers UNIMPLEMENTED
};
// Receives the rows of an export in order, a few hundred at a time. False stops the export.
using TakePayments = std::function<bool(const std::vector<view::TransactionPtr>&)>;

struct AccountList {
    std::vector<view::AccountRow> accounts;
    std::vector<std::optional<std::int64_t>> at_minor;  // beside accounts, if a time was asked for; nothing: not known, or not open then
    std::uint64_t matched = 0;          // before the limit
    Coverages coverage;
};
struct AccountHistory {
    view::AccountRow account;
    std::vector<view::Posting> postings;  // oldest first
    bool complete = true;               // from its opening on; else from account.known_hlc on
    Coverages coverage;
    // Of older_bookings():
    std::int64_t older_hlc = 0;         // asks for those before these; 0: there are none
    std::vector<view::TransactionPtr> payments = {};  // of these bookings, as the account's participant knows them
};

struct PointInTime {                               // a stretch of the cluster's history, to be folded as it is
    std::vector<events::Event> state;         // brings an empty view to the moment before `events`; not in the order of time
    std::vector<events::Event> events;        // in the one order; records, and what happened to nodes
    std::int64_t from_hlc = 0, until_hlc = 0; // what `events` covers
    bool first = false, last = false;         // nothing older, nothing newer is on disk
    Text missing = {};                 // in words: what of it could not be read; empty: nothing
    Coverages coverage = {};
};
struct HistorySpan {
    std::int64_t first_hlc = 0, last_hlc = 0;  // 0: nothing was written yet
    std::int64_t indexed_hlc = 0;              // activity and marks are known up to here; the rest follows behind the commits
    std::vector<std::pair<std::int64_t, std::uint64_t>> activity = {};  // begin of a minute (seconds since 1970), records in it
    std::int64_t delivered_from_hlc = 0;       // a new watch() delivers every event from here on; 0: all that there is
    std::vector<events::Event> marks = {};     // crashes, restarts and faults, in the one order
    Coverages coverage = {};
    std::int64_t recent_from_hlc = 0;          // as delivered_from_hlc, for a watch() of `recent_state`; 0: the same
};

// A `tail` for watch(): a recent state and the events after it, which is quicker to read than all kept events.
inline constexpr std::uint64_t recent_state = UINT64_MAX;

// How late the events of watch() are (view/fold/watermark_clock.h).
struct ClusterClock {
    std::int64_t now_hlc = 0;        // what time it is there
    std::int64_t watermark_hlc = 0;  // every earlier event is in the stream
    std::int64_t newest_hlc = 0;     // of its newest event; 0: there is none
};

class EventSink {
  public:
    virtual ~EventSink() = default;
    // A batch in causal order (hlc, node, incarnation, seq). A gap arrives as an event of kind gap.
    virtual void events(std::vector<events::Event>&& batch) = 0;
    // The stream broke (text says why) or came back (empty text). It resumes by itself from where it was.
    virtual void connection(const Text& text) = 0;
    // `all`: everything that was so when the stream began has been told. false comes first, before the stream's first events, and says that
    // true will come. An older service says neither.
    virtual void whole(bool all) { static_cast<void>(all); }
    // The stream continues from another gateway, which may reach other hosts than the previous one. Return true after discarding all
    // state, to receive the new stream in full. Otherwise the events that were already delivered are left out.
    virtual bool start_over() { return false; }
};

// Lives as long as the subscription; its destructor returns only when no sink call is running.
class Subscription {
  public:
    virtual ~Subscription() = default;
};

class SubmitSession {  // many payments in flight over one stream
  public:
    virtual ~SubmitSession() = default;
    // `done` runs on the session's thread: once when decided (applied = false), once when applied if asked for; or once with an error.
    using Done = std::function<void(const Result<SubmitReply>&)>;
    virtual void submit(const events::Payment& payment, Wait wait, Done done) = 0;
    // The rows of a payment file, before the first of them is submitted: an answer each, in their order. No outcome: it may be submitted;
    // a commit: paid before; an abort: suspected to be a duplicate. Once a session; blocks until all are judged. An error: none was.
    virtual Result<std::vector<Result<SubmitReply>>> compare(const std::vector<events::Payment>& file) = 0;
    // From now on suspected duplicates are paid when they are submitted.
    virtual void allow_duplicates() = 0;
};

class FeedCalls;  // client/api/feed_calls.h
class RiskCalls;        // client/api/risk_calls.h
class RuleCalls;        // client/api/rule_calls.h
class StatementCalls;   // client/api/statement_calls.h

class OperatorClient {
  public:
    virtual ~OperatorClient() = default;
    // One unary RPC with an encoded request and reply. Use it through call() in client/api/call.h.
    virtual Result<std::string> call_encoded(std::string_view /*method*/, const std::string& /*request*/, std::chrono::milliseconds /*timeout*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this requires a running cluster")};
    }
    virtual Result<ClusterInfo> info() = 0;
    // Everything the service still has, then live. `tail`: at most that many older events (0 = all kept).
    virtual std::unique_ptr<Subscription> watch(EventSink& sink, std::uint64_t tail = 0) = 0;
    virtual Result<ClusterClock> clock() = 0;  // at once, whatever else waits there; an older service: UNIMPLEMENTED

    virtual Result<SubmitReply> submit(const events::Payment& payment, std::optional<events::ProtocolChoice> protocol, Wait wait) = 0;
    virtual std::unique_ptr<SubmitSession> submit_session() = 0;
    virtual Result<std::size_t> open_accounts(NodeId node, const std::vector<events::AccountLine>& lines, const std::string& actor) = 0;

    // The account as it is after it.
    virtual Result<view::AccountRow> set_account(const AccountOrder& order, Coverages* coverage = nullptr) = 0;

    // Payments that wait for their day. submit() takes them like any other, with an execution date that is ahead.
    virtual Result<ScheduledList> scheduled(const std::string& filter, std::size_t limit) = 0;
    virtual Result<ParkedPayment> withdraw_scheduled(const WithdrawOrder& order, Coverages* coverage = nullptr) = 0;  // the payment after it
    // Releases or rejects a payment that is held for review, and returns its new state.
    virtual Result<ParkedPayment> decide_review(const WithdrawOrder& /*order*/, bool /*release*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this source cannot review payments")};
    }
    // Stores requests from a message queue, and returns one result for each. After an error, it is safe to send them again.
    virtual Result<std::vector<EnqueueResult>> enqueue(const std::vector<QueueMessage>& /*messages*/, const std::stop_token& /*stop*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this source cannot take payment requests from a queue")};
    }

    // The newest `limit` matches and their total, however many pages they take.
    virtual Result<TransactionList> list(const std::string& filter, std::size_t limit) = 0;
    // One page. `stop` ends the call, here and at the service, with UNAVAILABLE.
    virtual Result<TransactionList> page(const PageRequest& request, std::stop_token stop = {}) = 0;
    // Every match (or the first `request.limit`, unless that is 0) from one state of the history, in bounded memory. The result has no
    // rows; `matched` is the number of rows that were delivered.
    virtual Result<TransactionList> export_payments(const PageRequest& request, const TakePayments& take, std::stop_token stop = {}) = 0;
    virtual Result<Xid> resolve_reference(const std::string& text) = 0;  // whole or short xid, or a reference that fits one payment
    // The payments whose whole XID, short XID, idempotency key or reference is `text`, newest first. NOT_FOUND if there is none.
    virtual Result<std::vector<Xid>> exact_matches(const std::string& /*text*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this source cannot look up payments")};
    }
    virtual Result<view::TransactionPtr> show(const Xid& xid, Coverages* coverage = nullptr) = 0;
    virtual Result<std::vector<events::Event>> timeline(const Xid& xid, Coverages* coverage = nullptr) = 0;
    // Records of one node from its durable log, by lsn; for `events --from` and history beyond memory. Fewer than `most`: that was all.
    virtual Result<std::vector<events::Event>> records(NodeId node, std::uint64_t from_lsn, std::size_t most, Coverages* coverage = nullptr) = 0;

    // The history around a time, back to the first record. `at_hlc` lies within `events`, with about as much before as behind it.
    virtual Result<PointInTime> moment(std::int64_t at_hlc, std::size_t most) = 0;
    virtual Result<HistorySpan> history_span() = 0;
    // What a report says about a time range. `stop` ends the call, here and at the service. An older service answers UNIMPLEMENTED.
    virtual Result<summary::RangeSummary> summarise(const summary::Request& /*request*/, const std::stop_token& /*stop*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this source cannot summarise a time range")};
    }

    virtual Result<OrderReply> order(const OrderRequest& request) = 0;
    virtual Result<OrderList> orders(const OrderQuestion& question) = 0;  // who did what, when and why
    virtual Result<NodeStatus> node(NodeId node, NodeAction action, const std::string& actor, Coverages* coverage = nullptr) = 0;
    // Restarts it, but only if it has not begun another life since the one that somebody saw (0: none): FAILED_PRECONDITION then says who
    // restarted it. An older service restarts it in any case.
    virtual Result<NodeStatus> restart(NodeId node, base::Incarnation seen, const std::string& actor) = 0;
    // Restarts it although records of its log are gone. It goes on with what there is, and the log keeps who decided so and why.
    virtual Result<NodeStatus> accept_loss(NodeId node, const std::string& reason, const std::string& actor, Coverages* coverage = nullptr) = 0;
    virtual Result<Fault> add_fault(const std::string& rule, const std::string& actor, Coverages* coverage = nullptr) = 0;
    virtual Result<std::vector<Fault>> faults(Coverages* coverage = nullptr) = 0;
    virtual Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const std::string& actor, Coverages* coverage = nullptr) = 0;  // releases what it held

    virtual Result<AccountList> accounts(const std::string& filter, std::size_t limit, std::int64_t at_hlc = 0) = 0;  // at_hlc: fills at_minor
    virtual Result<AccountList> accounts_of(const std::vector<std::string>& numbers) = 0;  // of whatever bank; base/account_number.h
    virtual Result<AccountHistory> history(const std::string& account) = 0;
    virtual StatementCalls statement_calls();
    // A page of it from its participant's log, back to the first booking: the last ones before this time. An older service answers with all
    // that it can tell at once.
    virtual Result<AccountHistory> older_bookings(NodeId node, const std::string& account, std::int64_t before_hlc) = 0;
    virtual FeedCalls& feed();
    virtual RiskCalls& risk();
    virtual RuleCalls& rules();  // alerts that reach people; a source that has none says so at every call
    // Keep this XID's trace, everywhere.
    virtual Result<> keep_trace(const Xid& xid) = 0;

    // Who has a token of their own, and whose token this client has. An older service knows nobody: UNIMPLEMENTED.
    virtual Result<view::Users> people() { return base::Error{base::ErrorCode::unimplemented, msg("this cluster does not support users")}; }
    // The answer is the token of whoever was added or gets a new one: it is told here and nowhere else.
    virtual Result<std::string> change_users(const view::UserChange& /*order*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this cluster does not support users")};
    }

    // Nobody waits for answers any more: calls under way, and all that come later, end at once with UNAVAILABLE. What a service has
    // taken it still carries out. Subscriptions and sessions end as ever.
    virtual void end_calls() = 0;
};

struct Connection {
    std::string target;      // "unix:PATH" or "HOST:PORT"
    std::string token_file;  // readable by its owner only; empty: as the registry says, for a cluster of this user
    // For a cluster on several hosts. The client uses TLS with this file's CA. Without a target it uses the file's gateways, and without a
    // token file it uses owner.token beside this file.
    std::string cluster_file = {};
};
// Connects lazily; errors come with the calls. Empty list: the one running local cluster (found through its
// registry file); an error if there are several. One connection without a target: the same, with a token of one's own.
// Several connections are a failover list for one cluster (client/api/endpoints.h).
Result<std::unique_ptr<OperatorClient>> connect(const std::vector<Connection>& targets);
// The cluster of this user that runs on that directory now; none: nobody does.
std::optional<Connection> running_on(const std::filesystem::path& data_directory);

}  // namespace indoubt::client
