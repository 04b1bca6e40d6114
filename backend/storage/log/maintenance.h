// SPDX-License-Identifier: GPL-3.0-or-later
// Work that the writer thread does between group commits, so that it needs no connection or lock of its own. Each task decides when it is
// due and works in steps of a few milliseconds, because a commit may have to wait for one. A step that fails stops the log.
// Internal to storage/; only the writer thread uses these classes.
#pragma once
#include <chrono>
#include <cstdint>

#include "storage/log/sqlite_log.h"
#include "storage/log/write_connection.h"
#include "storage/tables/archive.h"
#include "storage/tables/old_references.h"
#include "storage/tables/packing.h"

namespace indoubt::storage {

// What the tasks need to know about the log, copied under the writer's lock.
struct LogActivity {
    using Clock = std::chrono::steady_clock;
    using Time = Clock::time_point;
    static constexpr Time never = Time::max();

    std::uint64_t synced_lsn = 0;
    bool queue_empty = true;
    Time settled_at;                 // Before this, the cluster is starting and only work that a caller waits for is done.
    Time quiet_at;                   // From this time on the log counts as quiet, unless more records arrive.
    std::uint64_t index_wanted = 0;  // A caller waits for the indexes to reach this LSN.
    bool late_wanted = false;        // A caller waits for the late bookings.
};

// Keeps the indexes by payment and account up to date: when the log is quiet, when a caller waits, and when they fall far behind.
class ArchiveIndexer {
  public:
    enum class Late : std::uint8_t { known, unread, broken };

    base::Result<> prepare(Connection& connection, const LogOptions& options);
    base::Result<> read_position(Connection& connection);
    void report(LogStats& stats) const;

    bool awaited(const LogActivity& log) const { return !m_broken && log.index_wanted > m_indexed_lsn; }
    bool due(const LogActivity& log, LogActivity::Time now) const;
    LogActivity::Time due_at(const LogActivity& log) const;  // If nothing else happens.
    base::Result<> step(WriteConnection& connection, const LogActivity& log);

    // Late bookings among the records that an older version has indexed.
    Late late() const { return m_late; }
    LogActivity::Time late_due_at(const LogActivity& log) const;
    base::Result<> late_step(WriteConnection& connection);

  private:
    ArchiveWriter m_archive;
    std::uint64_t m_lag_records = 0, m_indexed_lsn = 0, m_findable_lsn = 0;
    std::int64_t m_indexed_hlc = 0;
    bool m_broken = false;  // A record could not be read, so answers are known to be incomplete.
    Late m_late = Late::known;
    LogActivity::Time m_last_step, m_last_late_step;
};

// Empties the index of references that an older version has left.
class ReferenceCleaner {
  public:
    base::Result<> prepare(Connection& connection);
    LogActivity::Time due_at(const LogActivity& log) const;
    base::Result<> step(WriteConnection& connection);

  private:
    OldReferences m_references;
    LogActivity::Time m_last_step;
};

// Packs old records into blocks: when the log is quiet, and between commits when many records are waiting.
class RecordPacker {
  public:
    base::Result<> prepare(Connection& connection, const LogOptions& options);
    std::uint64_t packed_lsn() const { return m_packing.packed_lsn(); }
    LogActivity::Time due_at(const LogActivity& log) const;
    base::Result<> step(WriteConnection& connection, const LogActivity& log);

  private:
    std::uint64_t packable_lsn(const LogActivity& log) const;

    Packing m_packing;
    std::uint64_t m_unpacked_records = 0, m_lag_records = 0;
    std::uint64_t m_synced_at_last_step = 0;
    bool m_broken = false;  // A record could not be read.
};

}  // namespace indoubt::storage
