// SPDX-License-Identifier: GPL-3.0-or-later
// Tells which keys are certainly not in a large set, using a few bytes of memory per key. It is a Bloom filter (Bloom, "Space/Time
// Trade-offs in Hash Coding with Allowable Errors", 1970), blocked so that a lookup costs one cache miss (Putze, Sanders, Singler, "Cache-,
// Hash- and Space-Efficient Bloom Filters", 2007). It grows by layers, each twice as large as the previous one. It uses 14 bits per key,
// and keys are never removed. The false positive rate is below 1 in 50 at any size (tests/storage/paid_index_test.cpp).
//
// Keys are already digests, so their bits are effectively random. One thread may call add(), while any thread may call may_hold().
#pragma once
#include <array>
#include <atomic>
#include <memory>
#include <vector>

#include "base/check.h"
#include "base/hash.h"

namespace indoubt::storage {

class KeyFilter {
  public:
    explicit KeyFilter(std::size_t first_keys = std::size_t{1} << 20) : m_first_keys(first_keys) {}

    void add(const base::Digest128& key) {
        if (may_hold(key)) return;
        std::size_t count = m_count.load(std::memory_order_relaxed);
        if (count == 0 || m_layers[count - 1]->keys == m_first_keys << (count - 1)) {
            INDOUBT_CHECK(count < m_layers.size(), "the key filter has a free layer");
            m_layers[count] = std::make_unique<Layer>((m_first_keys << count) * bits_a_key / block_bits + 1);
            m_count.store(++count, std::memory_order_release);
        }
        Layer& layer = *m_layers[count - 1];
        ++layer.keys;
        Block& block = layer.block(key);
        for (unsigned i = 0; i < probes; ++i) block[word(key, i)].fetch_or(bit(key, i), std::memory_order_relaxed);
    }

    bool may_hold(const base::Digest128& key) const {
        for (std::size_t i = m_count.load(std::memory_order_acquire); i-- > 0;)
            if (m_layers[i]->holds(key)) return true;
        return false;
    }

    std::size_t bytes() const {
        std::size_t sum = 0;
        for (std::size_t i = m_count.load(std::memory_order_acquire); i-- > 0;) sum += m_layers[i]->blocks.size() * sizeof(Block);
        return sum;
    }

  private:
    static constexpr std::size_t bits_a_key = 14, block_bits = 512;
    static constexpr unsigned probes = 7;  // of 9 bits each
    struct alignas(64) Block : std::array<std::atomic<std::uint64_t>, 8> {};

    static unsigned word(const base::Digest128& key, unsigned i) { return key.low >> (9 * i) & 7; }
    static std::uint64_t bit(const base::Digest128& key, unsigned i) { return std::uint64_t{1} << (key.low >> (9 * i + 3) & 63); }

    struct Layer {
        explicit Layer(std::size_t count) : blocks(count) {}
        Block& block(const base::Digest128& key) { return blocks[key.high % blocks.size()]; }
        bool holds(const base::Digest128& key) {
            const Block& at = block(key);
            for (unsigned i = 0; i < probes; ++i)
                if ((at[word(key, i)].load(std::memory_order_relaxed) & bit(key, i)) == 0) return false;
            return true;
        }
        std::vector<Block> blocks;
        std::size_t keys = 0;
    };

    const std::size_t m_first_keys;
    std::array<std::unique_ptr<Layer>, 16> m_layers;
    std::atomic<std::size_t> m_count{0};  // the layers below this index exist, and are never removed
};

}  // namespace indoubt::storage
