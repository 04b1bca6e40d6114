// SPDX-License-Identifier: GPL-3.0-or-later
// When the writer brings up the indexes over the records: in quiet moments, when somebody asks, and when they fall far behind.
#include <sqlite3.h>

#include <algorithm>

#include "storage/log/log_writer.h"

namespace indoubt::storage {

namespace {

constexpr std::size_t quiet_step_records = 2000;               // some milliseconds: a commit may have to wait for it
constexpr std::size_t busy_step_records = 400;                 // while there are commits
constexpr auto index_spacing = std::chrono::milliseconds(20);  // between the steps of a log under steady load

}  // namespace

SqliteLog::Writer::Clock::time_point SqliteLog::Writer::index_at() const {
    if (m_index_broken || m_stats.indexed_lsn >= m_stats.synced_lsn) return Clock::time_point::max();
    const auto quiet = m_oldest_queued + std::chrono::milliseconds(m_options.index_quiet_ms);
    return std::max(m_index_from, m_stats.synced_lsn - m_stats.indexed_lsn > m_options.index_lag_records
                                      ? std::min(quiet, m_last_index + index_spacing)
                                      : quiet);
}

bool SqliteLog::Writer::index_due(Clock::time_point now) const {
    if (m_index_broken || m_stop != Stop::none || m_stats.indexed_lsn >= m_stats.synced_lsn) return false;
    if (m_index_wanted > m_stats.indexed_lsn) return true;
    if (now < m_index_from) return false;
    if (m_queue.empty() && now >= m_oldest_queued + std::chrono::milliseconds(m_options.index_quiet_ms)) return true;
    return m_stats.synced_lsn - m_stats.indexed_lsn > m_options.index_lag_records && now >= m_last_index + index_spacing;
}

bool SqliteLog::Writer::index_step() {
    const VfsShim::CheckpointScope scope;       // it makes no record durable
    if (!set_commit_sync(false)) return false;  // what a power cut takes of it is indexed again
    if (!m_statements.begin.run()) return fail("indexing"), false;
    std::uint64_t from = 0;
    bool quiet = false;
    {
        std::lock_guard lock(m_mutex);
        from = m_stats.indexed_lsn;
        quiet = m_queue.empty() && Clock::now() >= m_oldest_queued + std::chrono::milliseconds(m_options.index_quiet_ms);
    }
    auto reached = m_archive.step(m_connection, from, quiet ? quiet_step_records : busy_step_records);
    const bool disk_failed = !reached.ok() && m_connection.result_code() != SQLITE_OK && m_connection.result_code() != SQLITE_ROW &&
                             m_connection.result_code() != SQLITE_DONE;
    if (disk_failed) return fail("indexing"), false;
    if (!reached.ok())
        (void)m_statements.rollback.run();
    else if (!m_statements.commit.run())
        return fail("indexing"), false;
    if (!set_commit_sync(true)) return false;
    std::lock_guard lock(m_mutex);
    m_last_index = Clock::now();
    m_index_broken = !reached.ok() || *reached == from;
    if (reached.ok()) m_stats.indexed_lsn = *reached, m_stats.indexed_hlc = m_archive.indexed_hlc();
    m_index_changed.notify_all();
    return true;
}

SqliteLog::Writer::Clock::time_point SqliteLog::Writer::late_at() const {
    if (m_late != Late::unread || m_stop != Stop::none) return Clock::time_point::max();
    return m_late_wanted ? Clock::time_point() : std::max(m_index_from, m_last_late + index_spacing);
}

bool SqliteLog::Writer::late_step() {
    const VfsShim::CheckpointScope scope;
    if (!set_commit_sync(false)) return false;
    if (!m_statements.begin.run()) return fail("indexing"), false;
    const auto filled = m_archive.late().fill(m_connection, busy_step_records);
    const int code = m_connection.result_code();
    const bool damage = code == SQLITE_CORRUPT || code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE;
    if (!filled.ok() && !damage) return fail("indexing"), false;
    if (!(filled.ok() ? m_statements.commit : m_statements.rollback).run()) return fail("indexing"), false;
    if (!set_commit_sync(true)) return false;
    std::lock_guard lock(m_mutex);
    m_last_late = Clock::now();
    m_late = !filled.ok() ? Late::broken : m_archive.late().unread() ? Late::unread : Late::known;
    m_index_changed.notify_all();
    return true;
}

bool SqliteLog::Writer::knows_late(std::int64_t most_ms) {
    std::unique_lock lock(m_mutex);
    m_late_wanted = m_late == Late::unread;
    if (m_late_wanted) m_wake.notify_one();
    m_index_changed.wait_for(lock, std::chrono::milliseconds(most_ms),
                             [&] { return m_late != Late::unread || m_stop != Stop::none || m_stats.failed; });
    return m_late == Late::known;
}

bool SqliteLog::Writer::catch_up(std::int64_t most_ms) {
    std::unique_lock lock(m_mutex);
    const std::uint64_t wanted = m_stats.synced_lsn;
    m_index_wanted = std::max(m_index_wanted, wanted);
    m_wake.notify_one();
    m_index_changed.wait_for(lock, std::chrono::milliseconds(most_ms),
                             [&] { return m_stats.indexed_lsn >= wanted || m_index_broken || m_stop != Stop::none || m_stats.failed; });
    return m_stats.indexed_lsn >= wanted;
}

}  // namespace indoubt::storage
