// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/messages/messages.h"

#include "view/export/fields.h"
#include "wire/checksum.h"
#include "wire/codec.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::wire {

// The lists of fields (events/fields.h) are in this namespace so that the encoder and the decoder find them.
using base::In;
constexpr int any_word = 255;  // both ends have the same host_protocol_version
constexpr std::size_t any_length = 1U << 24;

// Writes `value` unless it is null, or reads a T into `target`.
template <class T, class V, class Target>
void if_present(V& v, std::uint32_t number, const char* name, const T* value, Target& target) {
    if constexpr (V::fills) {
        std::vector<T> found;
        v.list(number, name, found, 1);
        if (!found.empty()) target = std::move(found.front());
    } else if (value) {
        v.nested(number, *value);
    }
}

void always(auto& v, std::uint32_t number, const char* name, auto& x) { if_present(v, number, name, &x, x); }
void maybe(auto& v, std::uint32_t number, const char* name, auto& x) { if_present(v, number, name, x ? &*x : nullptr, x); }

// The alternatives take consecutive numbers.
template <std::size_t I = 0, class Variant>
void one_of(auto& v, std::uint32_t first, const char* name, Variant& x) {
    if_present(v, first + I, name, std::get_if<I>(&x), x);
    if constexpr (I + 1 < std::variant_size_v<Variant>) one_of<I + 1>(v, first, name, x);
}

template <class V>
void maybe_text(V& v, std::uint32_t number, const char* name, In<V, std::optional<std::string>>& x) {
    std::vector<std::string> texts(x ? 1 : 0, x.value_or(""));
    v.texts(number, name, texts);
    if constexpr (V::fills)
        if (!texts.empty()) x = texts.back();
}

template <class V>
void visit_fields(V& v, In<V, runtime::RepairRecords>& x) {
    if constexpr (V::fills) {
        std::vector<events::Record> records;
        v.list(1, "records", records, any_length);
        for (auto& record : records) x.records.push_back(std::make_shared<const events::Record>(std::move(record)));
    } else {
        for (const auto& record : x.records) v.nested(1, *record);
    }
}

template <class V>
void visit_fields(V& v, In<V, cluster::NodeRequest>& x) {
    one_of(v, 1, "request", x);
}

template <class V>
void visit_fields(V& v, In<V, base::Digest128>& x) {
    v.fixed(1, "high", x.high);
    v.fixed(2, "low", x.low);
}

template <class V>
void visit_fields(V& v, In<V, ports::Paid>& x) {
    v.part(1, "key", x.key);
    v.part(2, "xid", x.xid);
    v.plain(3, "ended_s", x.ended_s);
    v.part(4, "payment", x.payment);
}

template <class V>
void visit_fields(V& v, In<V, events::AccountSettings>& x) {
    v.optional(1, "alone", x.alone);
    maybe_text(v, 2, "bank", x.bank);
    v.optional(3, "state", x.state);
    v.optional(4, "floor_minor", x.floor_minor);
    v.optional(5, "ceiling_minor", x.ceiling_minor);
    v.optional(6, "day_limit_minor", x.day_limit_minor);
    maybe_text(v, 7, "aliases", x.aliases);
    v.optional(8, "limit_minor", x.limit_minor);
}

template <class V>
void visit_fields(V& v, In<V, runtime::KeepTrace>& x) {
    v.part(1, "xid", x.xid);
}

template <class V>
void visit_fields(V& v, In<V, runtime::Submit>& x) {
    v.shared(1, "payment", x.payment);
    maybe(v, 2, "protocol", x.protocol);
    maybe(v, 3, "paid", x.paid);
}

template <class V>
void visit_fields(V& v, In<V, runtime::OperatorOrder>& x) {
    v.part(1, "xid", x.xid);
    v.word(2, "kind", x.kind, any_word);
    v.shared(3, "note", x.note);
    v.number(4, "proof_lsn", x.proof_lsn);
    v.node(5, "proof_node", x.proof_node);
    v.list(6, "enrolled", x.enrolled, any_length);
    v.part(7, "proof_event", x.proof_event);
    v.fixed(8, "proof_hlc", x.proof_hlc);
}

template <class V>
void visit_fields(V& v, In<V, runtime::OpenAccounts>& x) {
    v.list(1, "lines", x.lines, any_length);
    v.shared(2, "note", x.note);
}

template <class V>
void visit_fields(V& v, In<V, runtime::SetAccount>& x) {
    v.bytes(1, "account", x.account);
    v.part(2, "settings", x.settings);
    v.shared(3, "note", x.note);
}

template <class V>
void visit_fields(V& v, In<V, runtime::AuditOrder>& x) {
    v.shared(1, "note", x.note);
    v.part(2, "xid", x.xid);
}

template <class V>
void visit_fields(V& v, In<V, runtime::WithdrawParked>& x) {
    v.bytes(1, "idempotency_key", x.idempotency_key);
    v.shared(2, "note", x.note);
}

template <class V>
void visit_fields(V& v, In<V, runtime::AccountChanged>& x) {
    v.node(1, "node", x.node);
    v.bytes(2, "account", x.account);
}

template <class V>
void visit_fields(V& v, In<V, runtime::OutAnswer>& x) {
    v.part(1, "xid", x.xid);
    v.word(2, "outcome", x.outcome, any_word);
    v.word(3, "refusal", x.refusal, any_word);
    v.word(4, "code", x.code, any_word);
    v.text(5, "text", x.text);
    v.ids(6, "text_ids", x.text);
    v.flag(7, "duplicate", x.duplicate);
    v.flag(8, "applied", x.applied);
    v.bytes(9, "parked_until", x.parked_until);
    v.flag(10, "held", x.held);
    v.shared(11, "store", x.store);
    v.flag(12, "key_reused", x.key_reused);
}

template <class V>
void visit_fields(V& v, In<V, operators::Progress>& x) {
    v.word(1, "stage", x.stage, any_word);
    v.part(2, "xid", x.xid);
    v.word(3, "outcome", x.outcome, any_word);
    v.word(4, "refusal", x.refusal, any_word);
    v.word(5, "code", x.code, any_word);
    v.text(6, "text", x.text);
    v.ids(7, "text_ids", x.text);
    v.flag(8, "duplicate", x.duplicate);
    v.bytes(9, "parked_until", x.parked_until);
    v.flag(10, "held", x.held);
    v.word(11, "reason", x.reason, any_word);
}

template <class V>
void visit_fields(V& v, In<V, runtime::KeyUse>& x) {
    maybe(v, 1, "paid", x.paid);
    maybe(v, 2, "undecided", x.undecided);
    v.part(3, "branch", x.branch);
    v.shared(4, "scheduled", x.scheduled);
    v.flag(5, "leads", x.leads);
}

template <class V>
void visit_fields(V& v, In<V, operators::ScreeningRequest>& x) {
    v.fixed(1, "number", x.number);
    v.shared(2, "payment", x.payment);
}

template <class V>
void visit_fields(V& v, In<V, operators::ScreeningAnswer>& x) {
    v.fixed(1, "number", x.number);
    v.word(2, "lists", x.result.lists, any_word);
    v.word(3, "forced", x.result.forced, any_word);
    v.part(4, "attempt", x.result.attempt);
    v.shared(5, "review", x.result.review);
    v.flag(6, "postponed", x.result.postponed);
    v.flag(7, "grant_lost", x.result.grant_lost);
    v.list(8, "clearing_legs", x.result.clearing_legs, any_length);
}

template <class V>
void visit_fields(V& v, In<V, cluster::Primacy>& x) {
    v.number(1, "term", x.term);
    v.bytes(2, "host", x.host);
}

template <class V>
void visit_fields(V& v, In<V, cluster::KnownWrite>& x) {
    v.text(1, "writer", x.writer);
    v.number(2, "generation", x.generation);
    v.number(3, "position", x.position);
}

template <class V>
void visit_fields(V& v, In<V, cluster::KnownWrites>& x) {
    v.list(1, "logs", x.logs, any_length);
    v.list(2, "etcd", x.etcd, any_length);
    v.number(3, "settings", x.settings);
    v.fixed(4, "backup_ns", x.backup_ns);
}

template <class V>
void visit_fields(V& v, In<V, cluster::ProbeReply>& x) {
    v.fixed(1, "wall_ns", x.wall_ns);
    v.part(2, "primacy", x.primacy);
    v.list(3, "nodes", x.nodes, any_length);
    always(v, 4, "writes", x.writes);
    v.number(5, "generation", x.generation);
    v.number(6, "hosts", x.hosts);
    v.flag(7, "joining", x.joining);
    v.flag(8, "steady", x.steady);
}

template <class V>
void visit_fields(V& v, In<V, cluster::MirrorEnd>& x) {
    v.node(1, "node", x.node);
    v.number(2, "lsn", x.lsn);
    v.number(3, "checksum", x.checksum);
}

template <class V>
void visit_fields(V& v, In<V, cluster::FollowRequest>& x) {
    v.number(1, "version", x.version);
    v.fixed(2, "epoch", x.epoch);
    v.number(3, "cursor", x.cursor);
    v.list(4, "mirrors", x.mirrors, any_length);
    v.fixed(6, "rejected_hlc", x.rejected_hlc);
    v.texts(7, "nodes", x.nodes);
}

template <class V>
void visit_fields(V& v, In<V, cluster::KeyQuestion>& x) {
    v.bytes(1, "key", x.key);
}

template <class V>
void visit_fields(V& v, In<V, cluster::NodeCommand>& x) {
    v.word(1, "action", x.action, any_word);
    v.part(2, "note", x.note);
    v.optional(3, "seen", x.seen);
}

template <class V>
void visit_fields(V& v, In<V, cluster::FaultChange>& x) {
    v.word(1, "kind", x.kind, any_word);
    v.number(2, "id", x.id);
    v.bytes(3, "rule", x.rule);
}

template <class V>
void visit_fields(V& v, In<V, cluster::LogVerdict>& x) {
    v.text(1, "missing", x.missing);
    v.ids(2, "missing_ids", x.missing);
    v.flag(3, "diverged", x.diverged);
    v.number(4, "hosts_compared", x.hosts_compared);
    v.number(5, "last_incarnation", x.last_incarnation);
    v.list(6, "newest", x.newest, any_length);
    v.number(7, "raft_term", x.raft_term);
    v.number(8, "mirror_lsn", x.mirror_lsn);
}

template <class V>
void visit_fields(V& v, In<V, cluster::HostCall>& x) {
    v.number(1, "id", x.id);
    v.node(2, "node", x.node);
    one_of(v, 3, "body", x.body);
}

template <class V>
void visit_fields(V& v, In<V, cluster::GatewayMessage>& x) {
    v.part(1, "primacy", x.primacy);
    v.fixed(2, "wall_ns", x.wall_ns);
    v.fixed(3, "hlc", x.hlc);
    v.number(4, "barrier", x.barrier);
    v.list(5, "calls", x.calls, any_length);
}

template <class V>
void visit_fields(V& v, In<V, cluster::HostReply>& x) {
    v.number(1, "id", x.id);
    one_of(v, 2, "body", x.body);
}

template <class V>
void visit_fields(V& v, In<V, cluster::LogSummary>& x) {
    v.number(1, "last_lsn", x.last_lsn);
    v.fixed(2, "last_hlc", x.last_hlc);
    v.number(3, "incarnation", x.incarnation);
    v.bytes(4, "records", x.records);
}

template <class V>
void visit_fields(V& v, In<V, cluster::NodePosition>& x) {
    v.node(1, "node", x.node);
    v.number(2, "synced_lsn", x.synced_lsn);
    v.flag(3, "started", x.started);
    v.flag(4, "diverged", x.diverged);
    v.list(5, "events", x.events, any_length);
    maybe(v, 6, "summary", x.summary);
    v.text(7, "unreadable", x.unreadable);
    v.ids(8, "unreadable_ids", x.unreadable);
}

template <class V>
void visit_fields(V& v, In<V, cluster::NodeLink>& x) {
    v.node(1, "peer", x.peer);
    v.number(2, "incarnation", x.incarnation);
}

template <class V>
void visit_fields(V& v, In<V, cluster::NodeStatus>& x) {
    always(v, 1, "facts", x.facts);
    v.flag(2, "awaits_verdict", x.awaits_verdict);
    v.fixed(4, "whole_until", x.whole_until);
    v.number(5, "unbooked", x.unbooked);
    v.list(6, "links", x.links, any_length);
}

template <class V>
void visit_fields(V& v, In<V, cluster::HostStatus>& x) {
    always(v, 1, "facts", x.facts);
    v.fixed(2, "wall_ns", x.wall_ns);
    v.part(3, "primacy", x.primacy);
    v.list(4, "nodes", x.nodes, any_length);
    v.list(5, "faults", x.faults, any_length);
    v.number(6, "last_fault", x.last_fault);
    v.flag(7, "stopping", x.stopping);
    v.number(8, "generation", x.generation);
}

template <class V>
void visit_fields(V& v, In<V, cluster::Rejection>& x) {
    v.node(1, "node", x.node);
    v.text(2, "why", x.why);
    v.shared(3, "payment", x.payment);
    v.part(4, "protocol", x.protocol);
    v.fixed(5, "hlc", x.hlc);
    v.ids(6, "why_ids", x.why);
}

template <class V>
void visit_fields(V& v, In<V, cluster::HostMessage>& x) {
    v.bytes(1, "records", x.records);
    v.list(2, "positions", x.positions, any_length);
    v.bytes(3, "events", x.events);
    v.fixed(4, "epoch", x.epoch);
    v.number(5, "cursor", x.cursor);
    v.fixed(6, "hlc", x.hlc);
    v.fixed(7, "watermark", x.watermark);
    v.number(8, "barrier", x.barrier);
    maybe(v, 9, "status", x.status);
    v.list(10, "replies", x.replies, any_length);
    v.list(11, "traced", x.traced, any_length);
    v.list(12, "screening", x.screening, any_length);
    v.list(13, "rejections", x.rejections, any_length);
}

}  // namespace indoubt::wire

namespace indoubt::cluster {

std::uint32_t checksum_of(const events::Event& record) { return wire::crc32c(wire::encode_event(record)); }

template <class Message>
std::string encode_message(const Message& message) {
    std::string bytes;
    wire::Encoder(bytes).body(message);
    return bytes;
}

template <class Message>
base::Result<Message> decode_message(std::string_view bytes) {
    Message message;
    wire::Failure failure;
    if (wire::Decoder(bytes, failure, true).body(message)) return message;
    return base::invalid_argument(msg("a message between hosts cannot be read: %1 %2", failure.path, failure.what));
}

template std::string encode_message(const KnownWrites&);
template base::Result<KnownWrites> decode_message(std::string_view);
template std::string encode_message(const ProbeReply&);
template base::Result<ProbeReply> decode_message(std::string_view);
template std::string encode_message(const FollowRequest&);
template base::Result<FollowRequest> decode_message(std::string_view);
template std::string encode_message(const GatewayMessage&);
template base::Result<GatewayMessage> decode_message(std::string_view);
template std::string encode_message(const HostMessage&);
template base::Result<HostMessage> decode_message(std::string_view);

}  // namespace indoubt::cluster
