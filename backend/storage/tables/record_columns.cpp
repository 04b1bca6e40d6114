// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/record_columns.h"

#include <span>

namespace indoubt::storage {

// Says which fields are nested messages.
struct FieldShape {
    struct Inner {
        std::uint64_t field;
        const FieldShape* shape;
    };
    std::span<const Inner> inner;
};

namespace {

// The commonly used members of Event in proto/indoubt/v1/event.proto. Never change these: existing blocks are decoded with them.
constexpr FieldShape plain_shape{};
constexpr FieldShape::Inner in_leg[] = {{4, &plain_shape}};
constexpr FieldShape leg_shape{in_leg};
constexpr FieldShape::Inner in_payment[] = {{2, &plain_shape}, {3, &plain_shape}, {4, &plain_shape},
                                            {5, &plain_shape}, {6, &leg_shape},   {10, &leg_shape}};
constexpr FieldShape payment_shape{in_payment};
constexpr FieldShape::Inner in_entry[] = {{2, &plain_shape}, {5, &plain_shape}};
constexpr FieldShape entry_shape{in_entry};
constexpr FieldShape::Inner in_agreement[] = {{6, &plain_shape}, {7, &entry_shape}};
constexpr FieldShape agreement_shape{in_agreement};
constexpr FieldShape::Inner in_record[] = {{4, &plain_shape},  {6, &plain_shape},  {7, &plain_shape},     {8, &payment_shape},
                                           {17, &plain_shape}, {20, &plain_shape}, {23, &agreement_shape}};
constexpr FieldShape record_shape{in_record};
constexpr FieldShape::Inner in_event[] = {{9, &plain_shape}, {11, &plain_shape}, {13, &record_shape}};
constexpr FieldShape event_shape{in_event};

enum WireType : std::uint64_t { wire_varint = 0, wire_eight = 1, wire_bytes = 2, wire_four = 5 };

const FieldShape* inner_shape(const FieldShape& shape, std::uint64_t tag) {
    if ((tag & 7) == wire_bytes)
        for (const auto& inner : shape.inner)
            if (inner.field == tag >> 3) return inner.shape;
    return nullptr;
}

std::size_t fixed_size(std::uint64_t tag) { return (tag & 7) == wire_eight ? 8 : 4; }

bool take_bytes(std::string_view& from, std::uint64_t size, std::string_view& bytes) {
    if (size > from.size()) return false;
    bytes = from.substr(0, size);
    from.remove_prefix(size);
    return true;
}

}  // namespace

void put_long_varint(std::string& out, std::uint64_t value) {
    for (; value >= 128; value >>= 7) out += static_cast<char>(value | 128);
    out += static_cast<char>(value);
}

bool take_long_varint(std::string_view& from, std::uint64_t& value) {
    value = 0;
    for (std::size_t i = 0; i < from.size() && i < 10; ++i) {
        const auto byte = static_cast<unsigned char>(from[i]);
        value |= static_cast<std::uint64_t>(byte & 127) << 7 * i;
        if (byte >= 128) continue;
        if ((byte == 0 && i > 0) || (i == 9 && byte > 1)) return false;
        from.remove_prefix(i + 1);
        return true;
    }
    return false;
}

struct RecordColumns::Field {
    std::uint64_t tag = 0;
    std::size_t column = 0;
    std::uint64_t last = 0;             // number
    std::size_t passed_over = 0;        // the skipped values that precede the next one in the column
    const FieldShape* shape = nullptr;  // null: it is not a nested message
    std::unique_ptr<Message> message;   // instead of a column
};

struct RecordColumns::Message {
    std::size_t tags = 0;       // the column that lists the fields present, terminated by 0
    std::vector<Field> fields;  // in order of first occurrence
    std::size_t next = 0;       // the index after the last field used, which is nearly always the next one needed
};

RecordColumns::RecordColumns(std::vector<std::string_view> columns) : m_left(std::move(columns)), m_event(std::make_unique<Message>()) {
    m_event->tags = new_column();
}
RecordColumns::~RecordColumns() = default;

std::size_t RecordColumns::new_column() {
    if (m_next >= m_left.size()) m_left.emplace_back();
    return m_next++;
}

RecordColumns::Field& RecordColumns::field_of(Message& message, std::uint64_t tag, const FieldShape& shape) {
    const std::size_t count = message.fields.size();
    for (std::size_t i = 0, at = message.next; i < count; ++i, ++at) {
        if (at >= count) at = 0;
        if (message.fields[at].tag != tag) continue;
        message.next = at + 1;
        return message.fields[at];
    }
    message.next = count + 1;
    Field& field = message.fields.emplace_back();
    field.tag = tag;
    field.column = new_column();
    field.shape = inner_shape(shape, tag);
    if (!field.shape) return field;
    field.message = std::make_unique<Message>();
    field.message->tags = field.column;
    return field;
}

// Reads only the field tags. The values are counted, and skipped when a later value is needed.
bool RecordColumns::pass_over() { return pass_over(event_shape, *m_event); }

bool RecordColumns::pass_over(const FieldShape& shape, Message& message) {
    std::string_view tags = m_left[message.tags];
    for (std::uint64_t tag = 0;;) {
        if (!take_varint(tags, tag)) return false;
        if (tag == 0) break;
        Field& field = field_of(message, tag, shape);
        if (!field.shape)
            ++field.passed_over;
        else if (!pass_over(*field.shape, *field.message))
            return false;
    }
    m_left[message.tags] = tags;
    return true;
}

bool RecordColumns::catch_up(Field& field) {
    std::string_view left = m_left[field.column], value;
    std::uint64_t number = 0, last = field.last;
    const bool bytes = (field.tag & 7) == wire_bytes;
    for (; field.passed_over > 0; --field.passed_over) {
        if (!take_varint(left, number)) return false;
        if (!bytes)
            last = step_from(last, number);
        else if (!take_bytes(left, number, value))
            return false;
    }
    field.last = last;
    m_left[field.column] = left;
    return true;
}

bool RecordColumns::take(std::string& out) { return join(out, event_shape, *m_event); }

bool RecordColumns::join(std::string& out, const FieldShape& shape, Message& message) {
    for (;;) {
        std::uint64_t tag = 0, number = 0;
        if (!take_varint(m_left[message.tags], tag)) return false;
        if (tag == 0) return true;
        put_varint(out, tag);
        Field& field = field_of(message, tag, shape);
        if (field.shape) {
            const std::size_t begin = out.size();
            out += '\0';  // its length, usually one byte
            if (!join(out, *field.shape, *field.message)) return false;
            const std::size_t length = out.size() - begin - 1;
            out[begin] = static_cast<char>(length < 128 ? length : length | 128);
            if (length < 128) continue;
            std::string rest;
            put_varint(rest, length >> 7);
            out.insert(begin + 1, rest);
            continue;
        }
        if (field.passed_over > 0 && !catch_up(field)) return false;
        if (!take_varint(m_left[field.column], number)) return false;
        if ((tag & 7) == wire_bytes) {
            std::string_view value;
            if (!take_bytes(m_left[field.column], number, value)) return false;
            put_varint(out, number);
            out += value;
            continue;
        }
        field.last = number = step_from(field.last, number);
        if ((tag & 7) == wire_varint)
            put_varint(out, number);
        else
            out.append(reinterpret_cast<const char*>(&number), fixed_size(tag));
    }
}

}  // namespace indoubt::storage
