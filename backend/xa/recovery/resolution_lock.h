// SPDX-License-Identifier: GPL-3.0-or-later
// Lets one thread of one process at a time resolve transactions. It is an flock on a file beside the decision record, so the kernel
// releases it when the process is killed. Internal to xa/recovery.
#pragma once
#include <filesystem>
#include <utility>

#include "base/result.h"

namespace indoubt::recovery {

class ResolutionLock {
  public:
    // Waits for the current holder. Returns UNAVAILABLE if the lock is not released in time.
    static base::Result<ResolutionLock> take(const std::filesystem::path& record);
    static bool is_taken(const std::filesystem::path& record);
    ResolutionLock(ResolutionLock&& other) noexcept : m_file(std::exchange(other.m_file, -1)) {}
    ResolutionLock& operator=(ResolutionLock&&) = delete;
    ~ResolutionLock();

  private:
    explicit ResolutionLock(int file) : m_file(file) {}
    int m_file;
};

}  // namespace indoubt::recovery
