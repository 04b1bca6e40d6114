// SPDX-License-Identifier: GPL-3.0-or-later
#include "wire/decoder.h"

#include "base/utf8.h"
#include "base/instrument.h"

namespace indoubt::wire {
namespace {

// The first bytes of a value, and the rest of the character that they end in. An error message quotes them, so it must stay valid UTF-8.
std::string_view whole_characters(std::string_view text, std::size_t bytes) {
    const std::size_t most = bytes + 3;
    while (bytes < most && bytes < text.size() && (text[bytes] & 0xc0) == 0x80) ++bytes;
    return text.substr(0, bytes);
}

}  // namespace

void Decoder::fail(const char* name, Text what) {
    if (m_field != failed) {
        m_failure.path = name != nullptr ? name : "";
        m_failure.what = std::move(what);
    }
    m_field = failed;
}

bool Decoder::read_varint(std::uint64_t& value) {
    if (one_byte()) return value = static_cast<std::uint64_t>(*m_at++), true;
    std::uint64_t read = 0;
    const char* at = m_at;
    for (int shift = 0; shift < 70 && at != m_end; shift += 7) {
        const auto byte = static_cast<unsigned char>(*at++);
        if (shift == 63 && byte > 1) return false;
        read |= static_cast<std::uint64_t>(byte & 0x7f) << shift;
        if (byte < 0x80) return m_at = at, value = read, true;
    }
    return false;
}

std::size_t Decoder::in_a_row() const {
    Decoder ahead = *this;
    std::size_t count = 0;
    for (std::uint64_t length = 0, tag = 0; m_wire == 2 && ahead.read_varint(length) && length <= static_cast<std::uint64_t>(m_end - ahead.m_at);) {
        ahead.m_at += length;
        if (++count == reserved_max || !ahead.read_varint(tag) || tag != (m_field << 3 | 2)) break;
    }
    return count;
}

void Decoder::next_of_any_length() {
    if (m_at == m_end) {
        m_field = nothing;
        return;
    }
    std::uint64_t tag = 0;
    if (!read_varint(tag) || tag >> 3 == 0 || tag >> 32 != 0) return fail(nullptr, msg("is not a valid message: a field tag is malformed"));
    m_field = static_cast<std::uint32_t>(tag >> 3);
    m_wire = static_cast<std::uint32_t>(tag & 7);
}

void Decoder::skip() {
    std::uint64_t ignored = 0;
    std::string_view view;
    switch (m_wire) {
        case 0:
            if (!read_varint(ignored)) return fail(nullptr, msg("has a malformed unknown field"));
            return next();
        case 1:
        case 5: {
            const std::ptrdiff_t width = m_wire == 1 ? 8 : 4;
            if (m_end - m_at < width) return fail(nullptr, msg("has a malformed unknown field"));
            m_at += width;
            return next();
        }
        case 2:
            if (take_length(nullptr, view)) next();
            return;
        default: return fail(nullptr, msg("has an unknown field of wire type %1", m_wire));
    }
}

bool Decoder::take_varint(const char* name, std::uint64_t& value) {
    if (m_wire != 0) {
        fail(name, msg("has the wrong wire type"));
        return false;
    }
    if (!read_varint(value)) {
        fail(name, msg("is truncated"));
        return false;
    }
    next();
    return m_field != failed;
}

bool Decoder::take_length(const char* name, std::string_view& value) {
    std::uint64_t length = 0;
    if (m_wire != 2) {
        fail(name, msg("has the wrong wire type"));
        return false;
    }
    if (!read_varint(length) || length > static_cast<std::uint64_t>(m_end - m_at)) {
        fail(name, msg("is truncated"));
        return false;
    }
    value = {m_at, static_cast<std::size_t>(length)};
    m_at += length;
    return true;
}

void Decoder::take_node(const char* name, base::NodeId& value) {
    std::string_view view;
    if (!take_length(name, view)) return;
    if (m_own) {
        value = base::NodeId::of(view);
    } else {
        auto parsed = base::NodeId::parse(whole_characters(view, 9));
        if (!parsed.ok()) return fail(name, base::valid_utf8(view) ? parsed.error().message : msg("is not a node name"));
        value = *parsed;
    }
    next();
}

void Decoder::take_currency(const char* name, base::Currency& value) {
    std::string_view view;
    if (!take_length(name, view)) return;
    const bool is_instrument = m_field == events::instrument_field;
    if (!value.empty() && value.is_instrument() != is_instrument) return fail(name, msg("cannot be given together with an instrument"));
    if (is_instrument) {
        const auto parsed = base::parse_instrument_id(view);
        if (!parsed) return fail("instrument", parsed.error().message);
        value = *parsed;
    } else if (m_own) {
        value = base::Currency::of(view);
    } else {
        const base::Result<base::Currency> parsed = base::Currency::parse_any(whole_characters(view, 4));
        if (!parsed.ok()) return fail(name, base::valid_utf8(view) ? parsed.error().message : msg("is not a currency code"));
        value = *parsed;
    }
    next();
}

void Decoder::take_text(const char* name, std::string& value, std::size_t most) {
    std::string_view view;
    if (!take_length(name, view)) return;
    if (!m_own) {
        if (view.size() > most) return fail(name, msg("has %1 bytes; the limit is %2", view.size(), most));
        if (!base::valid_utf8(view)) return fail(name, msg("is not valid UTF-8"));
    }
    value.assign(view);
    next();
}

void Decoder::take_text(const char* name, Text& value, std::size_t most) {
    std::string english;
    take_text(name, english, most);
    value = Text::decoded(std::move(english), value.ids());
}

// Ids only serve translation, so unusable ones leave the text in English and never fail the message.
void Decoder::take_ids(Text& value) {
    if (m_wire != 2) return skip();
    std::string_view view;
    if (!take_length(nullptr, view)) return;
    if (view.size() <= ids_bytes_max) value = Text::decoded(value.english(), std::string(view));
    next();
}

}  // namespace indoubt::wire
