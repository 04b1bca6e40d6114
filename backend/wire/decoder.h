// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the protobuf wire format straight into structs. Bytes may come from anyone: every length is checked before it is
// used, and the first thing wrong is kept with the path of its field. Fields that come in ascending order, as every encoder
// writes them, need one pass over the list; any other order is read too. Unknown fields are skipped: newer peers may add some.
// For .cpp files: compiled anew for every struct.
#pragma once
#include <algorithm>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "events/fields.h"

namespace indoubt::wire {

struct Failure {
    std::string path;  // "record.payment.legs[2].amount"
    Text what;
    void inside(const char* field) { path = path.empty() ? field : path.front() == '[' ? field + path : std::string(field) + "." + path; }
    void inside(std::size_t index) { path = "[" + std::to_string(index) + "]" + (path.empty() ? "" : "." + path); }
};

// What an empty message means, what is derived from it, and what it must not lack: events/fields.h says it of the structs that need it.
template <class T>
void blank(T&) {}
template <class T>
void after_decoding(T&) {}
template <class T>
const char* missing(const T&) { return nullptr; }

class Decoder {
  public:
    static constexpr bool fills = true;
    static constexpr std::size_t free_text_bytes_max = 8 * base::limits::reason_bytes_max;  // reasons, and what nodes say about them
    static constexpr std::size_t ids_bytes_max = 4096;  // of one text; about 200 messages
    static constexpr int nested_max = 24;  // a record may lie in an agreement, and that in a record: nobody means more than once

    // `own`: our own bytes behind a good checksum; bounds and spellings were checked when they came in.
    Decoder(std::string_view bytes, Failure& failure, bool own, int nested = 0)
        : m_at(bytes.data()), m_end(bytes.data() + bytes.size()), m_failure(failure), m_own(own), m_nested(nested) {}

    template <class T>
    bool body(T& value) {
        blank(value);
        next();
        while (m_field != nothing && m_field != failed) {
            const char* const before = m_at;
            visit_fields(*this, value);
            if (m_at == before && m_field != nothing && m_field != failed) skip();
        }
        if (m_field == failed) return false;
        if (const char* name = missing(value)) fail(name, msg("is missing"));
        after_decoding(value);
        return m_field != failed;
    }

    template <class E>
    void kind(std::uint32_t number, const char* name, E& value, int most) {
        while (m_field == number) enumeration(name, value, 1, most);
    }
    template <class E>
    void optional_kind(std::uint32_t number, const char* name, E& value, int most, const auto&) { kind(number, name, value, most); }
    template <class E>
    void word(std::uint32_t number, const char* name, E& value, int most) {
        while (m_field == number) enumeration(name, value, 0, most);
    }
    void number(std::uint32_t number, const char* name, std::uint64_t& value) {
        while (m_field == number) take_varint(name, value);
    }
    void number(std::uint32_t number, const char* name, std::uint32_t& value) {
        for (std::uint64_t raw = 0; m_field == number && take_varint(name, raw); value = static_cast<std::uint32_t>(raw))
            if (raw > 0xffffffffu) return fail(name, msg("does not fit in 32 bits"));
    }
    void plain(std::uint32_t number, const char* name, std::int64_t& value) {
        for (std::uint64_t raw = 0; m_field == number && take_varint(name, raw);) value = static_cast<std::int64_t>(raw);
    }
    void zigzag(std::uint32_t number, const char* name, std::int64_t& value) {
        for (std::uint64_t raw = 0; m_field == number && take_varint(name, raw);) value = static_cast<std::int64_t>(raw >> 1 ^ (~(raw & 1) + 1));
    }
    template <class T>
    void fixed(std::uint32_t number, const char* name, T& value) {
        static_assert(sizeof(T) == 8);
        while (m_field == number) {
            if (m_wire != 1) return fail(name, msg("has the wrong wire type"));
            if (m_end - m_at < 8) return fail(name, msg("is truncated"));
            std::memcpy(&value, m_at, 8);
            m_at += 8;
            next();
        }
    }
    void flag(std::uint32_t number, const char* name, bool& value) {
        for (std::uint64_t raw = 0; m_field == number && take_varint(name, raw);) value = raw != 0;
    }
    void node(std::uint32_t number, const char* name, base::NodeId& value) {
        while (m_field == number) take_node(name, value);
    }
    void currency(std::uint32_t number, const char* name, base::Currency& value) {
        while (m_field == number || m_field == events::instrument_field) take_currency(name, value);
    }
    void name(std::uint32_t number, const char* name, auto& value) {
        while (m_field == number) take_text(name, value, base::limits::text_bytes_max);
    }
    void beginning(std::uint32_t number, const char* name, std::string& value) { this->name(number, name, value); }
    void rest(std::uint32_t number, const char* name, std::string& value) {
        while (m_field == number) {
            std::string behind;
            take_text(name, behind, base::limits::reference_bytes_max - std::min(value.size(), base::limits::reference_bytes_max));
            value += behind;
        }
    }
    void text(std::uint32_t number, const char* name, auto& value) {
        while (m_field == number) take_text(name, value, free_text_bytes_max);
    }
    void texts(std::uint32_t number, const char* name, auto& values) {
        while (m_field == number) {
            if (values.size() >= events::entries_most) return fail(name, msg("has more than %1 entries", events::entries_most));
            take_text(name, values.emplace_back(), free_text_bytes_max);
        }
    }
    void ids(std::uint32_t number, const char*, Text& value, const auto&...) {
        while (m_field == number) take_ids(value);
    }
    void ids(std::uint32_t number, const char*, std::vector<Text>& values) {
        for (Text& value : values)
            if (m_field == number) take_ids(value);
        while (m_field == number) skip();
    }
    template <class T>
    void optional(std::uint32_t number, const char* name, std::optional<T>& value) {
        for (std::uint64_t raw = 0; m_field == number && take_varint(name, raw);) value = static_cast<T>(raw);
    }
    void optional_zigzag(std::uint32_t number, const char* name, std::optional<std::int64_t>& value) {
        if (m_field == number) zigzag(number, name, value.emplace());
    }
    void bytes(std::uint32_t number, const char* name, std::string& value) {
        for (std::string_view view; m_field == number && take_length(name, view); next()) value.assign(view);
    }

    template <class T>
    void part(std::uint32_t number, const char* name, T& value, const auto&) { part(number, name, value); }
    template <class T>
    void part(std::uint32_t number, const char* name, T& value) {
        while (m_field == number) {
            value = T{};
            if (take_nested(name, value)) next();
        }
    }
    template <class T>
    void list(std::uint32_t number, const char* name, std::vector<T>& values, std::size_t most) {
        if (m_field == number && values.empty()) values.reserve(std::min({in_a_row(), most, reserved_max}));
        while (m_field == number) {
            if (values.size() >= most) return fail(name, msg("has more than %1 entries", most));
            if (!take_nested(nullptr, values.emplace_back())) {
                m_failure.inside(values.size() - 1);
                m_failure.inside(name);
                return;
            }
            next();
        }
    }
    template <class T>
    void shared(std::uint32_t number, const char* name, std::shared_ptr<const T>& value) {
        while (m_field == number) {
            auto fresh = std::make_shared<T>();
            if (!take_nested(name, *fresh)) return;
            value = std::move(fresh);
            next();
        }
    }
    template <class T>
    void payload(std::uint32_t number, const char* name, events::Payload& payload) {
        std::shared_ptr<const T> value;
        shared(number, name, value);
        if (value) payload = std::move(value);
    }

  private:
    static constexpr std::size_t reserved_max = 1024;      // entries of a list, before any of them has proved to be one
    static constexpr std::uint32_t nothing = 0;            // no field number is 0
    static constexpr std::uint32_t failed = 0xffffffffu;   // nor this

    // Most tags, numbers and lengths are one byte.
    bool one_byte() const { return m_at != m_end && static_cast<unsigned char>(*m_at) < 0x80; }
    void next() {
        if (!one_byte() || *m_at < 8) return next_of_any_length();
        m_field = static_cast<std::uint32_t>(*m_at >> 3);
        m_wire = static_cast<std::uint32_t>(*m_at++ & 7);
    }
    void next_of_any_length();
    std::size_t in_a_row() const;  // how often the field at hand comes from here on
    void skip();
    void fail(const char* name, Text what);
    bool read_varint(std::uint64_t& value);
    bool take_varint(const char* name, std::uint64_t& value);
    bool take_length(const char* name, std::string_view& value);  // leaves next() to the caller
    void take_node(const char* name, base::NodeId& value);
    void take_currency(const char* name, base::Currency& value);
    void take_text(const char* name, std::string& value, std::size_t most);
    void take_text(const char* name, Text& value, std::size_t most);
    void take_ids(Text& value);

    template <class E>
    void enumeration(const char* name, E& value, int least, int most) {
        std::uint64_t raw = 0;
        if (!take_varint(name, raw)) return;
        if (raw < static_cast<std::uint64_t>(least) || raw > static_cast<std::uint64_t>(most))
            return fail(name, msg("has the unknown value %1; this program supports %2 to %3", raw, least, most));
        value = static_cast<E>(raw);
    }
    template <class T>
    bool take_nested(const char* name, T& value) {
        std::string_view inner;
        if (!take_length(name, inner)) return false;
        if (m_nested >= nested_max) {
            fail(name, msg("is nested too deeply"));
            return false;
        }
        Decoder decoder(inner, m_failure, m_own, m_nested + 1);
        if (decoder.body(value)) return true;
        if (name != nullptr) m_failure.inside(name);
        m_field = failed;
        return false;
    }

    const char* m_at;
    const char* m_end;
    std::uint32_t m_field = nothing;
    std::uint32_t m_wire = 0;
    Failure& m_failure;
    bool m_own;
    int m_nested;
};

}  // namespace indoubt::wire
