// SPDX-License-Identifier: GPL-3.0-or-later
// A data directory on which no cluster runs. Whoever reads its files as they lie there looks before and after: no lock is held, so that a
// cluster can start at any moment, and what was read meanwhile counts for nothing.
#pragma once
#include <sys/types.h>

#include <cstdint>
#include <filesystem>

#include "base/result.h"

namespace indoubt::backup {

class AtRest {
  public:
    // Errors: NOT_FOUND: there is no such directory; FAILED_PRECONDITION: a cluster runs on it.
    static base::Result<AtRest> look(const std::filesystem::path& directory);
    // FAILED_PRECONDITION: a cluster has started since.
    base::Result<> still() const;

  private:
    struct Mark {  // every start writes the file anew
        std::int64_t seconds = 0, nanoseconds = 0;
        friend bool operator==(const Mark&, const Mark&) = default;
    };
    static Mark mark_of(const std::filesystem::path& directory);
    std::filesystem::path m_directory;
    Mark m_mark;
};

}  // namespace indoubt::backup
