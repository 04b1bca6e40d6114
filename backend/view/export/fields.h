// SPDX-License-Identifier: GPL-3.0-or-later
// Field lists, in the style of events/fields.h, for the service's payments, accounts, operator actions, nodes and faults. Each member is
// listed once, with its field number in proto/indoubt/v1/operator_rows.proto, so that all of them reach clients. For .cpp files only.
#pragma once
#include <algorithm>

#include "events/fields.h"
#include "events/notes.h"
#include "view/fold/facts.h"
#include "view/fold/given_order.h"
#include "view/fold/rows.h"
#include "view/fold/users.h"
#include "view/queries/payment_story.h"

namespace indoubt::view {

using base::In;

inline constexpr int any_value = 255;  // a newer service may know kinds that this program does not; it shows them as unknown

// This is three protobuf fields: the first XID, all of them if there are several, and their number.
template <class V>
constexpr void visit_waits(V& v, In<V, events::LockBlockers>& x) {
    if constexpr (std::is_base_of_v<events::ByType<V>, V>) {
        v.field(12, "waits_for", x);
    } else if constexpr (V::fills) {
        std::vector<Xid> first, all;
        v.list(12, "waits_for", first, 1);
        v.list(26, "waits_for_all", all, base::limits::lock_waiters_max);
        v.number(27, "waits_for_count", x.count);
        if (!first.empty() && !first.front().empty()) x.xids = std::move(first);
        if (!all.empty()) x.xids = std::move(all);
        x.count = std::max<std::uint64_t>(x.count, x.xids.size());
    } else {
        if (!x.xids.empty()) v.part(12, "waits_for", x.xids.front());
        if (x.xids.size() > 1) v.list(26, "waits_for_all", x.xids, base::limits::lock_waiters_max);
        v.number(27, "waits_for_count", x.count);
    }
}

template <class V>
constexpr void visit_fields(V& v, In<V, Branch>& x) {
    v.node(1, "node", x.node);
    v.flag(2, "updater", x.updater);
    v.word(3, "vote", x.vote, any_value);
    v.flag(4, "vote_received", x.vote_received);
    v.word(5, "refusal", x.refusal, any_value);
    v.text(6, "reason", x.reason);
    v.word(7, "phase", x.phase, any_value);
    v.word(8, "heuristic", x.heuristic, any_value);
    v.flag(9, "damage", x.damage);
    v.flag(10, "acked", x.acked);
    v.flag(11, "waiting", x.waiting);
    v.text(13, "waits_at", x.waits_at);
    v.number(14, "prepared_lsn", x.prepared_lsn);
    v.number(15, "decided_lsn", x.decided_lsn);
    v.fixed(16, "prepared_hlc", x.prepared_hlc);
    v.fixed(17, "decided_hlc", x.decided_hlc);
    v.fixed(18, "asked_hlc", x.asked_hlc);
    v.number(19, "asks", x.asks);
    v.zigzag(20, "held_minor", x.held_minor);
    v.flag(21, "locked", x.locked);
    v.flag(22, "blocked", x.blocked);
    v.fixed(23, "blocked_hlc", x.blocked_hlc);
    v.fixed(24, "waiting_hlc", x.waiting_hlc);
    v.zigzag(25, "damage_minor", x.damage_minor);
    visit_waits(v, x.waits_for);
    v.flag(28, "enrolled", x.enrolled);
    v.word(29, "stand", x.stand, any_value);
    v.flag(30, "heard", x.heard);
    v.flag(31, "decided_on_disk", x.decided_on_disk);
    v.number(32, "stand_lsn", x.stand_lsn);
    v.shared(33, "closed_by", x.closed_by);
    v.ids(34, "reason_ids", x.reason);
    v.text(35, "accounts_wait", x.accounts_wait);
    v.ids(36, "accounts_wait_ids", x.accounts_wait);
    v.word(37, "booking", x.booking, any_value);
    v.flag(38, "ended_externally", x.ended_externally);
    v.flag(39, "corrected_by_hand", x.corrected_by_hand);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Accepted>& x) {
    v.node(1, "by", x.by);
    v.part(2, "value", x.value);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ForceRequest>& x) {
    v.flag(1, "commit", x.commit);
    v.node(2, "branch", x.branch);
    v.name(3, "asked_by", x.asked_by);
    v.text(4, "reason", x.reason);
    v.name(5, "ticket", x.ticket);
    v.flag(6, "owner", x.owner);
    v.fixed(7, "asked_hlc", x.asked_hlc);
    v.text(8, "evidence", x.evidence);
    v.word(9, "end", x.end, any_value);
    v.name(10, "ended_by", x.ended_by);
    v.text(11, "ended_reason", x.ended_reason);
    v.fixed(12, "ended_hlc", x.ended_hlc);
    v.text(13, "changed", x.changed);
    v.fixed(14, "changed_hlc", x.changed_hlc);
    v.part(15, "facts", x.facts);
    v.word(16, "changed_in", x.changed_in, any_value);
    v.ids(17, "evidence_ids", x.evidence);
    v.ids(18, "changed_ids", x.changed);
    v.ids(19, "ended_reason_ids", x.ended_reason);
}

inline void after_decoding(ForceRequest& x) {  // The facts of an older note are inferred, and so are not encoded.
    if (x.facts == events::NoteFacts{}) {
        x.facts =
            events::legacy_facts({x.asked_by, base::verbatim(x.reason), x.ticket, base::term(events::word(x.kind())), {}, 0, x.evidence});
        if (Text restored = events::text(x.facts.evidence); x.evidence.ids().empty() && restored == x.evidence)
            x.evidence = std::move(restored);
    }
}

template <class V>
constexpr void visit_fields(V& v, In<V, StoredRequest>& x) {
    v.word(1, "reason", x.reason, any_value);
    v.word(2, "end", x.end, any_value);
    v.flag(3, "outage", x.outage);
    v.name(4, "due", x.due);
    v.fixed(5, "due_ns", x.due_ns);
    v.node(6, "node", x.node);
    v.number(7, "number", x.number);
    v.number(8, "proof_lsn", x.proof_lsn);
    v.shared(9, "released_by", x.released_by);
    v.fixed(10, "released_hlc", x.released_hlc);
    v.shared(11, "ended_by", x.ended_by);
}

template <class V>
constexpr void visit_fields(V& v, In<V, PaymentFacts>& x) {
    v.flag(1, "superseded", x.superseded);
    v.word(2, "status", x.status, any_value);
    v.number(3, "attempts", x.attempts);
    v.fixed(4, "submitted_hlc", x.submitted_hlc);
    v.zigzag(5, "captured_minor", x.captured_minor);
    v.zigzag(6, "refunded_minor", x.refunded_minor);
    v.part(7, "cancellation", x.cancellation);
    v.word(8, "cancel_state", x.cancel_state, any_value);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Transaction>& x) {
    v.part(1, "xid", x.xid);
    v.shared(2, "payment", x.payment);
    v.flag(3, "whole_payment", x.whole_payment);
    v.part(4, "protocol", x.protocol, [] { return true; });
    v.word(5, "state", x.state, any_value);
    v.word(6, "decision", x.decision, any_value);
    v.flag(7, "decision_durable", x.decision_durable);
    v.number(8, "decision_lsn", x.decision_lsn);
    v.word(9, "refusal", x.refusal, any_value);
    v.text(10, "reason", x.reason);
    v.word(11, "heuristic", x.heuristic, any_value);
    v.flag(12, "damage", x.damage);
    v.zigzag(13, "damage_minor", x.damage_minor);
    v.flag(14, "faulted", x.faulted);
    v.flag(15, "ended", x.ended);
    v.fixed(16, "begun_hlc", x.begun_hlc);
    v.fixed(17, "decided_hlc", x.decided_hlc);
    v.fixed(18, "ended_hlc", x.ended_hlc);
    v.fixed(19, "in_doubt_hlc", x.in_doubt_hlc);
    v.fixed(20, "last_hlc", x.last_hlc);
    v.number(21, "events", x.events);
    v.number(22, "messages", x.messages);
    v.number(23, "forced_writes", x.forced_writes);
    v.number(24, "repeats", x.repeats);
    v.flag(25, "traced", x.traced);
    v.text(26, "last_event", x.last_event);
    v.ids(45, "last_event_ids", x.last_event);
    v.list(27, "branches", x.branches, events::entries_most);
    v.shared(28, "order", x.order);
    v.flag(32, "orphaned", x.orphaned);
    v.node(33, "decided_at", x.decided_at);
    v.flag(34, "pre_committed", x.pre_committed);
    v.flag(35, "decision_on_disk", x.decision_on_disk);
    v.name(36, "claimed_by", x.claimed_by);
    v.list(37, "accepted", x.accepted, events::entries_most);
    v.number(38, "pre_committed_lsn", x.pre_committed_lsn);
    v.shared(39, "request", x.request);
    v.fixed(40, "look_again_ns", x.look_again_ns);
    v.fixed(41, "told_hlc", x.informed_hlc);
    v.fixed(42, "order_hlc", x.order_hlc);
    v.shared(43, "manager_log", x.manager_log);
    v.ids(44, "reason_ids", x.reason);
    v.node(46, "unconfirmed_at", x.unconfirmed_at);
    v.word(47, "label", x.label, events::fraud_labels);
    v.fixed(48, "labelled_hlc", x.labelled_hlc);
    v.shared(49, "intent", x.intent);
    v.shared(50, "stored", x.stored);
    v.shared(51, "whole", x.whole);
    v.flag(52, "votes_traced", x.votes_traced);
    v.flag(53, "written_off", x.written_off);
}

template <class V>
constexpr void visit_fields(V& v, In<V, AccountRow>& x) {
    v.node(1, "node", x.node);
    v.name(3, "holder", x.holder);
    v.currency(4, "currency", x.currency);
    v.zigzag(5, "opening_minor", x.opening_minor);
    v.zigzag(6, "posted_minor", x.posted_minor);
    v.zigzag(7, "held_minor", x.held_minor);
    v.zigzag(8, "limit_minor", x.limit_minor);
    v.fixed(9, "changed_hlc", x.changed_hlc);
    v.fixed(10, "known_hlc", x.known_hlc);
    v.zigzag(11, "known_minor", x.known_minor);
    v.flag(12, "opened", x.opened);
    v.flag(14, "alone", x.alone);
    v.name(15, "bank", x.bank);
    v.name(16, "name", x.account);
    v.flag(20, "unopened", x.unopened);
    v.word(21, "kind", x.kind, events::account_kinds);
    v.word(22, "state", x.state, events::account_states);
    v.zigzag(23, "floor_minor", x.floor_minor);
    v.zigzag(24, "ceiling_minor", x.ceiling_minor);
    v.zigzag(25, "day_limit_minor", x.day_limit_minor);
    v.name(26, "aliases", x.aliases);
}

template <class V>
constexpr void visit_fields(V& v, In<V, DiskFacts>& x) {
    v.number(1, "free_bytes", x.free_bytes);
    v.number(2, "size_bytes", x.size_bytes);
    v.number(3, "reserve_bytes", x.reserve_bytes);
    v.plain(4, "lasts_s", x.lasts_s);
}

template <class V>
constexpr void visit_fields(V& v, In<V, NodeFacts>& x) {
    v.node(1, "node", x.node);
    v.name(2, "title", x.title);
    v.name(3, "bic", x.bic);
    v.name(4, "state", x.state);
    v.flag(5, "coordinator", x.coordinator);
    v.number(6, "incarnation", x.incarnation);
    v.text(7, "address", x.address);
    v.text(8, "database", x.database);
    v.number(9, "last_lsn", x.last_lsn);
    v.number(10, "synced_lsn", x.synced_lsn);
    v.number(11, "forced_writes", x.forced_writes);
    v.number(12, "syncs", x.syncs);
    v.number(13, "checkpoint_syncs", x.checkpoint_syncs);
    v.number(14, "messages", x.messages);
    v.number(15, "in_doubt", x.in_doubt);
    v.number(16, "instances", x.instances);
    v.text(17, "problem", x.problem);
    v.number(18, "leads_term", x.leads_term);
    v.ids(19, "problem_ids", x.problem);
    v.name(20, "host", x.host);
    v.fixed(21, "unreachable_since_ns", x.unreachable_since_ns);
    v.text(22, "accounts_problem", x.accounts_problem);
    v.ids(23, "accounts_problem_ids", x.accounts_problem);
    v.part(24, "disk", x.disk, [&] { return x.disk.size_bytes != 0; });
    v.plain(25, "vote_ns", x.vote_ns);
    v.plain(26, "sync_ns", x.sync_ns);
    v.flag(27, "lacks_records", x.lacks_records);
    v.word(28, "drain", x.drain, static_cast<int>(Drain::joining));
    v.fixed(29, "drain_since_ns", x.drain_since_ns);
    v.flag(30, "store_differs", x.store_differs);
}

template <class V>
constexpr void visit_fields(V& v, In<V, BrokenLink>& x) {
    v.node(1, "from_node", x.from);
    v.node(2, "to_node", x.to);
    v.fixed(3, "since_ns", x.since_ns);
    v.text(4, "why", x.why);
    v.ids(5, "why_ids", x.why);
}

template <class V>
constexpr void visit_fields(V& v, In<V, HostFacts>& x) {
    v.name(1, "name", x.name);
    v.text(2, "address", x.address);
    v.flag(3, "gateway", x.gateway);
    v.flag(4, "primary", x.primary);
    v.flag(5, "serving", x.serving);
    v.flag(6, "reachable", x.reachable);
    v.fixed(7, "unreachable_since_ns", x.unreachable_since_ns);
    v.zigzag(8, "clock_offset_ns", x.clock_offset_ns);
    v.fixed(9, "certificate_expires_ns", x.certificate_expires_ns);
    v.number(10, "mirror_lag_records", x.mirror_lag_records);
    v.text(11, "problem", x.problem);
    v.ids(12, "problem_ids", x.problem);
    v.text(13, "etcd_problem", x.etcd_problem);
    v.ids(14, "etcd_problem_ids", x.etcd_problem);
    v.list(15, "broken_links", x.broken_links, events::entries_most);
    v.text(16, "etcd_members_problem", x.etcd_members_problem);
    v.ids(17, "etcd_members_problem_ids", x.etcd_members_problem);
    v.text(18, "machine", x.machine);
    v.text(19, "network_file_system", x.network_file_system);
    v.text(20, "change", x.change);
    v.ids(21, "change_ids", x.change);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ClusterFacts>& x) {
    v.part(1, "shape", x.shape, [] { return true; });
    v.text(2, "address", x.address);
    v.text(3, "data_directory", x.data_directory);
    v.name(4, "trace", x.trace);
    v.flag(6, "faults_allowed", x.faults_allowed);
    v.plain(7, "prepare_timeout_ms", x.prepare_timeout_ms);
    v.text(16, "time_zone", x.time_zone);
}

template <class V>
constexpr void visit_fields(V& v, In<V, FaultFacts>& x) {
    v.number(1, "id", x.id);
    v.text(2, "rule", x.rule);
    v.flag(3, "active", x.active);
    v.number(4, "hits", x.hits);
    v.number(5, "held", x.held);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Posting>& x) {
    v.fixed(1, "hlc", x.hlc);
    v.part(2, "xid", x.xid);
    v.zigzag(3, "amount_minor", x.amount_minor);
    v.zigzag(4, "balance_minor", x.balance_minor);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ParkedPayment>& x) {
    v.shared(1, "payment", x.payment);
    v.name(2, "why", x.why);
    v.name(3, "due", x.due);
    v.fixed(4, "parked_ns", x.parked_ns);
    v.name(5, "state", x.state);
    v.part(6, "xid", x.xid);
    v.name(7, "actor", x.actor);
    v.text(8, "reason", x.reason);
    v.fixed(9, "over_ns", x.over_ns);
    v.ids(10, "reason_ids", x.reason);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Person>& x) {
    v.name(1, "name", x.name);
    v.flag(2, "act", x.act);
    v.flag(3, "approve", x.approve);
    v.flag(4, "administer", x.administer);
    v.flag(5, "resolve", x.resolve);
    v.flag(6, "submit", x.submit);
    v.flag(7, "accounts", x.accounts);
    v.flag(8, "publish", x.publish);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Users>& x) {
    v.list(1, "people", x.people, users_max);
    v.list(2, "second_above", x.second_above, users_max);
    v.part(3, "you", x.you, [] { return true; });
    v.flag(4, "owner", x.owner);
    v.flag(5, "practises", x.practises);
}

template <class V>
constexpr void visit_fields(V& v, In<V, GivenOrder>& x) {
    v.node(1, "node", x.node);
    v.number(2, "lsn", x.lsn);
    v.fixed(3, "hlc", x.hlc);
    v.text(4, "action", x.action);
    v.name(5, "actor", x.actor);
    v.text(6, "reason", x.reason);
    v.name(7, "ticket", x.ticket);
    v.part(8, "xid", x.xid);
    v.text(9, "payment", x.payment);
    v.name(10, "account", x.account);
    v.text(11, "outcome", x.outcome);
    v.fixed(12, "look_again_ns", x.look_again_ns);
    v.text(13, "result", x.result);
    v.text(14, "press", x.press);
    v.part(15, "amount", x.amount);
    v.part(16, "facts", x.facts);
    v.ids(17, "action_ids", x.action);
    v.ids(18, "reason_ids", x.reason);
    v.ids(19, "outcome_ids", x.outcome);
    v.ids(20, "result_ids", x.result);
}

template <class V>
constexpr void visit_fields(V& v, In<V, CompleteUntil>& x) {
    v.fixed(1, "hlc", x.hlc);
    v.word(2, "reason", x.reason, any_value);
    v.number(3, "percent", x.percent);
    v.text(4, "detail", x.detail);
    v.ids(5, "detail_ids", x.detail);
}

// The following are messages of payment.proto.
template <class V>
constexpr void visit_fields(V& v, In<V, PaymentStory>& x) {
    constexpr std::size_t rows_max = 100'000;
    v.shared(1, "payment", x.payment);
    v.list(2, "rows", x.rows, rows_max);
    v.list(3, "follow_ups", x.follow_ups, rows_max);
    v.list(4, "similar", x.similar, rows_max);
    v.shared(5, "original", x.original);
    v.list(6, "actions", x.actions, rows_max);
    v.texts(7, "customer", x.customer);
    v.ids(8, "customer_ids", x.customer);
    v.text(9, "advice", x.advice);
    v.ids(10, "advice_ids", x.advice);
    v.fixed(11, "now_hlc", x.now_hlc);
    v.part(12, "complete_until", x.complete_until, [] { return true; });
    v.flag(14, "has_every_payment", x.has_every_payment);
    v.text(15, "incident", x.incident);
    v.ids(16, "incident_ids", x.incident);
    v.fixed(17, "incident_hlc", x.incident_hlc);
}

template <class V>
constexpr void visit_fields(V& v, In<V, BranchResult>& x) {
    v.node(1, "node", x.node);
    v.word(2, "kind", x.kind, any_value);
    v.text(3, "text", x.text);
    v.ids(4, "text_ids", x.text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, WholeOutcome>& x) {
    v.text(1, "refusal", x.refusal);
    v.ids(2, "refusal_ids", x.refusal);
    v.text(3, "way", x.way);
    v.ids(4, "way_ids", x.way);
    v.flag(5, "forces", x.forces);
    v.list(6, "branches", x.branches, events::entries_most);
    v.part(7, "approval_above", x.approval_above);
    v.word(8, "next_attempt", x.next_attempt, any_value);
    v.text(9, "next_attempt_text", x.next_attempt_text);
    v.ids(10, "next_attempt_text_ids", x.next_attempt_text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, CancelResult>& x) {
    v.shared(1, "payment", x.payment);
    v.word(2, "state", x.state, any_value);
    v.text(3, "text", x.text);
    v.ids(4, "text_ids", x.text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, CancelResults>& x) {
    v.list(1, "results", x.results, events::entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, RequestReply>& x) {
    v.part(1, "request", x.request);
    v.text(2, "text", x.text);
    v.ids(3, "text_ids", x.text);
    v.word(4, "state", x.state, any_value);
}

template <class V>
constexpr void visit_fields(V& v, In<V, OpenRequest>& x) {
    v.part(1, "note", x.note);
    v.shared(2, "payment", x.payment);
}

template <class V>
constexpr void visit_fields(V& v, In<V, OpenRequests>& x) {
    v.list(1, "requests", x.requests, events::entries_most);
}

inline void after_decoding(GivenOrder& x) {
    if (x.facts != events::NoteFacts{}) return;
    events::OperatorNote note{x.actor, x.reason, x.ticket, x.action, "0"};
    events::infer_facts(note);
    x.action = std::move(note.action);
    x.reason = std::move(note.reason);
    x.facts = std::move(note.facts);
}

// As in events/fields.h, an absent field is zero, regardless of the member's default value.
inline void blank(Branch& x) { x.updater = false; }
inline void blank(AccountRow& x) { x.limit_minor = 0; }
inline void blank(ClusterFacts& x) { x.faults_allowed = false; }
inline void blank(FaultFacts& x) { x.active = false; }
inline const char* missing(const PaymentStory& x) { return x.payment ? nullptr : "payment"; }
inline const char* missing(const ParkedPayment& x) { return x.payment ? nullptr : "payment"; }

}  // namespace indoubt::view
