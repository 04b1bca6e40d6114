// SPDX-License-Identifier: GPL-3.0-or-later
// What a report says about a time range, in plain values. Counts and sums are exact and lists are bounded, however many payments there are.
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "base/wide_sum.h"
#include "view/fold/given_order.h"
#include "view/fold/transaction.h"
#include "view/queries/complete_until.h"

namespace indoubt::summary {

// Both ends are inclusive.
struct Span {
    std::int64_t from_hlc = 0, until_hlc = 0;
};

struct Sum {
    base::Currency currency;
    base::WideSum minor = 0;
};
using Sums = std::vector<Sum>;  // ordered by currency
void add(Sums& sums, base::Currency currency, base::WideSum minor);
std::string sums_text(const Sums& sums);    // "119.40 EUR + 100 JPY"
std::string plain_decimal(const Sum& sum);  // "1200.50"

// A number of payments and their amounts.
struct Figure {
    std::uint64_t count = 0;
    Sums money = {};
    void add(const view::Transaction& payment);
    void add(const Figure& other);
};

struct Total {
    events::Outcome outcome = events::Outcome::none;  // COMMIT: paid; ABORT: unpaid; none: open, pending or dismissed
    events::Refusal refusal = events::Refusal::none;  // of an abort
    Figure figure = {};
    bool dismissed = false;
};

// The answers to the payment requests of a range. Only the memory of the gateway that gave them has these counts.
struct RequestTotals {
    std::uint64_t answered = 0, failed = 0, connections_refused = 0;
    bool complete = false;  // false: the counts are lower bounds
};

// What failures of the cluster did to the payments of a range. Each attempt is in at most one of the figures.
struct Impact {
    Figure stuck;                 // see view::Transaction::stuck()
    Figure delayed;               // committed after more than two seconds
    Figure aborted;               // see view::is_failure()
    Figure rejected;              // before they began
    RequestTotals requests = {};  // whatever their reason; they overlap with the figures above
};

struct StatusTotal {
    view::PaymentStatus status = view::PaymentStatus::none;
    Figure figure = {};
};

struct StateTotal {
    Text state;
    Figure figure = {};
};

// The payments with a forced outcome, by its consequence.
struct Forced {
    Figure damaged, compensated, undecided, harmless;
    Sums at_stake;  // of the damaged ones
    Figure kept = {};
};

// An outage, a delay, a forced outcome or an alert. Its times are not clipped to the range.
struct CauseTotal {
    std::string kind;  // view::word(Cause::Kind), or one of the three below
    base::NodeId node = {}, peer = {};
    Text text = {};
    std::int64_t since_hlc = 0, until_hlc = 0;  // until 0: ongoing
    Figure waited = {};                         // the payments of the range that waited for it
    std::string alert = {};                     // its name, if it is an alert

    bool meets(std::int64_t from_hlc, std::int64_t to_hlc) const {
        return since_hlc <= to_hlc && (until_hlc == 0 || until_hlc >= from_hlc);
    }
};
inline constexpr const char *daemon_stopped = "daemon-stopped", *daemon_failed = "daemon-failed", *injected_fault = "fault";
// At most `most`, in their order: outages of the daemon, then the causes for which most payments waited.
std::vector<CauseTotal> weightiest(std::vector<CauseTotal> causes, std::size_t most);

// Decisions are counted when they were made, and a commit's latency when it ended at all participants. Percentiles come from a histogram:
// they are rounded up to two significant digits.
struct Bar {
    std::uint64_t committed = 0, aborted = 0;
    std::int64_t p50_us = -1, p99_us = -1;  // -1: no commit ended
    std::uint64_t rejected = 0;
};
struct Flow {
    std::int64_t from_s = 0, until_s = 0, bucket_s = 1;
    std::vector<Bar> bars = {};  // empty: nothing was decided or rejected
    Bar all = {};
    std::int64_t longest_us = 0, longest_at_s = 0;  // the slowest commit, and when it ended
    std::uint64_t unbooked = 0;                     // commits that are still open
};

// The longest time without a decision to commit, between the first payment and the last.
struct Pause {
    bool no_commit = false;                    // there were payments, and none was committed
    std::int64_t from_hlc = 0, length_ns = 0;  // length 0: there was no significant pause
};

// One entry of the chronology.
struct Step {
    std::int64_t hlc = 0;
    base::NodeId node;
    Text text;
    std::uint64_t record = 0;  // of the node's log; 0: none
};

struct Count {
    Text text;
    std::uint64_t count = 0;
};

// One operator action, which may have been logged at several nodes and for many payments.
struct ActionLine {
    view::GivenOrder order;  // its first record; for all submissions of a user, only the time, user and reference
    std::uint64_t payments = 1;
    std::vector<Count> results = {};  // payments by result
};
struct Actions {
    std::vector<ActionLine> lines;  // the newest, oldest first
    bool more = false;              // there are older lines
    std::uint64_t records = 0;      // all of the range, as the audit log lists them
};

// Outages and faults that overlap or nearly touch.
struct Incident {
    std::int64_t from_hlc = 0, until_hlc = 0;  // until 0: ongoing
    std::vector<CauseTotal> causes = {};       // the first few, without payments
    std::uint64_t cause_count = 0;
};

enum class RiskResult : std::uint8_t;  // day_summary.h

// The payments of one risk total of a day.
struct RiskSelection {
    std::string rule;  // empty: the total over all rules
    RiskResult result = {};
    base::Currency currency = {};  // empty: all
};

struct Options {
    // Only the payments that were under way or forced in the range, including those that an outage ended at once. Otherwise, older cases
    // that are still open count as well.
    bool of_incident = false;
    bool statuses = false;  // describe payments by their status instead of their protocol state
};

struct Request {
    Span span;
    bool incidents = false;                  // only list the incidents that overlap the range
    std::vector<std::int64_t> hours = {};    // if not empty, only `day` is wanted: the start of each of its hours
    std::optional<RiskSelection> list = {};  // with `hours`: the payments to list
    Options options = {};
};

inline Request incident_request(Span span) { return {.span = span, .options = {.of_incident = true}}; }

struct DaySummary;  // day_summary.h

struct RangeSummary {
    std::vector<Total> totals;       // the payments that began in the range
    std::vector<StateTotal> waited;  // the payments that had to wait or were forced, by their current state
    Forced forced;
    std::vector<view::Transaction> first;  // of those: open damage, other forced ones, open ones, then by start time
    std::vector<CauseTotal> causes;        // see weightiest(); ordered by start time
    std::uint64_t cause_count = 0;
    std::uint64_t lasting = 0;      // causes at the end of the range
    std::uint64_t for_several = 0;  // payments that waited for more than one cause
    Flow flow;
    Pause pause;
    std::vector<Step> steps;  // the newest node changes, faults and runs of rejections
    std::uint64_t step_count = 0;
    std::vector<Count> rejected;  // submissions, by reason
    Actions actions;
    // A cluster of XA databases has no payments. There, `totals` and `first` are of the transactions that were prepared during the range.
    bool databases = false;
    std::vector<Incident> incidents;  // the newest, oldest first
    std::uint64_t incident_count = 0;
    std::vector<StatusTotal> payments;  // each payment once, whereas `totals` counts attempts
    Impact impact;
    std::shared_ptr<const DaySummary> day;
    view::CompleteUntil complete_until;
};

}  // namespace indoubt::summary
