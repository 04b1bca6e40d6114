// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/scheduled_table.h"

#include <algorithm>
#include <bit>

#include "base/text.h"
#include "events/likeness.h"
#include "events/replication.h"
#include "events/series.h"

namespace indoubt::view {

using events::ParkedEnd;
using events::RecordKind;

namespace {

bool is_listed_no_more(const ScheduledRow& row, std::int64_t now_ns) {
    return row.over && events::scheduled_listed_until_ns(events::day_of(row.due()).value_or(0), row.over->at_ns) < now_ns;
}

std::size_t shard_of(std::string_view key, std::size_t shards) { return base::Hasher().add(key).value() % shards; }

}  // namespace

ScheduledTable::Shard& ScheduledTable::edit(std::string_view key) {
    auto& shard = m_shards[shard_of(key, shards)];
    if (!shard) shard = std::make_shared<Shard>();
    return own(shard);
}

bool ScheduledTable::take(NodeId node, const events::RecordPtr& record, std::int64_t hlc) {
    if (events::moves_schedule(*record)) {
        bool any = false;
        for (const events::LogEntry& entry : record->agreement->entries) any = take(node, entry.record, hlc) || any;
        return any;
    }
    if (!record->parking || record->idempotency_key.empty()) return false;
    if (record->kind == RecordKind::scheduled_over && record->payment) {
        const auto [over, next] = events::split_series_step(*record);
        const bool ended = take(node, over, hlc);
        return take(node, next, hlc) || ended;
    }
    const auto known = find(record->idempotency_key);
    const bool same = known && known->scheduled->low_water == record->low_water;
    if (record->kind == RecordKind::scheduled) {
        if (same && known->scheduled->proof_lsn == 0 && record->proof_lsn != 0)  // It now survives the loss of its first node.
            edit(record->idempotency_key).at(record->idempotency_key).scheduled = record;
        if (same || !record->payment) return false;
        // A lagging replica can report a scheduled payment that has already ended at the others.
        if (known && record->proof_lsn != 0 && known->scheduled->proof_lsn > record->proof_lsn) return false;
        const bool queued = record->parking->reason == events::ParkingReason::queued;
        if (queued && !record->order && record->proof_lsn != 0 && record->proof_lsn < m_dropped_index) return false;
        if (!known || known->over) ++m_waiting;
        if (known && known->held()) --m_held;
        if (record->parking->reason == events::ParkingReason::review) ++m_held;
        Shard& shard = edit(record->idempotency_key);
        if (std::has_single_bit(shard.size()))  // occasionally drops rows that ended long ago
            std::erase_if(shard, [&](const auto& entry) { return is_listed_no_more(entry.second, record->at_ns); });
        shard.insert_or_assign(record->idempotency_key, ScheduledRow{node, record, nullptr, hlc, 0});
        ++m_version;
        return true;
    }
    if (!same || known->over) return false;
    ScheduledRow& row = edit(record->idempotency_key).at(record->idempotency_key);
    if (row.held()) --m_held;
    row.over = record;
    row.over_hlc = hlc;
    if (row.queued() && !row.released() && row.end() == ParkedEnd::started) {  // There are too many to keep, and the payment list has them.
        m_dropped_index = std::max(m_dropped_index, record->proof_lsn);
        edit(record->idempotency_key).erase(record->idempotency_key);
    }
    --m_waiting;
    ++m_version;
    return true;
}

bool ScheduledTable::lose(NodeId node, const events::Record& lost, std::int64_t hlc) {
    if (lost.spans.empty() || m_waiting == 0) return false;
    bool any = false;
    for (const ScheduledRow& row : rows()) {
        if (row.over || row.node != node || row.scheduled->proof_lsn != 0) continue;
        any = take(node, events::end_after_loss(*row.scheduled, lost), hlc) || any;
    }
    return any;
}

std::vector<ScheduledRow> ScheduledTable::rows() const {
    std::vector<ScheduledRow> list;
    for (const auto& shard : m_shards)
        if (shard)
            for (const auto& [key, row] : *shard) list.push_back(row);
    std::sort(list.begin(), list.end(), [](const ScheduledRow& a, const ScheduledRow& b) {
        return std::tie(a.due(), a.scheduled->low_water, a.key()) < std::tie(b.due(), b.scheduled->low_water, b.key());
    });
    return list;
}

std::optional<ScheduledRow> ScheduledTable::find(std::string_view key) const {
    const auto& shard = m_shards[shard_of(key, shards)];
    if (!shard) return std::nullopt;
    const auto found = shard->find(key);
    return found == shard->end() ? std::nullopt : std::optional(found->second);
}

}  // namespace indoubt::view
