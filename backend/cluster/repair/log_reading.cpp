// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/log_reading.h"

#include <chrono>
#include <thread>

namespace indoubt::cluster {

std::uint64_t first_record_from(Member& node, std::int64_t hlc) {
    std::uint64_t low = 1, high = node.facts().synced_lsn + 1;
    while (low < high) {
        const std::uint64_t middle = low + (high - low) / 2;
        const auto read = node.read_log(middle, 1);
        if (read && !read->events.empty() && read->events.front().hlc < hlc)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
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
