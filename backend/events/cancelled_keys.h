// SPDX-License-Identifier: GPL-3.0-or-later
// The idempotency keys that one log knows to be cancelled. The set only grows. A copy is cheap, and may be read on another thread.
#pragma once
#include <cstdint>
#include <memory>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "events/safeguard.h"

namespace indoubt::events {

class CancelledKeys {
  public:
    void add(const SafeguardPtr& batch);  // A batch whose name is known changes nothing.

    // The earliest batch that cancels this key, or else its series. Null if there is none.
    SafeguardPtr find(std::string_view key) const;
    SafeguardPtr find_series(std::string_view key) const;

    bool has_batch(std::string_view name) const;
    std::vector<SafeguardPtr> batches() const;  // sorted by name
    std::size_t size() const { return m_size; }
    std::uint64_t digest() const { return m_digest; }  // It is equal for equal sets of batches, and 0 for none.

  private:
    using Table = std::unordered_map<std::string_view, SafeguardPtr>;  // The texts belong to the batches.
    struct Shard {
        Table keys, series, batches;
    };
    SafeguardPtr look_up(Table Shard::*table, std::string_view name) const;
    void enter(Table Shard::*table, std::string_view name, const SafeguardPtr& batch);

    std::vector<std::shared_ptr<Shard>> m_shards;  // A change copies only the shards that it touches.
    std::size_t m_size = 0;
    std::uint64_t m_digest = 0;
};

}  // namespace indoubt::events
