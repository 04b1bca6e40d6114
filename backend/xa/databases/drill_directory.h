// SPDX-License-Identifier: GPL-3.0-or-later
// The directory of a drill (xa/drill/stuck.h). It is removed when its program exits. If that program was killed, the lock that the kernel
// has released shows that the directory is stale. A drill's entries in the server list therefore need no cleanup, and a user's entries are
// never mistaken for them.
#pragma once
#include <filesystem>
#include <string>
#include <utility>

#include "base/result.h"

namespace indoubt::databases {

class DrillDirectory {
  public:
    static base::Result<DrillDirectory> make();
    DrillDirectory(DrillDirectory&& other) noexcept : m_path(std::exchange(other.m_path, {})), m_lock(std::exchange(other.m_lock, -1)) {}
    DrillDirectory& operator=(DrillDirectory&&) = delete;
    ~DrillDirectory();
    const std::filesystem::path& path() const { return m_path; }

    // Whether `place`, a path or the address of a server, is in the directory of a drill that has ended.
    static bool is_over(const std::string& place);
    static void remove_left_over();  // of drills that were killed

  private:
    DrillDirectory(std::filesystem::path path, int lock) : m_path(std::move(path)), m_lock(lock) {}
    std::filesystem::path m_path;
    int m_lock = -1;
};

}  // namespace indoubt::databases
