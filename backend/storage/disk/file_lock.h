// SPDX-License-Identifier: GPL-3.0-or-later
// One process per database: an flock on a small file beside it, which the kernel drops with the process, SIGKILL included.
//
// The file also remembers what SQLite cannot know: that a database was made here, and up to which record it was durable. A
// log that is missing, empty, or ends before that mark (its write-ahead log was removed, cut or damaged, or an old copy was
// put back) means forgotten promises, and is never taken for a whole one. The mark is written after each sync and not synced
// itself: after a power cut it may be too low, never too high.
// And the number of the last incarnation that began, before anybody hears of it: one whose first record never reached the database
// would else leave its number to the next, and whoever saw both would take them for one.
// Internal to storage/.
#pragma once
#include <cstdint>
#include <string>

#include "base/result.h"

namespace indoubt::storage {

class FileLock {
  public:
    // Errors: FAILED_PRECONDITION: held by another process (its id is named); PERMISSION_DENIED; RESOURCE_EXHAUSTED: disk full.
    static base::Result<FileLock> take(const std::string& database_path);
    FileLock() = default;
    FileLock(FileLock&& other) noexcept;
    FileLock& operator=(FileLock&& other) noexcept;
    ~FileLock();

    base::Result<> sign();                  // as held by this process, for whoever comes later; until then no byte of it changes
    bool database_was_made() const { return m_made; }
    std::uint64_t durable_lsn() const { return m_durable_lsn; }
    base::Result<> remember_database();     // durable when it returns
    void mark_durable(std::uint64_t lsn);   // one small write, no sync
    std::uint64_t incarnation() const { return m_incarnation; }     // of the last one, when this lock was taken; 0: none, or unknown
    base::Result<> begin_incarnation(std::uint64_t number) const;   // durable when it returns
    // Which file the database was when it was opened last: a copy is another. 0: unknown.
    std::uint64_t place() const { return m_place; }
    // A copy has this place until an incarnation begins on it, because its start can still be refused. Real places are odd.
    static constexpr std::uint64_t unstarted_copy = 2, unstarted_copy_at_rest = 4;
    void remember_place(std::uint64_t place);
    static std::uint64_t place_of(const std::string& database_path);  // 0: it is not there
    // What the file beside a log remembers, read without taking the lock: for whoever only looks. Where there is none, nothing.
    static FileLock look(const std::string& database_path);
    static std::string path_for(const std::string& database_path) { return database_path + ".lock"; }

  private:
    void read(int file);
    int m_file = -1;
    bool m_made = false;
    std::uint64_t m_durable_lsn = 0, m_incarnation = 0, m_place = 0;
    std::string m_path;
};

}  // namespace indoubt::storage
