// SPDX-License-Identifier: GPL-3.0-or-later
// Some of the payments of one part of the search index, by their place in it, and lists of such places as they lie on disk.
// Internal to storage/.
#pragma once
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::storage {

inline constexpr std::size_t part_payments = 32768;

class PaymentSet {
  public:
    static PaymentSet all(std::size_t count);
    void add(std::size_t place) { m_words[place / 64] |= std::uint64_t{1} << place % 64; }
    void add(std::size_t from, std::size_t to);  // from .. to - 1
    void add_bits(std::string_view bytes);       // a bit for each place, at most part_payments of them
    bool has(std::size_t place) const { return (m_words[place / 64] >> place % 64 & 1) != 0; }
    bool empty() const;
    PaymentSet& operator&=(const PaymentSet& other);
    PaymentSet& operator|=(const PaymentSet& other);
    // From the last place to the first, until `take(place)` says false. False: it did.
    template <class Take>
    bool backwards(const Take& take) const {
        for (std::size_t word = m_words.size(); word-- > 0;)
            for (std::uint64_t left = m_words[word]; left != 0;) {
                const int bit = 63 - __builtin_clzll(left);
                left &= ~(std::uint64_t{1} << bit);
                if (!take(word * 64 + static_cast<std::size_t>(bit))) return false;
            }
        return true;
    }

  private:
    std::array<std::uint64_t, part_payments / 64> m_words{};
};

using PlaceList = std::vector<std::uint16_t>;  // ascending
// In whichever of three ways is the shortest: the gaps between them, the gaps between those that are missing, or a bit for each.
std::string pack_places(const PlaceList& places, std::size_t count);
// False: the bytes are no such list.
bool unpack_places(std::string_view bytes, std::size_t count, PaymentSet& into);

}  // namespace indoubt::storage
