// SPDX-License-Identifier: GPL-3.0-or-later
#include "wire/codec.h"

#include <bit>

#include "base/give_way.h"
#include "wire/decoder.h"
#include "wire/encoder.h"

namespace indoubt::wire {

static_assert(std::endian::native == std::endian::little, "fixed64 fields are copied as they lie in memory");

namespace {

// Of an event that cannot be read as a whole, what tells where it belongs.
struct EventHead {
    base::NodeId node;
    base::Incarnation incarnation = 0;
    std::uint64_t seq = 0, lsn = 0;
    std::int64_t at_ns = 0, hlc = 0;
    base::Xid xid;
};
template <class V>
void visit_fields(V& v, base::In<V, EventHead>& x) {
    v.node(1, "node", x.node);
    v.number(2, "incarnation", x.incarnation);
    v.number(3, "seq", x.seq);
    v.number(4, "lsn", x.lsn);
    v.fixed(5, "at_ns", x.at_ns);
    v.fixed(6, "hlc", x.hlc);
    v.part(9, "xid", x.xid);
}

// One repeated field 1: EventBatch.events, EnvelopeBatch.envelopes, RecordBatch.records.
template <class T>
struct Batch {
    std::vector<T> items;
};
template <class V>
void visit_fields(V& v, Batch<events::Event>& x) { v.list(1, "events", x.items, 1u << 20); }
template <class V>
void visit_fields(V& v, Batch<events::Envelope>& x) { v.list(1, "envelopes", x.items, base::limits::batch_messages_max); }
template <class V>
void visit_fields(V& v, Batch<events::Record>& x) { v.list(1, "records", x.items, 1u << 20); }

template <class T>
void append(std::string& out, const T& value) {
    Encoder encoder(out);
    encoder.body(value);
}

template <class T>
std::string encode(const T& value) {
    std::string out;
    append(out, value);
    return out;
}

template <class T>
void add(std::string& batch, const T& value) {
    Encoder encoder(batch);
    encoder.nested(1, value);
}

template <class T>
Result<T> decode(std::string_view bytes, const char* what, Origin origin) {
    Failure failure;
    Decoder decoder(bytes, failure, origin == Origin::own);
    T value;
    if (decoder.body(value)) return value;
    failure.inside(what);
    return base::invalid_argument(failure.path + " " + failure.what);
}

template <class T>
Result<std::vector<T>> decode_batch(std::string_view bytes, Origin origin) {
    auto decoded = decode<Batch<T>>(bytes, "batch", origin);
    if (!decoded.ok()) return decoded.error();
    return std::move(decoded->items);
}

}  // namespace

std::string encode_event(const events::Event& event) { return encode(event); }
void append_event(std::string& out, const events::Event& event) { append(out, event); }
Result<events::Event> decode_event(std::string_view bytes, Origin origin) { return decode<events::Event>(bytes, "event", origin); }

std::string encode_payment(const events::Payment& payment) { return encode(payment); }
void append_payment(std::string& out, const events::Payment& payment) { append(out, payment); }
Result<events::Payment> decode_payment(std::string_view bytes) {
    if (bytes.size() > base::limits::message_bytes_max)
        return base::invalid_argument(msg("%1 has %2 bytes; the limit is %3", "payment", bytes.size(), base::limits::message_bytes_max));
    return decode<events::Payment>(bytes, "payment", Origin::stranger);
}

void add_event_to_batch(std::string& batch, const events::Event& event) { add(batch, event); }

Result<std::vector<events::Event>> decode_events(std::string_view batch, Origin origin) { return decode_batch<events::Event>(batch, origin); }

namespace {

// The next event's bytes; false: there is none, or (`batch` is not empty) the framing is broken.
bool take_encoded(std::string_view& batch, std::string_view& event) {
    if (batch.size() < 2 || batch[0] != '\x0a') return false;
    std::uint64_t length = 0;
    std::size_t at = 1;
    for (int shift = 0;; shift += 7) {
        if (at == batch.size() || shift > 56) return false;
        const auto byte = static_cast<unsigned char>(batch[at++]);
        length |= static_cast<std::uint64_t>(byte & 0x7f) << shift;
        if (byte < 0x80) break;
    }
    if (length > batch.size() - at) return false;
    event = batch.substr(at, length);
    batch.remove_prefix(at + length);
    return true;
}

events::Event in_place_of(std::string_view bytes, const base::Error& why, const events::Event* before) {
    events::Event gap;
    if (auto head = decode<EventHead>(bytes, "event", Origin::stranger); head && !head->node.empty()) {
        gap.node = head->node;
        gap.incarnation = head->incarnation;
        gap.seq = head->seq;
        gap.lsn = head->lsn;
        gap.at_ns = head->at_ns;
        gap.hlc = head->hlc;
        gap.xid = head->xid;
    } else {
        gap.node = before ? before->node : base::NodeId::of("hub");
        gap.at_ns = gap.hlc = before ? before->hlc : 0;
    }
    auto note = std::make_shared<events::Note>();
    note->count = 1;
    note->text = msg("this event cannot be read: %1", why.message);
    note->topic = events::NoteTopic::unreadable;
    gap.kind = events::EventKind::gap;
    gap.payload = std::shared_ptr<const events::Note>(std::move(note));
    return gap;
}

}  // namespace

Result<std::vector<events::Event>> decode_events_with_gaps(std::string_view batch) {
    constexpr std::size_t live_bytes_max = 256u << 10;  // whoever gets more at once is catching up, and waits for nobody
    std::vector<events::Event> events;
    constexpr std::size_t reserved_max = 4096;  // events, before any of them has proved to be one
    std::size_t count = 0;
    for (std::string_view rest = batch, bytes; count < reserved_max && take_encoded(rest, bytes);) ++count;
    events.reserve(count);
    std::string_view rest = batch;
    for (std::string_view bytes; take_encoded(rest, bytes);) {
        auto event = decode_event(bytes);
        events.push_back(event.ok() ? std::move(event).value() : in_place_of(bytes, event.error(), events.empty() ? nullptr : &events.back()));
        if (batch.size() < live_bytes_max) base::let_others_pass();
    }
    return rest.empty() ? Result<std::vector<events::Event>>(std::move(events)) : decode_events(batch);  // it may have other fields, too
}

void add_envelope_to_batch(std::string& batch, const events::Envelope& envelope) { add(batch, envelope); }

Result<std::vector<events::Envelope>> decode_envelopes(std::string_view batch) { return decode_batch<events::Envelope>(batch, Origin::stranger); }

void add_record_to_batch(std::string& batch, const events::Record& record) { add(batch, record); }

Result<std::vector<events::RecordPtr>> decode_records(std::string_view batch, Origin origin) {
    auto decoded = decode_batch<events::Record>(batch, origin);
    if (!decoded.ok()) return decoded.error();
    std::vector<events::RecordPtr> records;
    records.reserve(decoded->size());
    for (events::Record& record : *decoded) records.push_back(std::make_shared<const events::Record>(std::move(record)));
    return records;
}

}  // namespace indoubt::wire
