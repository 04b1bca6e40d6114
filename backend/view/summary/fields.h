// SPDX-License-Identifier: GPL-3.0-or-later
// The members of a summary with their field numbers in proto/indoubt/v1/summary.proto (see events/fields.h). For .cpp files only.
#pragma once
#include "view/export/fields.h"
#include "view/summary/range_summary.h"
#include "view/summary/tally.h"

namespace indoubt::summary {

using base::In;
using events::entries_most;

// For a part that has no equality operator. On the wire, it is a list of one entry.
template <class V, class T>
constexpr void visit_one(V& v, std::uint32_t number, const char* name, T& value) {
    if constexpr (V::fills) {
        std::vector<T> found;
        v.list(number, name, found, 1);
        if (!found.empty()) value = std::move(found.front());
    } else {
        v.nested(number, value);
    }
}

template <class V>
constexpr void visit_fields(V& v, In<V, Sum>& x) {
    auto low = static_cast<std::uint64_t>(x.minor);
    auto high = static_cast<std::int64_t>(x.minor >> 64);
    v.currency(1, "currency", x.currency);
    v.number(2, "minor", low);
    v.zigzag(3, "minor_high", high);
    if constexpr (V::fills) x.minor = base::WideSum{high} << 64 | low;
}

template <class V>
constexpr void visit_fields(V& v, In<V, Figure>& x) {
    v.number(1, "count", x.count);
    v.list(2, "money", x.money, entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, RequestTotals>& x) {
    v.number(1, "answered", x.answered);
    v.number(2, "failed", x.failed);
    v.number(3, "connections_refused", x.connections_refused);
    v.flag(4, "complete", x.complete);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Impact>& x) {
    visit_one(v, 1, "stuck", x.stuck);
    visit_one(v, 2, "delayed", x.delayed);
    visit_one(v, 3, "aborted", x.aborted);
    visit_one(v, 4, "rejected", x.rejected);
    visit_one(v, 5, "requests", x.requests);
}

template <class V>
constexpr void visit_fields(V& v, In<V, StatusTotal>& x) {
    v.word(1, "status", x.status, view::any_value);
    visit_one(v, 2, "figure", x.figure);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Total>& x) {
    v.word(1, "outcome", x.outcome, view::any_value);
    v.word(2, "refusal", x.refusal, view::any_value);
    visit_one(v, 3, "figure", x.figure);
    v.flag(4, "dismissed", x.dismissed);
}

template <class V>
constexpr void visit_fields(V& v, In<V, StateTotal>& x) {
    v.text(1, "state", x.state);
    v.ids(2, "state_ids", x.state);
    visit_one(v, 3, "figure", x.figure);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Forced>& x) {
    visit_one(v, 1, "damaged", x.damaged);
    visit_one(v, 2, "compensated", x.compensated);
    visit_one(v, 3, "undecided", x.undecided);
    visit_one(v, 4, "harmless", x.harmless);
    v.list(5, "at_stake", x.at_stake, entries_most);
    visit_one(v, 6, "kept", x.kept);
}

template <class V>
constexpr void visit_fields(V& v, In<V, CauseTotal>& x) {
    v.name(1, "kind", x.kind);
    v.node(2, "node", x.node);
    v.node(3, "peer", x.peer);
    v.text(4, "text", x.text);
    v.ids(5, "text_ids", x.text);
    v.fixed(6, "since_hlc", x.since_hlc);
    v.fixed(7, "until_hlc", x.until_hlc);
    visit_one(v, 8, "waited", x.waited);
    v.name(9, "alert", x.alert);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Bar>& x) {
    v.number(1, "committed", x.committed);
    v.number(2, "aborted", x.aborted);
    v.zigzag(3, "p50_us", x.p50_us);
    v.zigzag(4, "p99_us", x.p99_us);
    v.number(5, "rejected", x.rejected);
}
inline void blank(Bar& x) { x.p50_us = x.p99_us = 0; }

template <class V>
constexpr void visit_fields(V& v, In<V, Flow>& x) {
    v.plain(1, "from_s", x.from_s);
    v.plain(2, "until_s", x.until_s);
    v.plain(3, "bucket_s", x.bucket_s);
    v.list(4, "bars", x.bars, entries_most);
    visit_one(v, 5, "all", x.all);
    v.plain(6, "longest_us", x.longest_us);
    v.plain(7, "longest_at_s", x.longest_at_s);
    v.number(8, "unbooked", x.unbooked);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Pause>& x) {
    v.flag(1, "no_commit", x.no_commit);
    v.fixed(2, "from_hlc", x.from_hlc);
    v.plain(3, "length_ns", x.length_ns);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Step>& x) {
    v.fixed(1, "hlc", x.hlc);
    v.node(2, "node", x.node);
    v.text(3, "text", x.text);
    v.ids(4, "text_ids", x.text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Count>& x) {
    v.text(1, "text", x.text);
    v.ids(2, "text_ids", x.text);
    v.number(3, "count", x.count);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ActionLine>& x) {
    visit_one(v, 1, "order", x.order);
    v.number(2, "payments", x.payments);
    v.list(3, "results", x.results, entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Actions>& x) {
    v.list(1, "lines", x.lines, entries_most);
    v.flag(2, "more", x.more);
    v.number(3, "records", x.records);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Incident>& x) {
    v.fixed(1, "from_hlc", x.from_hlc);
    v.fixed(2, "until_hlc", x.until_hlc);
    v.list(3, "causes", x.causes, entries_most);
    v.number(4, "cause_count", x.cause_count);
}

// complete_until and day are fields of the reply.
template <class V>
constexpr void visit_fields(V& v, In<V, RangeSummary>& x) {
    v.list(1, "totals", x.totals, entries_most);
    v.list(2, "waited", x.waited, entries_most);
    visit_one(v, 3, "forced", x.forced);
    v.list(4, "first", x.first, entries_most);
    v.list(5, "causes", x.causes, entries_most);
    v.number(6, "cause_count", x.cause_count);
    v.number(7, "lasting", x.lasting);
    v.number(8, "for_several", x.for_several);
    visit_one(v, 9, "flow", x.flow);
    visit_one(v, 10, "pause", x.pause);
    v.list(11, "steps", x.steps, entries_most);
    v.number(12, "step_count", x.step_count);
    v.list(13, "rejected", x.rejected, entries_most);
    visit_one(v, 14, "actions", x.actions);
    v.flag(15, "databases", x.databases);
    v.list(16, "incidents", x.incidents, entries_most);
    v.number(17, "incident_count", x.incident_count);
    v.list(18, "payments", x.payments, entries_most);
    visit_one(v, 19, "impact", x.impact);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Volume>& x) {
    visit_one(v, 1, "sum", x.sum);
    v.number(2, "count", x.count);
}

template <class V>
constexpr void visit_fields(V& v, In<V, StatusVolumes>& x) {
    v.word(1, "status", x.status, view::any_value);
    v.list(2, "volumes", x.volumes, entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Group>& x) {
    v.text(1, "type", x.type);
    v.node(2, "payer_node", x.payer_node);
    v.node(3, "payee_node", x.payee_node);
    v.word(4, "outcome", x.outcome, view::any_value);
    v.word(5, "refusal", x.refusal, view::any_value);
    v.list(6, "volumes", x.volumes, entries_most);
    v.flag(7, "dismissed", x.dismissed);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Latency>& x) {
    v.number(1, "count", x.count);
    v.plain(2, "p50_us", x.p50_us);
    v.plain(3, "p99_us", x.p99_us);
    v.plain(4, "longest_us", x.longest_us);
    v.number(5, "slow", x.slow);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Hour>& x) {
    v.list(1, "committed", x.committed, entries_most);
    visit_one(v, 2, "latency", x.latency);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Stuck>& x) {
    v.name(1, "state", x.state);
    v.list(2, "volumes", x.volumes, entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, RiskTotal>& x) {
    v.text(1, "rule", x.rule);
    v.word(2, "result", x.result, view::any_value);
    v.list(3, "volumes", x.volumes, entries_most);
    v.flag(4, "shadow", x.shadow);
}

template <class V>
constexpr void visit_fields(V& v, In<V, AssessedPayment>& x) {
    v.fixed(1, "hlc", x.hlc);
    v.part(2, "xid", x.xid);
    v.text(3, "reference", x.reference);
    v.part(4, "debtor", x.debtor);
    v.part(5, "creditor", x.creditor);
    v.part(6, "amount", x.amount);
    v.part(7, "assessment", x.assessment);
}

template <class V>
constexpr void visit_fields(V& v, In<V, RiskSelection>& x) {
    v.text(1, "rule", x.rule);
    v.word(2, "result", x.result, static_cast<int>(RiskResult::not_evaluated));
    v.currency(3, "currency", x.currency);
}

template <class V>
constexpr void visit_fields(V& v, In<V, DaySummary>& x) {
    v.list(1, "groups", x.groups, entries_most);
    v.list(2, "hours", x.hours, entries_most);
    visit_one(v, 3, "latency", x.latency);
    v.list(4, "stuck", x.stuck, entries_most);
    v.list(5, "on_hold", x.on_hold, entries_most);
    v.fixed(6, "oldest_stuck_hlc", x.oldest_stuck_hlc);
    v.list(7, "damaged", x.damaged, entries_most);
    v.list(8, "risk", x.risk, entries_most);
    v.plain(9, "review_median_ns", x.review_median_ns);
    v.plain(10, "review_longest_ns", x.review_longest_ns);
    v.list(11, "listed", x.listed, entries_most);
    v.list(12, "payments", x.payments, entries_most);
}

// A tally is only stored in the read model, so it has no protobuf message.
template <class V>
constexpr void visit_fields(V& v, In<V, Bin>& x) {
    v.plain(1, "us", x.us);
    v.number(2, "count", x.count);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Second>& x) {
    v.plain(1, "second", x.second);
    v.number(2, "committed", x.committed);
    v.number(3, "aborted", x.aborted);
    v.fixed(4, "first_commit_hlc", x.first_commit_hlc);
    v.fixed(5, "last_commit_hlc", x.last_commit_hlc);
    v.plain(6, "longest_us", x.longest_us);
    v.list(7, "latency", x.latency, entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Submitter>& x) {
    v.text(1, "user", x.user);
    v.fixed(2, "first_hlc", x.first_hlc);
    v.text(3, "first_reference", x.first_reference);
    v.number(4, "committed", x.committed);
    v.number(5, "aborted", x.aborted);
    v.number(6, "open", x.open);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Tally>& x) {
    v.list(1, "totals", x.totals, entries_most);
    v.list(2, "seconds", x.seconds, entries_most);
    v.fixed(3, "first_begun_hlc", x.first_begun_hlc);
    v.fixed(4, "last_ended_hlc", x.last_ended_hlc);
    v.list(5, "submitters", x.submitters, entries_most);
    v.list(6, "groups", x.groups, entries_most);
    v.list(7, "risk", x.risk, entries_most);
    v.list(8, "payments", x.payments, entries_most);
}

}  // namespace indoubt::summary
