// SPDX-License-Identifier: GPL-3.0-or-later
// Notices a disk that neither completes nor fails a write. Thread-safe.
#pragma once
#include <chrono>
#include <list>

#include "base/text.h"

namespace indoubt::storage {

inline constexpr std::chrono::seconds disk_stall_min{5};

// Lives for the duration of one write or sync.
class DiskWait {
  public:
    DiskWait();
    ~DiskWait();
    DiskWait(const DiskWait&) = delete;
    DiskWait& operator=(const DiskWait&) = delete;

  private:
    std::list<std::chrono::steady_clock::time_point>::iterator m_entry;
};

// Says for how long this process has been waiting for its disk. Empty unless that is at least `disk_stall_min`.
Text disk_stall();

}  // namespace indoubt::storage
