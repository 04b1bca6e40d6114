// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the decision logs of Narayana, Atomikos and Bitronix. Only a record that was parsed completely counts as evidence.
#pragma once
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "xa/databases/maker.h"

namespace indoubt::databases {

enum class Decided : std::uint8_t {
    commit,
    rollback,
    conflict,   // its records contradict each other
    unclear,    // it has a record, which states no decision
    nothing,    // it has no record in a log that is its manager's own and would have kept one
    unread,     // it has no record, and a part of the log could not be read or parsed
    purged,     // it has no record, and the manager may have removed one
    outdated,   // it has no record, and the log may be a copy from before it was prepared
    unrelated,  // it has no record, and nothing shows that its manager wrote this log
};

// All logs of one kind of manager below one directory.
class Decisions {
  public:
    // Finds logs at any depth by their content, and empty ones by their usual names. NOT_FOUND: there is none. `copied_ms`: when the
    // directory was copied from its manager's machine; 0: it is the original log, or the time was not given.
    static base::Result<std::vector<Decisions>> read(const std::filesystem::path& directory, std::int64_t copied_ms = 0);
    // Stands for a directory that could not be read, and so may hold a decision of any manager.
    static Decisions unreadable(const std::string& directory);

    struct Finding {
        Decided decided = Decided::unrelated;
        std::string place;                           // the file or directory that this is based on
        std::int64_t copied_ms = 0, written_ms = 0;  // as given to read(), and the latest modification time of the log
    };
    Manager manager() const;                                                // unknown for an unreadable directory
    Finding of(const Maker& maker, std::int64_t prepared_by_ms = 0) const;  // the time is that of judge()

  private:
    class Scan;
    struct Contents;
    explicit Decisions(Contents contents);

    std::shared_ptr<const Contents> m_contents;
};

}  // namespace indoubt::databases
