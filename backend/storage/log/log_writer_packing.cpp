// SPDX-License-Identifier: GPL-3.0-or-later
// When the writer packs old records: in quiet moments, and between the commits of a busy log where many are waiting for it.
#include <sqlite3.h>

#include <algorithm>

#include "storage/log/log_writer.h"

namespace indoubt::storage {

std::uint64_t SqliteLog::Writer::packable_lsn() const {
    return m_stats.synced_lsn - std::min(m_stats.synced_lsn, std::max<std::uint64_t>(m_options.unpacked_records, 1));
}

SqliteLog::Writer::Clock::time_point SqliteLog::Writer::pack_at() const {
    const std::uint64_t until = packable_lsn();
    if (!m_packs || m_stop != Stop::none || until < m_stats.packed_lsn + m_packing.block_records()) return Clock::time_point::max();
    if (m_index_wanted > m_stats.indexed_lsn && !m_index_broken) return Clock::time_point::max();  // somebody waits
    const auto quiet = m_oldest_queued + std::chrono::milliseconds(m_options.index_quiet_ms);
    // Twice as fast as new ones come, however many an older version has left: a commit may have to wait for each block.
    const bool in_turn = m_stats.synced_lsn - m_packed_at >= m_packing.block_records() / 2;
    return in_turn && until - m_stats.packed_lsn > m_options.packing_lag_records ? m_index_from : std::max(m_index_from, quiet);
}

// A block needs no sync of its own, for which a commit would have to wait: it is on disk with the next record, whose sync covers all that
// the write-ahead log got before. If the power goes sooner, its records are in the table again.
bool SqliteLog::Writer::set_commit_sync(bool on) {
    if (!m_options.synchronous_full) return true;
    if (!m_connection.execute(on ? "PRAGMA synchronous=FULL" : "PRAGMA synchronous=NORMAL").ok()) return fail("packing"), false;
    const auto is = m_connection.number("PRAGMA synchronous");
    constexpr std::int64_t normal = 1, full = 2;
    if (is.ok() && *is == (on ? full : normal)) return true;
    fail(base::Error{base::ErrorCode::internal, "SQLite does not say when it syncs " + m_path});
    return false;
}

bool SqliteLog::Writer::pack_step() {
    const VfsShim::CheckpointScope scope;  // it makes no record durable
    std::uint64_t until = 0;
    {
        std::lock_guard lock(m_mutex);
        until = packable_lsn();
    }
    bool packed = m_packing.make(until);
    if (packed) {
        if (!set_commit_sync(false)) return false;
        if (!m_statements.begin.run()) return fail("packing"), false;
        packed = m_packing.put();
        // Damage among records that nobody has asked for yet: they stay as they are, and whoever reads them is told.
        if (!packed && m_connection.result_code() != SQLITE_CORRUPT) return fail("packing"), false;
        if (!(packed ? m_statements.commit : m_statements.rollback).run()) return fail("packing"), false;
        if (!set_commit_sync(true)) return false;
    }
    if (packed) m_packing.committed();
    std::lock_guard lock(m_mutex);
    m_packed_at = m_stats.synced_lsn;
    m_packs = packed;
    m_stats.packed_lsn = m_packing.packed_lsn();
    return true;
}

}  // namespace indoubt::storage
