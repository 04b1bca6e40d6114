// SPDX-License-Identifier: GPL-3.0-or-later
// A payload is written as its difference from a usual one, which follows from the event (usual_message, usual_record): the number and the
// value of each field that differs, then a 0. The fields are those of events/fields.h. A payload with something rare in it, such as bytes
// or a long list, is not encoded: the store keeps a pointer to it.
#include "view/store/payload_codec.h"

#include "base/check.h"
#include "base/limits.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "events/field_equality.h"

namespace indoubt::view {

using base::NodeId;
using events::Event;
using events::EventKind;
using events::Message;
using events::Note;
using events::Payment;
using events::PaymentPtr;
using events::Record;

namespace {

enum Form : std::uint8_t { form_none = 0, form_message = 1, form_record = 2, form_note = 3, form_raw = 4 };
constexpr std::uint32_t no_payment = ~std::uint32_t{0};

// Few records have such a list, and it is long: those records are not encoded.
template <class T>
constexpr bool kept_as_it_is = std::is_same_v<T, events::AccountLine> || std::is_same_v<T, events::Span>;

Message usual_message(const Event& event) {
    const bool out = event.kind == EventKind::send || event.kind == EventKind::drop;
    Message message;
    message.xid = event.xid;
    message.from = out ? event.node : event.peer;
    message.to = out ? event.peer : event.node;
    return message;
}

Record usual_record(const Event& event) {
    Record record;
    record.xid = event.xid;
    return record;
}

// Equal to branch_of(whole, node), without building it.
bool is_branch_of(const Payment& part, const Payment& whole, NodeId node) {
    std::size_t own = 0, others = 0;
    for (const auto& leg : whole.legs) {
        const auto& legs = leg.node == node ? part.legs : part.elsewhere;
        std::size_t& next = leg.node == node ? own : others;
        if (next == legs.size() || !(legs[next] == leg)) return false;
        ++next;
    }
    return own == part.legs.size() && others == part.elsewhere.size() && events::same(part, whole, part.legs, part.elsewhere);
}

}  // namespace

std::uint8_t table_index(std::vector<NodeId>& nodes, NodeId node) {
    for (std::size_t i = 0; i < nodes.size(); ++i)
        if (nodes[i] == node) return static_cast<std::uint8_t>(i);
    INDOUBT_CHECK(nodes.size() < 255, "more than 255 nodes in one event store");
    nodes.push_back(node);
    return static_cast<std::uint8_t>(nodes.size() - 1);
}

struct PayloadCodec::Writer : events::ByType<Writer> {
    std::string& out;
    EventRows& rows;
    std::uint32_t xid_index;
    bool whole = false;                    // the payment in it has all legs
    const std::string* account = nullptr;  // that text names an account, nearly always one of the payment's own legs
    bool rare = false;
    const char *value = nullptr, *usual = nullptr;  // the struct whose fields are written, and what one would expect there

    Writer(std::string& out_, EventRows& rows_, std::uint32_t xid_index_) : out(out_), rows(rows_), xid_index(xid_index_) {}

    template <class T>
    void fields(const T& x, const T& as_usual) {
        const char *const outer = value, *const outer_usual = usual;
        value = reinterpret_cast<const char*>(&x);
        usual = reinterpret_cast<const char*>(&as_usual);
        visit_fields(*this, x);
        byte(0);
        value = outer;
        usual = outer_usual;
    }
    template <class T>
    [[gnu::always_inline]] void field(int number, const char*, const T& x) {  // twenty for each event
        const T& as_usual = *reinterpret_cast<const T*>(usual + (reinterpret_cast<const char*>(&x) - value));
        if (x == as_usual) return;
        byte(static_cast<std::uint8_t>(number));
        put(x, as_usual);
    }
    void bytes(int, const char*, const std::string& x) { rare = rare || !x.empty(); }

    void byte(std::uint8_t one) { out += static_cast<char>(one); }
    void varint(std::uint64_t x) {
        while (x >= 0x80) {
            byte(static_cast<std::uint8_t>(x) | 0x80);
            x >>= 7;
        }
        byte(static_cast<std::uint8_t>(x));
    }

    template <class T>
    void put(const T& x, const T& as_usual) {
        if constexpr (std::is_enum_v<T>) byte(static_cast<std::uint8_t>(x));
        else fields(x, as_usual);
    }
    void put(bool, bool) {}  // it differs from the usual value, so it is the opposite
    void put(std::uint32_t x, std::uint32_t = 0) { varint(x); }
    void put(std::uint64_t x, std::uint64_t = 0) { varint(x); }
    void put(std::int64_t x, std::int64_t = 0) { varint(static_cast<std::uint64_t>(x) << 1 ^ static_cast<std::uint64_t>(x >> 63)); }
    void put(NodeId x, NodeId = {}) { byte(x.empty() ? 255 : table_index(rows.m_nodes, x)); }
    void put(base::Currency x, base::Currency) { varint(x.packed()); }
    void put(const std::string& x, const std::string&) {
        if (&x == account && put_account(x)) return;
        if (&x == account) varint(0);
        rare = rare || x.size() > 4096;
        varint(x.size());
        out += x;
    }
    void put(const Text& x, const Text&) {
        rare = rare || x.size() > 4096;
        varint(x.size() << 1 | (x.ids().empty() ? 0 : 1));
        out += x.english();
        if (!x.ids().empty()) put(x.ids(), std::string());
    }
    template <class T>
    void put(const std::vector<T>& list, const std::vector<T>&) {
        rare = rare || kept_as_it_is<T> || list.size() > base::limits::raft_batch_entries_max;
        if constexpr (!kept_as_it_is<T>) {
            static const T fresh;
            if (rare) return;
            varint(list.size());
            for (const T& one : list) fields(one, fresh);
        }
    }
    template <class T>
    void put(const std::shared_ptr<const T>&, const std::shared_ptr<const T>&) { rare = true; }
    void put(const events::AgreementPtr& x, const events::AgreementPtr&) { fields(*x, events::Agreement{}); }

    void put(const PaymentPtr& payment, const PaymentPtr&) {
        const std::uint32_t known = known_payment();
        if (known != no_payment) {
            const PaymentPtr& first = rows.m_payments[known];
            if (first == payment || *first == *payment) return varint(std::uint64_t{known} << 1);
            if (!payment->legs.empty() && is_branch_of(*payment, *first, payment->legs.front().node)) {
                varint(std::uint64_t{known} << 1 | 1);
                return put(payment->legs.front().node);
            }
        }
        const auto fresh = static_cast<std::uint32_t>(rows.m_payments.size());
        rows.m_payments.push_back(payment);
        if (xid_index != no_xid && (known == no_payment || whole)) rows.m_xids.edit(xid_index).payment = fresh;
        varint(std::uint64_t{fresh} << 1);
    }
    std::uint32_t known_payment() const { return xid_index == no_xid ? no_payment : rows.m_xids[xid_index].payment; }
    bool put_account(const std::string& name) {
        const std::uint32_t known = known_payment();
        if (known == no_payment) return false;
        const auto& legs = rows.m_payments[known]->legs;
        std::size_t leg = 0;
        while (leg < legs.size() && legs[leg].name() != name) ++leg;
        if (leg == legs.size()) return false;
        varint(std::uint64_t{known} << 1 | 1);
        varint(leg);
        return true;
    }
};

struct PayloadCodec::Reader : events::ByType<Reader> {
    static constexpr bool fills = true;
    const char* at;
    const EventRows& rows;
    const std::string* account = nullptr;
    int next = 0;

    Reader(const char* at_, const EventRows& rows_) : at(at_), rows(rows_) {}

    template <class T>
    void fields(T& x) {  // x is as usual
        const int outer = next;
        next = byte();
        visit_fields(*this, x);
        next = outer;
    }
    template <class T>
    void field(int number, const char*, T& x) {
        if (number != next) return;
        get(x);
        next = byte();
    }
    void bytes(int, const char*, std::string&) {}

    std::uint8_t byte() { return static_cast<std::uint8_t>(*at++); }
    std::uint64_t varint() {
        std::uint64_t x = 0;
        for (int shift = 0;; shift += 7) {
            const std::uint8_t one = byte();
            x |= static_cast<std::uint64_t>(one & 0x7f) << shift;
            if (!(one & 0x80)) return x;
        }
    }

    template <class T>
    void get(T& x) {
        if constexpr (std::is_enum_v<T>) x = static_cast<T>(byte());
        else fields(x);
    }
    void get(bool& x) { x = !x; }
    void get(std::uint32_t& x) { x = static_cast<std::uint32_t>(varint()); }
    void get(std::uint64_t& x) { x = varint(); }
    void get(std::int64_t& x) {
        const std::uint64_t raw = varint();
        x = static_cast<std::int64_t>(raw >> 1) ^ -static_cast<std::int64_t>(raw & 1);
    }
    void get(NodeId& x) {
        const std::uint8_t index = byte();
        x = index == 255 ? NodeId{} : rows.m_nodes[index];
    }
    void get(base::Currency& x) { x = base::Currency::from_packed(varint()); }
    void get(std::string& x) {
        if (&x == account)
            if (const std::uint64_t known = varint(); known != 0) {
                x = rows.m_payments[known >> 1]->legs[varint()].name();
                return;
            }
        const std::size_t size = varint();
        x.assign(at, size);
        at += size;
    }
    void get(Text& x) {
        const std::uint64_t head = varint();
        std::string english(at, head >> 1), ids;
        at += english.size();
        if (head & 1) get(ids);
        x = Text::decoded(std::move(english), std::move(ids));
    }
    template <class T>
    void get(std::vector<T>& list) {
        if constexpr (!kept_as_it_is<T>) {
            list.resize(varint());
            for (T& one : list) fields(one);
        }
    }
    template <class T>
    void get(std::shared_ptr<const T>&) {}  // never written
    void get(events::AgreementPtr& x) {
        auto agreement = std::make_shared<events::Agreement>();
        fields(*agreement);
        x = std::move(agreement);
    }
    void get(PaymentPtr& x) {
        const std::uint64_t bits = varint();
        x = rows.m_payments[bits >> 1];
        if (bits & 1) {
            NodeId node;
            get(node);
            x = std::make_shared<const Payment>(events::branch_of(*x, node));
        }
    }
};

void PayloadCodec::encode(EventRows& rows, const Event& event, std::uint32_t xid_index, std::string& bytes) {
    bytes.clear();
    Writer out(bytes, rows, xid_index);
    out.varint(event.causes.size() << 1 | (event.fault != 0 ? 1 : 0));
    if (event.fault != 0) out.varint(event.fault);
    for (const auto& cause : event.causes) {
        out.put(cause.node);
        out.put(cause.incarnation);
        out.put(cause.seq);
    }
    const std::size_t head = bytes.size();
    visit_payload(event, base::Overloaded{
                             [&](const Message& message) {
                                 out.byte(form_message);
                                 out.fields(message, usual_message(event));
                             },
                             [&](const Record& record) {
                                 out.byte(form_record);
                                 out.whole = record.kind == events::RecordKind::begin;
                                 out.fields(record, usual_record(event));
                             },
                             [&](const Note& note) {
                                 out.byte(form_note);
                                 out.whole = event.kind == EventKind::submit;
                                 out.account = &note.account;
                                 out.fields(note, Note{});
                             },
                             [&](std::monostate) { out.byte(form_none); },
                         });
    if (!out.rare) return;
    bytes.resize(head);
    out.byte(form_raw);
    out.varint(rows.m_raw.size());
    rows.m_raw.push_back(event.payload);
}

void PayloadCodec::decode(const EventRows& rows, const EventRow& row, Event& event) {
    Reader in(rows.m_bytes.at(row.payload), rows);
    const std::uint64_t head = in.varint();
    if (head & 1) event.fault = in.varint();
    event.causes.resize(head >> 1);
    for (auto& cause : event.causes) {
        in.get(cause.node);
        in.get(cause.incarnation);
        in.get(cause.seq);
    }
    switch (static_cast<Form>(in.byte())) {
        case form_raw: event.payload = rows.m_raw[in.varint()]; return;
        case form_message: {
            auto message = std::make_shared<Message>(usual_message(event));
            in.fields(*message);
            event.payload = std::shared_ptr<const Message>(std::move(message));
            return;
        }
        case form_record: {
            auto record = std::make_shared<Record>(usual_record(event));
            in.fields(*record);
            event.payload = events::RecordPtr(std::move(record));
            return;
        }
        case form_note: {
            auto note = std::make_shared<Note>();
            in.account = &note->account;
            in.fields(*note);
            event.payload = std::shared_ptr<const Note>(std::move(note));
            return;
        }
        case form_none: event.payload = {}; return;
    }
}

}  // namespace indoubt::view
