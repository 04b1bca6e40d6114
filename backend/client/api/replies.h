// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and replies of OperatorClient. Code that only passes or prints them includes this header, and not operator_client.h.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "events/account_settings.h"
#include "events/event.h"
#include "events/order.h"
#include "events/risk_forecast.h"
#include "rpcs/common.h"
#include "view/filter/payment_query.h"
#include "view/fold/facts.h"
#include "view/fold/given_order.h"
#include "view/fold/rows.h"
#include "view/queries/complete_until.h"

namespace indoubt::client {

class OperatorClient;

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
    std::vector<view::HostFacts> hosts = {};          // empty if the cluster runs in one process
    bool restored = false;                            // its data directory was restored from a backup
    std::optional<std::int64_t> history_lag_ns = {};  // age of the oldest record that the payment history lacks
};

enum class Wait : std::uint8_t { none, decided, applied };
struct EarlierPayment {  // that a row of a payment file repeats, or is suspected to
    Xid xid;
    std::string paid_on, execution_date;  // YYYY-MM-DD; execution_date empty: none was named
    std::string end_to_end_id, reference, file;
    std::string parked_until = {};  // it is not paid yet: it waits for this day, and has no XID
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
    bool duplicate = false;  // the key was known: this is the first outcome
    bool applied = false;
    std::int64_t decided_us = 0, applied_us = 0;  // measured at the service
    std::optional<EarlierPayment> earlier = {};   // of a row that was paid before, or refused as a suspected duplicate
    std::string parked_until =
        {};             // its execution date is ahead: it is kept, and paid on this day, "2027-01-03". No XID, no outcome as yet
    bool held = false;  // with parked_until: it is held for review, and is paid only if it is released
    events::RiskForecast risk = {};  // of a compared row
};

// A payment request as a broker delivered it, and what to do with it (queue.proto).
struct QueueMessage {
    std::string id, body, traceparent = {};
};
struct EnqueueResult {
    enum class Disposition : std::uint8_t { retry, acknowledge, dead_letter } disposition = Disposition::retry;
    bool duplicate = false;
    Text reason;
};

struct ScheduledList {  // by day
    std::vector<ParkedPayment> payments;
    std::uint64_t matched = 0;  // before the limit
    Text missing;               // in words: what may not be in it, for records of whoever keeps them are lost
    Coverages coverage;
    std::string today = {};  // the cluster's date
};
struct WithdrawOrder {
    std::string payment;  // its idempotency key, or a reference that fits one that waits
    std::string actor, reason, ticket, idempotency_key;
};

// Rich order of an operator; the idempotency key is made by the caller once per intent.
using Action = events::OrderKind;
struct OrderRequest {
    Xid xid;
    Action action = Action::retry;
    std::optional<NodeId> branch;  // resolve, forget, refuse
    std::string actor, reason, ticket, idempotency_key;
    bool pays_file = false;           // a note of no payment: the actor hands in the payment file that `reason` names
    std::int64_t asked_hlc = 0;       // approve, decline: the request that was read, and no other one; 0: whichever stands
    std::int64_t look_again_ns = 0;   // note, claim, release: when somebody should look at the payment again; 0: as it was, -1: never
    std::vector<Text> informed = {};  // what the customer was told: a note without a reason, or one sentence with a forced outcome
    events::AfterRollback after_rollback = {};
};
struct OrderReply {
    Text text;  // "done: ..." in words
    Coverages coverage;
    std::vector<NodeId> missed = {};  // it was meant for these too, and was not carried out there
};

// What people have ordered, over the whole history. Times are hlc, 0: open.
struct OrderQuestion {
    std::string filter;                        // the filter language; terms about a payment ask for that of the order
    std::size_t limit = 1000;                  // the newest so many
    std::int64_t from_hlc = 0, until_hlc = 0;  // not before the first, and before the second
    bool without_submissions = false;          // as in ListOrdersRequest
};
struct OrderList {
    std::vector<view::GivenOrder> orders;  // newest first
    bool more = false;                     // older ones match too
    view::CompleteUntil complete_until = {};
    Coverages coverage;
};

struct AccountOrder {
    std::string account;               // as its row names it
    std::optional<NodeId> node;        // where the account exists at several participants
    events::AccountSettings settings;  // what is not named stays as it is
    std::string actor, reason, ticket, idempotency_key;
};

using view::NodeAction;

// A fault rule in the words of `fault add`: "crash before force COMMIT at T", "drop YES from A to T", "delay 200ms COMMIT from T to B",
// "cut T to B", "cut A and T", "hold YES from C to T", "crash after send COMMIT 1 of 3 at T".

struct TransactionList {
    std::vector<view::TransactionPtr> transactions;
    std::optional<std::uint64_t> matched;  // all matches, before the limit; absent if it was not asked for, or is not known
    std::int64_t now_hlc = 0;
    Coverages coverage;
    view::CompleteUntil complete_until = {};
    std::string next = {};  // of a page(): asks for the next page; empty: this is the last one
};
struct PageRequest {
    std::string filter;
    std::size_t limit = 0;  // rows of one page; 0: 1000
    view::PaymentOrder order = {};
    std::string from = {};  // `next` of the page before
    // Counting can take much longer than the first page, so an interactive list asks for the two separately.
    enum class Wanted : std::uint8_t { rows_and_total, rows, total } wanted = Wanted::rows_and_total;
    std::string actor = {};         // for is:mine and claimed:me
    std::vector<Xid> watched = {};  // for is:watched
    view::Scope scope = view::Scope::attempts;
};
// Receives the rows of an export in order, a few hundred at a time. False stops the export.
using TakePayments = std::function<bool(const std::vector<view::TransactionPtr>&)>;

struct AccountList {
    std::vector<view::AccountRow> accounts;
    std::vector<std::optional<std::int64_t>> at_minor;  // beside accounts, if a time was asked for; nothing: not known, or not open then
    std::uint64_t matched = 0;                          // before the limit
    Coverages coverage;
};
struct AccountHistory {
    view::AccountRow account;
    std::vector<view::Posting> postings;  // oldest first
    bool complete = true;                 // from its opening on; else from account.known_hlc on
    Coverages coverage;
    // Of older_bookings():
    std::int64_t older_hlc = 0;                       // asks for those before these; 0: there are none
    std::vector<view::TransactionPtr> payments = {};  // of these bookings, as the account's participant knows them
};

struct PointInTime {                           // a stretch of the cluster's history, to be folded as it is
    std::vector<events::Event> state;          // brings an empty view to the moment before `events`; not in the order of time
    std::vector<events::Event> events;         // in the one order; records, and what happened to nodes
    std::int64_t from_hlc = 0, until_hlc = 0;  // what `events` covers
    bool first = false, last = false;          // nothing older, nothing newer is on disk
    Text missing = {};                         // in words: what of it could not be read; empty: nothing
    Coverages coverage = {};
};
struct HistorySpan {
    std::int64_t first_hlc = 0, last_hlc = 0;  // 0: nothing was written yet
    std::int64_t indexed_hlc = 0;              // activity and marks are known up to here; the rest follows behind the commits
    std::vector<std::pair<std::int64_t, std::uint64_t>> activity = {};  // begin of a minute (seconds since 1970), records in it
    std::int64_t delivered_from_hlc = 0;    // a new watch() delivers every event from here on; 0: all that there is
    std::vector<events::Event> marks = {};  // crashes, restarts and faults, in the one order
    Coverages coverage = {};
    std::int64_t recent_from_hlc = 0;  // as delivered_from_hlc, for a watch() of `recent_state`; 0: the same
};

// A `tail` for watch(): a recent state and the events after it, which is quicker to read than all kept events.
inline constexpr std::uint64_t recent_state = UINT64_MAX;

// How late the events of watch() are (view/fold/watermark_clock.h).
struct ClusterClock {
    std::int64_t now_hlc = 0;        // what time it is there
    std::int64_t watermark_hlc = 0;  // every earlier event is in the stream
    std::int64_t newest_hlc = 0;     // of its newest event; 0: there is none
};

}  // namespace indoubt::client
