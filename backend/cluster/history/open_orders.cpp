// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/history/open_orders.h"

#include <algorithm>
#include <functional>
#include <map>
#include <span>
#include <string>

#include "storage/tables/archive.h"
#include "storage/tables/log_reader.h"
#include "wire/codec.h"

namespace indoubt::cluster {
namespace {

constexpr std::size_t payments_at_once = 2'000;  // their records are in memory together

// Skips unreadable records, as the node itself does.
void read_behind_index(const RecoveredLog& life, std::uint64_t from, std::uint64_t until, const std::set<base::Xid>& open,
                       const std::function<void(events::Event&&)>& take) {
    auto log = storage::LogReader::open(life.log().path(), storage::LogReader::Beside::the_node);
    std::set<std::string, std::less<>> keys;
    for (const base::Xid& xid : open) keys.insert(storage::xid_key(xid));
    while (log && from <= until) {
        const auto read = log->each(from, [&](const storage::StoredRecord& record) {
            if (record.lsn > until) return false;
            from = record.lsn + 1;
            const bool may_be_order =
                record.kind == storage::StoredRecord::unknown_kind || record.kind == static_cast<std::int64_t>(events::RecordKind::order);
            if (!may_be_order && !keys.contains(record.xid)) return true;
            if (auto event = wire::decode_event(record.event, wire::Origin::own)) take(std::move(*event));
            return true;
        });
        if (read) return;
        ++from;
    }
}

}  // namespace

std::vector<events::Event> open_orders(const RecoveredLog& life, const std::set<base::Xid>& open, std::uint64_t most_read,
                                       RecordTimes* times) {
    const std::uint64_t until = life.recovered().snapshot_lsn;
    std::map<std::uint64_t, events::Event> found;
    const auto take = [&](events::Event&& event) {
        const events::Record* record = event.record();
        if (!record || event.lsn > until || !open.contains(event.xid)) return;
        if (record->kind == events::RecordKind::order)
            found.emplace(event.lsn, std::move(event));
        else if (times)
            times->try_emplace({event.xid, record->kind, record->coordinator}, event.hlc);
    };
    if (open.empty() || until == 0) return {};
    const auto stats = life.log().stats();
    std::uint64_t known = stats.indexed_lsn;
    bool damaged = stats.index_broken;
    const std::vector<base::Xid> xids(open.begin(), open.end());
    const auto take_all = [&](std::span<const base::Xid> some) {
        auto payments = life.log().payments(some);
        if (!payments) return false;  // one of their records cannot be read
        for (auto& payment : *payments)
            for (auto& event : payment.events) take(std::move(event));
        return true;
    };
    for (std::span<const base::Xid> left(xids); !left.empty(); left = left.subspan(std::min(left.size(), payments_at_once))) {
        const auto some = left.first(std::min(left.size(), payments_at_once));
        if (take_all(some)) continue;
        for (const base::Xid& one : some)
            if (!take_all({&one, 1})) {
                known = 0;
                damaged = true;
            }
    }
    if (damaged) known = std::max(known, until - std::min(until, most_read));
    read_behind_index(life, known + 1, until, open, take);
    std::vector<events::Event> orders;
    for (auto& [lsn, event] : found) orders.push_back(replayed(std::move(event)));
    return orders;
}

}  // namespace indoubt::cluster
