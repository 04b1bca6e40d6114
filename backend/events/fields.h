// SPDX-License-Identifier: GPL-3.0-or-later
// Every struct of the schema, once: its members, the field number that each has in proto/indoubt/v1/event.proto, and its name. The codec,
// equality, the event store, the command line's JSON and the random events of the tests are visitors over this list, so none of them
// can forget a member; fields.cpp does not compile while a struct has one that is not listed.
// Include it from .cpp files only: every visitor is compiled anew for every struct.
//
// Visitor vocabulary: kind (an enum without a zero), word (an enum whose zero is "none"), number, zigzag, plain (varints),
// fixed (8 bytes), flag, node, currency, name (<= text_bytes_max), beginning and rest (a name
// that may be longer: older programs read its beginning, and skip the rest), text (free text), texts (a list of them), bytes,
// optional (a varint that may be absent), part (left out when it equals a fresh T), list, shared (left out when null), payload. A function
// behind a field says when it is written although it could be left out.
//
// A Text is listed twice: name, text or texts stands for its English rendering, and ids for its message ids (base/text.h).
#pragma once
#include <type_traits>

#include "base/limits.h"
#include "base/visited.h"
#include "events/event.h"
#include "events/legacy_notes.h"
#include "events/reconciliation.h"

namespace indoubt::base {

template <class V>
constexpr void visit_fields(V& v, In<V, Xid>& x) {
    v.node(1, "coordinator", x.coordinator);
    v.number(2, "incarnation", x.incarnation);
    v.number(3, "counter", x.counter);
    v.number(4, "cluster", x.cluster);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Amount>& x) {
    v.zigzag(1, "minor", x.minor);
    v.currency(2, "currency", x.currency);
}

inline const char* missing(const Xid& x) { return x.coordinator.empty() ? "coordinator" : nullptr; }

}  // namespace indoubt::base

namespace indoubt::events {

using base::In;

// An instrument is no ISO 4217 currency, so it is written to this field, in place of the message's `currency`.
inline constexpr std::uint32_t instrument_field = 100;

// The most entries of a list.
inline constexpr std::size_t nodes_most = base::limits::participants_max + 5;  // and as many managers
inline constexpr std::size_t causes_most = 256;
inline constexpr std::size_t spans_most = 1u << 20;
inline constexpr std::size_t lines_most = 1u << 20;
inline constexpr std::size_t entries_most = 1u << 20;

template <class V>
constexpr void visit_fields(V& v, In<V, EventRef>& x) {
    v.node(1, "node", x.node);
    v.number(2, "incarnation", x.incarnation);
    v.number(3, "seq", x.seq);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ProtocolChoice>& x) {
    v.name(1, "name", x.name);
    v.flag(2, "cooperative", x.cooperative);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Enrolled>& x) {
    v.node(1, "node", x.node);
    v.flag(2, "updater", x.updater);
    v.number(3, "incarnation", x.incarnation);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Leg>& x) {
    v.node(1, "node", x.node);
    v.kind(2, "kind", x.kind, leg_kinds);
    v.name(3, "account", x.account);
    v.part(4, "amount", x.amount);
    v.name(5, "bank", x.bank);
    v.flag(6, "exempt", x.exempt);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Party>& x) {
    v.name(1, "name", x.name);
    v.name(2, "account", x.account);
    v.name(3, "bic", x.bic);
}

template <class V>
constexpr void visit_fields(V& v, In<V, References>& x) {
    v.beginning(1, "reference", x.reference);
    v.name(2, "end_to_end_id", x.end_to_end_id);
    v.name(3, "instruction_id", x.instruction_id);
    v.name(4, "uetr", x.uetr);
    v.name(5, "message_id", x.message_id);
    v.name(6, "payment_information_id", x.payment_information_id);
    v.name(7, "file", x.file);
    v.rest(8, "reference_rest", x.reference);
}

template <class V>
constexpr void visit_fields(V& v, In<V, LoanTerms>& x) {
    v.zigzag(1, "principal_minor", x.principal_minor);
    v.number(2, "rate_ppm", x.rate_ppm);
    v.zigzag(3, "instalment_minor", x.instalment_minor);
    v.name(4, "interest_account", x.interest_account);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Recurrence>& x) {
    v.word(1, "every", x.every, period_kinds);
    v.number(2, "count", x.count);
    v.number(3, "number", x.number);
    v.name(4, "first_date", x.first_date);
    v.part(5, "loan", x.loan);
}

template <class V>
constexpr void visit_fields(V& v, In<V, QueuedRequest>& x) {
    v.name(1, "digest", x.digest);
    v.fixed(2, "expires_at_ns", x.expires_at_ns);
    v.word(3, "refusal", x.refusal, refusal_kinds);
    v.text(4, "rejection", x.rejection);
    v.ids(5, "rejection_ids", x.rejection);
}

template <class V>
constexpr void visit_fields(V& v, In<V, RuleHit>& x) {
    v.name(1, "rule", x.rule);
    v.zigzag(2, "points", x.points);
    v.flag(3, "shadow", x.shadow);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Assessment>& x) {
    v.zigzag(1, "score", x.score);
    v.word(2, "verdict", x.verdict, risk_verdicts);
    v.word(3, "shadow_verdict", x.shadow_verdict, risk_verdicts);
    v.list(4, "hits", x.hits, causes_most);
    v.list(5, "unknown", x.unknown, causes_most);
    v.fixed(6, "at_ns", x.at_ns);
    v.flag(7, "awaits_history", x.awaits_history);
}

template <class V>
constexpr void visit_fields(V& v, In<V, SourceRow>& x) {
    v.number(1, "table", x.table);
    v.number(2, "row", x.row);
    v.number(3, "mapping", x.mapping);
}

// A list of these has the encoding of a protobuf map.
template <class V>
constexpr void visit_fields(V& v, In<V, MetadataEntry>& x) {
    v.text(1, "key", x.key);
    v.text(2, "value", x.value);
}

template <class V>
constexpr void visit_fields(V& v, In<V, TradeTerms>& x) {
    v.name(1, "instrument", x.instrument);
    v.name(2, "quantity", x.quantity);
    v.name(3, "price", x.price);
    v.name(4, "buyer_securities", x.buyer_securities);
    v.name(5, "seller_securities", x.seller_securities);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Payment>& x) {
    v.name(1, "idempotency_key", x.idempotency_key);
    v.part(2, "refs", x.refs);
    v.part(3, "debtor", x.debtor);
    v.part(4, "creditor", x.creditor);
    v.part(5, "amount", x.amount);
    v.list(6, "legs", x.legs, base::limits::legs_max);
    v.fixed(7, "due_at_ns", x.due_at_ns);
    v.text(8, "remark", x.remark);
    v.name(9, "execution_date", x.execution_date);
    v.list(10, "elsewhere", x.elsewhere, base::limits::legs_max);
    v.name(11, "by", x.by);
    v.name(12, "type", x.type);
    v.name(13, "follows", x.follows);
    v.name(14, "reason_code", x.reason_code);
    v.fixed(15, "expires_at_ns", x.expires_at_ns);
    v.ids(16, "remark_ids", x.remark);
    v.shared(17, "queued", x.queued);
    v.shared(18, "assessment", x.assessment);
    v.shared(19, "recurrence", x.recurrence);
    v.part(20, "source_row", x.source_row);
    v.flag(21, "by_authenticated", x.by_authenticated);
    v.list(22, "metadata", x.metadata, base::limits::metadata_entries_max);
    v.name(23, "traceparent", x.traceparent);
    v.name(24, "chain_key", x.chain_key);
    v.shared(25, "trade", x.trade);
}

template <class V>
constexpr void visit_fields(V& v, In<V, InstanceVote>& x) {
    v.node(1, "node", x.node);
    v.word(2, "vote", x.vote, 3);
    v.number(3, "ballot", x.ballot);
}

template <class V>
constexpr void visit_fields(V& v, In<V, LogEntry>& x) {
    v.number(1, "term", x.term);
    v.part(2, "xid", x.xid);
    v.word(3, "outcome", x.outcome, 2);
    v.flag(4, "end", x.end);
    v.list(5, "enrolled", x.enrolled, nodes_most);
    v.name(6, "idempotency_key", x.idempotency_key);
    v.number(7, "payment_high", x.payment_high);
    v.number(8, "payment_low", x.payment_low);
    v.shared(9, "record", x.record);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Agreement>& x) {
    v.number(1, "ballot", x.ballot);
    v.number(2, "attempt", x.attempt);
    v.number(3, "index", x.index);
    v.number(4, "committed", x.committed);
    v.flag(5, "granted", x.granted);
    v.list(6, "votes", x.votes, nodes_most);
    v.list(7, "entries", x.entries, entries_most);
    v.number(8, "everywhere", x.everywhere);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Message>& x) {
    v.kind(1, "kind", x.kind, message_kinds);
    v.part(2, "xid", x.xid);
    v.node(3, "from", x.from);
    v.node(4, "to", x.to);
    v.number(5, "from_incarnation", x.from_incarnation);
    v.number(6, "to_incarnation", x.to_incarnation);
    v.number(7, "low_water", x.low_water);
    v.part(8, "protocol", x.protocol, [&] { return x.kind == MessageKind::prepare; });
    v.list(9, "enrolled", x.enrolled, nodes_most);
    v.shared(10, "payment", x.payment);
    v.word(11, "refusal", x.refusal, refusal_kinds);
    v.text(12, "text", x.text);
    v.word(13, "knowledge", x.knowledge, knowledge_kinds);
    v.word(14, "heuristic", x.heuristic, 4);
    v.number(15, "proof_lsn", x.proof_lsn);
    v.flag(16, "presumed", x.presumed);
    v.flag(17, "repeat", x.repeat);
    v.flag(18, "to_manager", x.to_manager);
    v.shared(19, "agreement", x.agreement);
    v.flag(20, "lost", x.lost);
    v.ids(21, "text_ids", x.text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Envelope>& x) {
    v.shared(1, "message", x.message);
    v.part(2, "sent", x.sent);
    v.fixed(3, "hlc", x.hlc);
    v.flag(4, "keep_trace", x.keep_trace);
}

template <class V>
constexpr void visit_fields(V& v, In<V, AccountLine>& x) {
    v.name(1, "account", x.account);
    v.name(2, "holder", x.holder);
    v.currency(3, "currency", x.currency);
    v.zigzag(4, "posted_minor", x.posted_minor);
    v.zigzag(5, "limit_minor", x.limit_minor);
    v.name(6, "bank", x.bank);
    v.flag(7, "alone", x.alone);
    v.word(8, "kind", x.kind, account_kinds);
    v.word(9, "state", x.state, account_states);
    v.zigzag(10, "floor_minor", x.floor_minor);
    v.zigzag(11, "ceiling_minor", x.ceiling_minor);
    v.zigzag(12, "day_limit_minor", x.day_limit_minor);
    v.name(13, "aliases", x.aliases);
    v.zigzag(14, "spent_minor", x.spent_minor);
    v.name(15, "spent_day", x.spent_day);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ClusterShape::Member>& x) {
    v.node(1, "node", x.node);
    v.name(2, "title", x.title);
    v.name(3, "bic", x.bic);
    v.word(4, "role", x.role, 4);
    v.text(5, "accounts", x.accounts);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ClusterShape>& x) {
    v.name(1, "name", x.name);
    v.name(2, "environment", x.environment);
    v.node(3, "coordinator", x.coordinator);
    v.list(4, "members", x.members, nodes_most);
    v.part(5, "protocol", x.protocol, [] { return true; });
    v.fixed(6, "identity", x.identity);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ApprovalRequest>& x) {
    v.kind(1, "kind", x.kind, static_cast<int>(OrderKind::compensate));
    v.node(2, "branch", x.branch);
    v.flag(3, "all_branches", x.all_branches);
    v.flag(4, "safe_only", x.safe_only);
    v.flag(5, "closes", x.closes);
}

template <class V>
constexpr void visit_fields(V& v, In<V, EvidenceFact>& x) {
    v.text(1, "text", x.text);
    v.word(2, "kind", x.kind, 255);
    v.node(3, "node", x.node);
    v.number(4, "incarnation", x.incarnation);
    v.ids(5, "text_ids", x.text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Expiry>& x) {
    v.fixed(1, "asked_hlc", x.asked_hlc);
    v.text(2, "changed", x.changed);
    v.ids(3, "changed_ids", x.changed);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Rejection>& x) {
    v.name(1, "action", x.action);
    v.number(2, "number", x.number);
    v.flag(3, "bulk", x.bulk);
    v.ids(4, "action_ids", x.action);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Alert>& x) {
    v.name(1, "rule", x.rule);
    v.fixed(2, "since_ns", x.since_ns);
    v.flag(3, "firing", x.firing);
    v.text(4, "text", x.text);
    v.text(5, "filter", x.filter);
    v.ids(6, "text_ids", x.text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, StatementEntry>& x) {
    v.name(1, "day", x.day);
    v.zigzag(2, "minor", x.minor);
    v.part(3, "xid", x.xid);
    v.fixed(4, "hlc", x.hlc);
    v.name(5, "uetr", x.uetr);
    v.name(6, "end_to_end_id", x.end_to_end_id);
    v.text(7, "reference", x.reference);
    v.name(8, "batch", x.batch);
    v.text(9, "party", x.party);
    v.name(10, "party_account", x.party_account);
    v.text(11, "structured", x.structured);
    v.text(12, "narrative", x.narrative);
    v.text(13, "party_aliases", x.party_aliases);
    v.text(14, "party_banks", x.party_banks);
    v.word(15, "kind", x.kind, 4);
    v.flag(16, "unnamed", x.unnamed);
    v.flag(17, "id_from_bank", x.id_from_bank);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Difference>& x) {
    v.name(1, "id", x.id);
    v.word(2, "kind", x.kind, 4);
    v.part(3, "entry", x.entry);
    v.zigzag(4, "statement_minor", x.statement_minor);
    v.zigzag(5, "ledger_minor", x.ledger_minor);
    v.fixed(6, "entry_key", x.entry_key);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ClosedDifference>& x) {
    v.name(1, "id", x.id);
    v.word(2, "state", x.state, 3);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Reconciliation>& x) {
    v.node(1, "node", x.node);
    v.text(2, "account", x.account);
    v.currency(3, "currency", x.currency);
    v.name(4, "statement", x.statement);
    v.name(5, "last_day", x.last_day);
    v.zigzag(6, "closing_minor", x.closing_minor);
    v.list(7, "opened", x.opened, entries_most);
    v.list(8, "closed", x.closed, entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ManagerLog>& x) {
    v.word(1, "decision", x.decision, 2);
    v.text(2, "place", x.place);
}

template <class V>
constexpr void visit_fields(V& v, In<V, SupportRequest>& x) {
    v.name(1, "id", x.id);
    v.name(2, "payment", x.payment);
    v.flag(3, "series", x.series);
    v.name(4, "type", x.type);
    v.part(5, "amount", x.amount);
    v.name(6, "reason_code", x.reason_code);
    v.name(7, "follow_up_key", x.follow_up_key);
    v.word(8, "answer", x.answer, 255);
}

template <class V>
constexpr void visit_fields(V& v, In<V, NoteFacts>& x) {
    v.word(1, "kind", x.kind, 255);  // a newer version may add kinds
    v.text(2, "comment", x.comment);
    v.part(3, "request", x.request);
    v.name(4, "approved_by", x.approved_by);
    v.name(5, "previous_owner", x.previous_owner);
    v.texts(6, "informed", x.informed);
    v.part(7, "expiry", x.expiry);
    v.part(8, "rejection", x.rejection);
    v.part(9, "alert", x.alert);
    v.part(10, "manager_log", x.manager_log);
    v.list(11, "evidence", x.evidence, entries_most);
    v.ids(12, "comment_ids", x.comment);
    v.word(13, "action_kind", x.action_kind, 255);
    v.node(14, "target", x.target);
    v.node(15, "unconfirmed_at", x.unconfirmed_at);
    v.ids(16, "informed_ids", x.informed);
    v.word(17, "label", x.label, fraud_labels);
    v.name(18, "batch", x.batch);
    v.shared(20, "reconciliation", x.reconciliation);
    v.shared(21, "support_request", x.support_request);
}

template <class V>
constexpr void visit_fields(V& v, In<V, OperatorNote>& x) {
    v.name(1, "actor", x.actor);
    v.text(2, "reason", x.reason);
    v.name(3, "ticket", x.ticket);
    v.name(4, "action", x.action);
    v.name(5, "idempotency_key", x.idempotency_key);
    v.fixed(6, "previous", x.previous);
    v.text(7, "evidence", x.evidence);
    v.flag(8, "owner", x.owner);
    v.fixed(9, "look_again_ns", x.look_again_ns);
    v.part(10, "facts", x.facts);
    const auto own = [&] { return !x.facts.restored_ids; };
    v.ids(11, "reason_ids", x.reason, own);
    v.ids(12, "action_ids", x.action, own);
    v.ids(13, "evidence_ids", x.evidence, own);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Span>& x) {
    v.number(1, "first", x.first);
    v.number(2, "last", x.last);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Parking>& x) {
    v.name(1, "why", x.why);
    v.name(2, "due", x.due);
    v.word(3, "end", x.end, scheduled_ends);
    v.part(4, "xid", x.xid);
    v.word(5, "reason", x.reason, parking_reasons);
    v.fixed(6, "held_ns", x.held_ns);
    v.list(7, "metadata", x.metadata, base::limits::metadata_entries_max);
    v.name(8, "traceparent", x.traceparent);
    v.name(9, "chain_key", x.chain_key);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Cancellation>& x) {
    v.name(1, "actor", x.actor);
    v.text(2, "reason", x.reason);
    v.ids(3, "reason_ids", x.reason);
    v.name(4, "ticket", x.ticket);
    v.fixed(5, "at_ns", x.at_ns);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Safeguard>& x) {
    v.word(1, "kind", x.kind, 255);  // a newer version may add kinds
    v.name(2, "name", x.name);
    v.fixed(3, "at_ns", x.at_ns);
    v.word(4, "state", x.state, 2);
    v.fixed(5, "since_ns", x.since_ns);
    v.fixed(6, "found_ns", x.found_ns);
    v.fixed(7, "accepted_ns", x.accepted_ns);
    v.number(8, "incarnation", x.incarnation);
    v.number(9, "lsn", x.lsn);
    v.name(10, "value", x.value);
    v.name(11, "next_value", x.next_value);
    v.text(12, "evidence", x.evidence);
    v.ids(13, "evidence_ids", x.evidence);
    v.flag(20, "unattended", x.unattended);
    v.texts(21, "keys", x.keys);
    v.texts(22, "series", x.series);
    v.part(23, "cancellation", x.cancellation);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Record>& x) {
    v.kind(1, "kind", x.kind, record_kinds);
    v.flag(2, "forced", x.forced);
    v.flag(3, "coordinator", x.coordinator);
    v.part(4, "xid", x.xid);
    v.number(5, "incarnation", x.incarnation);
    v.part(6, "protocol", x.protocol, [&] { return x.kind == RecordKind::begin || x.kind == RecordKind::prepared; });
    v.list(7, "enrolled", x.enrolled, nodes_most);
    v.shared(8, "payment", x.payment);
    v.word(9, "outcome", x.outcome, 2);
    v.word(10, "refusal", x.refusal, refusal_kinds);
    v.word(11, "heuristic", x.heuristic, 4);
    v.text(12, "text", x.text);
    v.name(13, "idempotency_key", x.idempotency_key);
    v.number(14, "low_water", x.low_water);
    v.number(15, "proof_lsn", x.proof_lsn);
    v.node(16, "node", x.node);
    v.list(17, "accounts", x.accounts, lines_most);
    v.list(18, "spans", x.spans, spans_most);
    v.shared(19, "shape", x.shape);
    v.shared(20, "order", x.order);
    v.bytes(21, "bytes", x.bytes);
    v.fixed(22, "at_ns", x.at_ns);
    v.shared(23, "agreement", x.agreement);
    v.shared(24, "parking", x.parking);
    v.ids(25, "text_ids", x.text);
    v.shared(26, "safeguard", x.safeguard);
}

template <class V>
constexpr void visit_fields(V& v, In<V, AtServer::Table>& x) {
    v.text(1, "name", x.name);
    v.optional(2, "rows", x.rows);
}

template <class V>
constexpr void visit_fields(V& v, In<V, AtServer::Waiter>& x) {
    v.text(1, "session", x.session);
    v.text(2, "user", x.user);
    v.text(3, "query", x.query);
    v.optional(4, "waits_ms", x.waits_ms);
}

template <class V>
constexpr void visit_fields(V& v, In<V, AtServer>& x) {
    v.text(1, "database", x.database);
    v.text(2, "owner", x.owner);
    v.optional(3, "age_ms", x.age_ms);
    v.number(4, "dead_rows_of", x.dead_rows_of);
    v.flag(5, "keeps_undo", x.keeps_undo);
    v.flag(6, "looked", x.looked);
    v.list(7, "tables", x.tables, entries_most);
    v.list(8, "waiters", x.waiters, entries_most);
    v.number(9, "more_wait", x.more_wait);
    v.texts(10, "connected", x.connected);
    v.texts(11, "missing", x.missing);
    v.text(12, "commit", x.commit);
    v.text(13, "rollback", x.rollback);
    v.ids(14, "missing_ids", x.missing);
}

template <class V>
constexpr void visit_fields(V& v, In<V, ServerReport>& x) {
    v.list(1, "branches", x.branches, entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Note>& x) {
    v.text(1, "text", x.text);
    v.name(2, "account", x.account);
    v.part(3, "amount", x.amount);
    v.zigzag(4, "balance_minor", x.balance_minor);
    v.zigzag(5, "held_minor", x.held_minor);
    v.word(6, "vote", x.vote, 3);
    v.word(7, "outcome", x.outcome, 2);
    v.word(8, "refusal", x.refusal, refusal_kinds);
    v.word(9, "heuristic", x.heuristic, 4);
    v.optional_kind(10, "leg", x.leg, leg_kinds, [&] { return !x.account.empty(); });
    v.part(11, "other", x.other);
    v.number(12, "count", x.count);
    v.plain(13, "duration_ns", x.duration_ns);
    v.shared(14, "payment", x.payment);
    v.part(15, "protocol", x.protocol, [&] { return x.payment != nullptr; });
    v.list(16, "enrolled", x.enrolled, nodes_most);
    v.shared(17, "order", x.order);
    v.list(18, "others", x.others, base::limits::lock_waiters_max);
    v.shared(19, "at_server", x.at_server);
    v.word(20, "topic", x.topic, 255);  // a newer version may add topics
    v.ids(21, "text_ids", x.text);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Event>& x) {
    v.node(1, "node", x.node);
    v.number(2, "incarnation", x.incarnation);
    v.number(3, "seq", x.seq);
    v.number(4, "lsn", x.lsn);
    v.fixed(5, "at_ns", x.at_ns);
    v.fixed(6, "hlc", x.hlc);
    v.kind(7, "kind", x.kind, event_kinds);
    v.flag(8, "durable", x.durable);
    v.part(9, "xid", x.xid);
    v.node(10, "peer", x.peer);
    v.list(11, "causes", x.causes, causes_most);
    v.template payload<Message>(12, "message", x.payload);
    v.template payload<Record>(13, "record", x.payload);
    v.template payload<Note>(14, "note", x.payload);
    v.number(15, "fault", x.fault);
}

// Sets the value of an empty message where it differs from a fresh T: an absent field is zero, regardless of the struct's defaults.
inline void blank(ProtocolChoice& x) { x.name.clear(); }
inline void blank(Enrolled& x) { x.updater = false; }
inline void blank(Leg& x) { x.kind = LegKind{}; }
inline void blank(Message& x) { x.kind = MessageKind{}; }
inline void blank(AccountLine& x) { x.limit_minor = 0; }
inline void blank(ClusterShape& x) {
    x.name.clear();
    x.environment.clear();
}
inline void blank(Alert& x) { x.firing = false; }
inline void blank(AtServer& x) { x.looked = false; }
inline void blank(Record& x) { x.kind = RecordKind{}; }
inline void blank(Event& x) { x.kind = EventKind{}; }

// Generated classes write the entries of a map in any order.
inline void after_decoding(Payment& x) { normalise(x.metadata); }
inline void after_decoding(Parking& x) { normalise(x.metadata); }

// Older logs and daemons have only the sentences, so the typed facts are inferred from them.
inline void after_decoding(OperatorNote& x) {
    if (x.facts == NoteFacts{}) infer_facts(x);
}
inline void after_decoding(Note& x) {
    if (!x.at_server && !x.text.empty()) x.at_server = legacy_server_report(x.text.english());
    if (x.topic == NoteTopic::none && !x.text.empty()) x.topic = legacy_topic(x.text.english());
}

// The first required field that is missing after a decode; null: none.
inline const char* missing(const EventRef& x) { return x.node.empty() ? "node" : nullptr; }
inline const char* missing(const Enrolled& x) { return x.node.empty() ? "node" : nullptr; }
inline const char* missing(const Leg& x) { return x.node.empty() ? "node" : x.kind == LegKind{} ? "kind" : nullptr; }
inline const char* missing(const Message& x) { return x.kind == MessageKind{} ? "kind" : nullptr; }
inline const char* missing(const Envelope& x) { return x.message ? nullptr : "message"; }
inline const char* missing(const Record& x) { return x.kind == RecordKind{} ? "kind" : nullptr; }
inline const char* missing(const Event& x) { return x.kind == EventKind{} ? "kind" : x.node.empty() ? "node" : nullptr; }

// A base for visitors that dispatch on the member's type: every vocabulary function calls Self::field(number, name, member), once for each
// member. Self defines a vocabulary function itself to handle it differently.
template <class Self>
struct ByType {  // NOLINT(bugprone-crtp-constructor-accessibility): some visitors are aggregates, which need a public constructor
    static constexpr bool fills = false;

    constexpr void kind(int number, const char* name, auto& x, int) { self().field(number, name, x); }
    constexpr void optional_kind(int number, const char* name, auto& x, int, const auto&) { self().field(number, name, x); }
    constexpr void word(int number, const char* name, auto& x, int) { self().field(number, name, x); }
    constexpr void number(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void plain(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void zigzag(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void fixed(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void flag(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void node(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void currency(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void name(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void beginning(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void rest(int, const char*, auto&) {}
    constexpr void ids(int, const char*, auto&, const auto&...) {}
    constexpr void text(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void texts(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void optional(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void bytes(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void part(int number, const char* name, auto& x) { self().field(number, name, x); }
    constexpr void part(int number, const char* name, auto& x, const auto&) { self().field(number, name, x); }
    constexpr void list(int number, const char* name, auto& x, std::size_t) { self().field(number, name, x); }
    constexpr void shared(int number, const char* name, auto& x) { self().field(number, name, x); }
    template <class T>
    constexpr void payload(int number, const char* name, auto& x) {
        if constexpr (std::is_same_v<T, Message>) self().field(number, name, x);
    }

  private:
    constexpr Self& self() { return static_cast<Self&>(*this); }
};

}  // namespace indoubt::events
