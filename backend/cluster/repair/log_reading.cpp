// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/log_reading.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace indoubt::cluster {

ReadableLogs readable_logs(const Members& members) {
    ReadableLogs logs;
    for (const auto& node : members) {
        const auto life = node->life();
        if (!life && node->is_open()) logs[node->id()] = node->opening().records();
        if (life)  // The copy of the pointer keeps the log open.
            logs[node->id()] = {life->log().stats().synced_lsn,
                                [life](std::uint64_t lsn, std::size_t most) { return life->read(lsn, most); }};
    }
    return logs;
}

std::uint64_t first_record_from(const LogRecords& log, std::int64_t hlc) {
    std::uint64_t low = 1, high = log.last_lsn + 1;
    while (low < high) {
        const std::uint64_t middle = low + (high - low) / 2;
        const auto read = log.read(middle, 1);
        if (read && !read->empty() && read->front().hlc < hlc)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

std::uint64_t first_record_from(Member& node, std::int64_t hlc) {
    const auto read = [&node](std::uint64_t lsn, std::size_t most) -> base::Result<std::vector<events::Event>> {
        auto records = node.read_log(lsn, most);
        if (!records) return records.error();
        return std::move(records->events);
    };
    return first_record_from(LogRecords{node.facts().synced_lsn, read}, hlc);
}

void read_from(const LogRecords& log, std::uint64_t first_lsn, const std::function<bool(const events::Event&)>& take) {
    constexpr std::size_t records_per_read = 2000;
    for (std::uint64_t lsn = first_lsn; lsn <= log.last_lsn;) {
        const auto page = log.read(lsn, records_per_read);
        if (!page || page->empty() || !std::ranges::all_of(*page, take)) return;
        lsn += page->size();
    }
}

bool await_synced(const storage::SqliteLog& log) {
    constexpr int looks_max = 50;
    const std::uint64_t wanted = log.stats().appended_lsn;
    for (int looks = 0; log.stats().synced_lsn < wanted; ++looks) {
        if (looks == looks_max) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return true;
}

}  // namespace indoubt::cluster
