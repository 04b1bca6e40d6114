// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/disk/stall.h"

#include <mutex>

namespace indoubt::storage {
namespace {

struct DiskWaits {
    std::mutex mutex;
    std::list<std::chrono::steady_clock::time_point> began;  // the oldest first
};

DiskWaits& disk_waits() {
    static DiskWaits waits;
    return waits;
}

}  // namespace

DiskWait::DiskWait() {
    const std::lock_guard lock(disk_waits().mutex);
    m_entry = disk_waits().began.insert(disk_waits().began.end(), std::chrono::steady_clock::now());
}

DiskWait::~DiskWait() {
    const std::lock_guard lock(disk_waits().mutex);
    disk_waits().began.erase(m_entry);
}

Text disk_stall() {
    const std::lock_guard lock(disk_waits().mutex);
    if (disk_waits().began.empty()) return {};
    const auto waited = std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - disk_waits().began.front());
    return waited < disk_stall_min ? Text() : msg("the disk has not completed a write for %1 s", waited.count());
}

}  // namespace indoubt::storage
