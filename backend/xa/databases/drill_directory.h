// SPDX-License-Identifier: GPL-3.0-or-later
// A directory of a drill (xa/drill/stuck.h). It goes with the program that made it; where that was killed, a lock that the kernel has
// dropped tells that the directory is left over. So what a drill has entered in the list of servers needs nobody to take it out, and what a
// person has entered is never mistaken for it.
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

    // `place`, a path or the address of a server, lies in such a directory, and its drill is over.
    static bool is_over(const std::string& place);
    static void remove_left_over();  // of drills that were killed

  private:
    DrillDirectory(std::filesystem::path path, int lock) : m_path(std::move(path)), m_lock(lock) {}
    std::filesystem::path m_path;
    int m_lock = -1;
};

}  // namespace indoubt::databases
