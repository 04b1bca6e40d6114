// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/cancelled_keys.h"

#include <algorithm>
#include <ranges>
#include <tuple>

#include "base/copy_on_write.h"
#include "base/hash.h"
#include "events/series.h"

namespace indoubt::events {

static constexpr std::size_t cancelled_key_shards = 128;

static std::size_t shard_of_cancelled(std::string_view name) { return std::hash<std::string_view>()(name) % cancelled_key_shards; }

void CancelledKeys::add(const SafeguardPtr& batch) {
    if (has_batch(batch->name)) return;
    m_shards.resize(cancelled_key_shards);
    enter(&Shard::batches, batch->name, batch);
    for (const std::string& key : batch->keys) enter(&Shard::keys, key, batch);
    for (const std::string& key : batch->series) enter(&Shard::series, key, batch);
    m_size += batch->keys.size() + batch->series.size();
    m_digest += base::mix64(base::Hasher().add(batch->name).value());
}

void CancelledKeys::enter(Table Shard::*table, std::string_view name, const SafeguardPtr& batch) {
    std::shared_ptr<Shard>& shard = m_shards[shard_of_cancelled(name)];
    if (!shard) shard = std::make_shared<Shard>();
    SafeguardPtr& first = (base::own(shard).*table)[name];
    if (!first || std::tie(batch->at_ns, batch->name) < std::tie(first->at_ns, first->name)) first = batch;
}

SafeguardPtr CancelledKeys::look_up(Table Shard::*table, std::string_view name) const {
    const Shard* shard = m_shards.empty() ? nullptr : m_shards[shard_of_cancelled(name)].get();
    if (!shard) return nullptr;
    const auto found = (shard->*table).find(name);
    return found == (shard->*table).end() ? nullptr : found->second;
}

SafeguardPtr CancelledKeys::find(std::string_view key) const {
    if (m_size == 0) return nullptr;
    SafeguardPtr own = look_up(&Shard::keys, key);
    return own ? own : find_series(key);
}

SafeguardPtr CancelledKeys::find_series(std::string_view key) const { return look_up(&Shard::series, series_key(key)); }

bool CancelledKeys::has_batch(std::string_view name) const { return look_up(&Shard::batches, name) != nullptr; }

std::vector<SafeguardPtr> CancelledKeys::batches() const {
    std::vector<SafeguardPtr> all;
    for (const auto& shard : m_shards)
        if (shard) all.append_range(std::views::values(shard->batches));
    std::ranges::sort(all, {}, &Safeguard::name);
    return all;
}

}  // namespace indoubt::events
