// SPDX-License-Identifier: GPL-3.0-or-later
// A data directory on which no cluster runs. No lock is held, so a cluster can start at any time. Check before and after reading the files,
// and discard the result if a cluster has started.
#pragma once
#include <sys/types.h>

#include <cstdint>
#include <filesystem>

#include "base/result.h"

namespace indoubt::backup {

class AtRest {
  public:
    // Errors: NOT_FOUND if the directory does not exist, FAILED_PRECONDITION if a cluster runs on it.
    static base::Result<AtRest> look(const std::filesystem::path& directory);
    // Returns FAILED_PRECONDITION if a cluster has started since look().
    base::Result<> still() const;

  private:
    struct Mark {  // the lock file's modification time, which every start changes
        std::int64_t seconds = 0, nanoseconds = 0;
        friend bool operator==(const Mark&, const Mark&) = default;
    };
    static Mark mark_of(const std::filesystem::path& directory);
    std::filesystem::path m_directory;
    Mark m_mark;
};

}  // namespace indoubt::backup
