// SPDX-License-Identifier: GPL-3.0-or-later
// The one interface through which the console, the command line and the load generator see a cluster: value types and RAII
// subscriptions. Sources behind it: gRPC (bundled or remote), simulation, recording.
//
// A new call belongs to the small interface of its area, such as payment_calls.h, because most of the console includes this header.
//
// Threads: every call may come from any thread; calls block up to their deadline (never call them on the GUI thread: feed/
// has an executor). Sinks are called on the source's own thread and must not block.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "client/api/connection.h"
#include "base/doubt.h"
#include "client/api/replies.h"
#include "view/fold/users.h"
#include "view/summary/range_summary.h"

namespace indoubt::client {

class EventSink {
  public:
    virtual ~EventSink() = default;
    // A batch in causal order (hlc, node, incarnation, seq). A gap arrives as an event of kind gap.
    virtual void events(std::vector<events::Event>&& batch) = 0;
    // The stream broke (text says why) or came back (empty text). It resumes by itself from where it was.
    virtual void connection(const Text& text) = 0;
    // `all`: everything that was so when the stream began has been told. false comes first, before the stream's first events, and says that
    // true will come.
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
    // From now on, rows are paid although the service has this doubt about them: `duplicate` or `cancelled`.
    virtual void allow(base::DoubtKind kind) = 0;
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
    virtual Result<ClusterClock> clock() = 0;  // at once, whatever else waits there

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
    // What a report says about a time range. `stop` ends the call, here and at the service.
    virtual Result<summary::RangeSummary> summarise(const summary::Request& /*request*/, const std::stop_token& /*stop*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this source cannot summarise a time range")};
    }

    virtual Result<OrderReply> order(const OrderRequest& request) = 0;
    virtual Result<OrderList> orders(const OrderQuestion& question) = 0;  // who did what, when and why
    virtual Result<NodeStatus> node(NodeId node, NodeAction action, const std::string& actor, Coverages* coverage = nullptr) = 0;
    // Restarts it, but only if it has not begun another life since the one that somebody saw (0: none): FAILED_PRECONDITION then says who
    // restarted it.
    virtual Result<NodeStatus> restart(NodeId node, base::Incarnation seen, const std::string& actor) = 0;
    // Restarts it although records of its log are gone. It goes on with what there is, and the log keeps who decided so and why.
    virtual Result<NodeStatus> accept_loss(NodeId node, const std::string& reason, const std::string& actor, Coverages* coverage = nullptr) = 0;
    virtual Result<Fault> add_fault(const std::string& rule, const std::string& actor, Coverages* coverage = nullptr) = 0;
    virtual Result<std::vector<Fault>> faults(Coverages* coverage = nullptr) = 0;
    virtual Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const std::string& actor, Coverages* coverage = nullptr) = 0;  // releases what it held

    virtual Result<AccountList> accounts(const std::string& filter, std::size_t limit, std::int64_t at_hlc = 0) = 0;  // at_hlc: fills at_minor
    virtual Result<AccountList> accounts_of(const std::vector<std::string>& numbers) = 0;  // of whatever bank; base/account_number.h
    virtual Result<AccountHistory> history(const std::string& account, std::size_t newest = 0) = 0;  // at most so many postings; 0: all
    virtual StatementCalls statement_calls();
    // A page of it from its participant's log, back to the first booking: the last ones before this time.
    virtual Result<AccountHistory> older_bookings(NodeId node, const std::string& account, std::int64_t before_hlc) = 0;
    virtual FeedCalls& feed();
    virtual RiskCalls& risk();
    virtual RuleCalls& rules();  // alerts that reach people; a source that has none says so at every call
    // Keep this XID's trace, everywhere.
    virtual Result<> keep_trace(const Xid& xid) = 0;

    // Who has a token of their own, and whose token this client has.
    virtual Result<view::Users> people() { return base::Error{base::ErrorCode::unimplemented, msg("this cluster does not support users")}; }
    // The answer is the token of whoever was added or gets a new one: it is told here and nowhere else.
    virtual Result<std::string> change_users(const view::UserChange& /*order*/) {
        return base::Error{base::ErrorCode::unimplemented, msg("this cluster does not support users")};
    }

    // Nobody waits for answers any more: calls under way, and all that come later, end at once with UNAVAILABLE. What a service has
    // taken it still carries out. Subscriptions and sessions end as ever.
    virtual void end_calls() = 0;
};

}  // namespace indoubt::client
