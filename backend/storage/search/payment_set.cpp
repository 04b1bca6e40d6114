// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/search/payment_set.h"

#include <algorithm>

namespace indoubt::storage {

namespace {

enum class PlacesAs : char { gaps = 0, gaps_of_missing = 1, bits = 2 };

// One byte up to 127, else two: a gap is below part_payments.
void put_gap(std::string& bytes, std::size_t gap) {
    if (gap >= 128) bytes += static_cast<char>(128 | gap >> 8);
    bytes += static_cast<char>(gap & 0xff);
}

template <class Next>
std::string gaps_of(PlacesAs form, const Next& next) {
    std::string bytes(1, static_cast<char>(form));
    std::size_t expected = 0;
    next([&](std::size_t place) {
        put_gap(bytes, place - expected);
        expected = place + 1;
    });
    return bytes;
}

}  // namespace

PaymentSet PaymentSet::all(std::size_t count) {
    PaymentSet set;
    set.add(0, count);
    return set;
}

void PaymentSet::add(std::size_t from, std::size_t to) {
    for (; from < to && from % 64 != 0; ++from) add(from);
    for (; from + 64 <= to; from += 64) m_words[from / 64] = ~std::uint64_t{0};
    for (; from < to; ++from) add(from);
}

void PaymentSet::add_bits(std::string_view bytes) {
    for (std::size_t i = 0; i < bytes.size(); ++i) m_words[i / 8] |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << i % 8 * 8;
}

bool PaymentSet::empty() const {
    return std::all_of(m_words.begin(), m_words.end(), [](std::uint64_t word) { return word == 0; });
}

PaymentSet& PaymentSet::operator&=(const PaymentSet& other) {
    for (std::size_t i = 0; i < m_words.size(); ++i) m_words[i] &= other.m_words[i];
    return *this;
}

PaymentSet& PaymentSet::operator|=(const PaymentSet& other) {
    for (std::size_t i = 0; i < m_words.size(); ++i) m_words[i] |= other.m_words[i];
    return *this;
}

std::string pack_places(const PlaceList& places, std::size_t count) {
    const std::size_t bits = 1 + (count + 7) / 8;
    if (places.size() + 1 < bits || places.size() * 2 < count) {
        std::string gaps = gaps_of(PlacesAs::gaps, [&](const auto& put) {
            for (const std::uint16_t place : places) put(place);
        });
        if (gaps.size() <= bits) return gaps;
    }
    if (count - places.size() + 1 < bits) {
        std::string gaps = gaps_of(PlacesAs::gaps_of_missing, [&](const auto& put) {
            auto there = places.begin();
            for (std::size_t place = 0; place < count; ++place) {
                if (there != places.end() && *there == place)
                    ++there;
                else
                    put(place);
            }
        });
        if (gaps.size() <= bits) return gaps;
    }
    std::string bytes(bits, '\0');
    bytes.front() = static_cast<char>(PlacesAs::bits);
    for (const std::uint16_t place : places) bytes[1 + place / 8u] = static_cast<char>(bytes[1 + place / 8u] | 1 << place % 8u);
    return bytes;
}

bool unpack_places(std::string_view bytes, std::size_t count, PaymentSet& into) {
    if (bytes.empty() || count > part_payments) return false;
    const auto form = static_cast<PlacesAs>(bytes.front());
    bytes.remove_prefix(1);
    if (form == PlacesAs::bits) {
        if (bytes.size() != (count + 7) / 8) return false;
        into.add_bits(bytes);
        return true;
    }
    if (form != PlacesAs::gaps && form != PlacesAs::gaps_of_missing) return false;
    std::size_t place = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        std::size_t gap = static_cast<unsigned char>(bytes[i]);
        if (gap >= 128) {
            if (++i == bytes.size()) return false;
            gap = (gap & 127) << 8 | static_cast<unsigned char>(bytes[i]);
        }
        if (place + gap >= count) return false;
        if (form == PlacesAs::gaps)
            into.add(place + gap);
        else
            into.add(place, place + gap);
        place += gap + 1;
    }
    if (form == PlacesAs::gaps_of_missing) into.add(place, count);
    return true;
}

}  // namespace indoubt::storage
