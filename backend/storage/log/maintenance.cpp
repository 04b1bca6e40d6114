// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/maintenance.h"

#include <sqlite3.h>

#include <algorithm>
#include <utility>

#include "storage/disk/vfs_shim.h"

namespace indoubt::storage {

namespace {

constexpr std::size_t quiet_step_records = 2000, busy_step_records = 400, removed_rows = 2000;
constexpr auto step_spacing = std::chrono::milliseconds(20);  // Under steady load.

bool is_sqlite_success(int code) { return code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE; }

}  // namespace

base::Result<> ArchiveIndexer::prepare(Connection& connection, const LogOptions& options) {
    auto archive = ArchiveWriter::prepare(connection, options.accept_loss);
    if (!archive.ok()) return archive.error();
    m_archive = std::move(*archive);
    m_lag_records = options.index_lag_records;
    m_findable_lsn = m_archive.known_lsn();
    if (m_archive.late().unread()) m_late = Late::unread;
    return base::Ok{};
}

base::Result<> ArchiveIndexer::read_position(Connection& connection) {
    const auto indexed = ArchiveWriter::indexed_lsn(connection);
    if (!indexed.ok()) return indexed.error();
    m_indexed_lsn = *indexed;
    return base::Ok{};
}

void ArchiveIndexer::report(LogStats& stats) const {
    stats.indexed_lsn = m_indexed_lsn;
    stats.indexed_hlc = m_indexed_hlc;
    stats.findable_lsn = m_findable_lsn;
    stats.index_broken = m_broken;
}

bool ArchiveIndexer::due(const LogActivity& log, LogActivity::Time now) const {
    if (m_broken || m_indexed_lsn >= log.synced_lsn) return false;
    if (awaited(log)) return true;
    if (now < log.settled_at) return false;
    if (log.queue_empty && now >= log.quiet_at) return true;
    return log.synced_lsn - m_indexed_lsn > m_lag_records && now >= m_last_step + step_spacing;
}

LogActivity::Time ArchiveIndexer::due_at(const LogActivity& log) const {
    if (m_broken || m_indexed_lsn >= log.synced_lsn) return LogActivity::never;
    const bool lags = log.synced_lsn - m_indexed_lsn > m_lag_records;
    return std::max(log.settled_at, lags ? std::min(log.quiet_at, m_last_step + step_spacing) : log.quiet_at);
}

base::Result<> ArchiveIndexer::step(WriteConnection& connection, const LogActivity& log) {
    const VfsShim::CheckpointScope scope;  // Syncs of maintenance are not counted as those of commits.
    if (auto set = connection.set_commit_sync(false); !set.ok()) return set;
    if (!connection.begin()) return connection.error(Operation::indexing);
    const bool quiet = log.queue_empty && LogActivity::Clock::now() >= log.quiet_at;
    const auto reached = m_archive.step(connection, m_indexed_lsn, quiet ? quiet_step_records : busy_step_records);
    if (!reached.ok() && !is_sqlite_success(connection.result_code())) return connection.error(Operation::indexing);
    if (!reached.ok())
        (void)connection.rollback();
    else if (!connection.commit())
        return connection.error(Operation::indexing);
    if (auto set = connection.set_commit_sync(true); !set.ok()) return set;
    m_last_step = LogActivity::Clock::now();
    m_broken = !reached.ok() || *reached == m_indexed_lsn;
    if (reached.ok()) {
        m_indexed_lsn = *reached;
        m_indexed_hlc = m_archive.indexed_hlc();
    }
    return base::Ok{};
}

LogActivity::Time ArchiveIndexer::late_due_at(const LogActivity& log) const {
    if (m_late != Late::unread) return LogActivity::never;
    return log.late_wanted ? LogActivity::Time() : std::max(log.settled_at, m_last_late_step + step_spacing);
}

base::Result<> ArchiveIndexer::late_step(WriteConnection& connection) {
    const VfsShim::CheckpointScope scope;
    if (auto set = connection.set_commit_sync(false); !set.ok()) return set;
    if (!connection.begin()) return connection.error(Operation::indexing);
    const auto filled = m_archive.late().fill(connection, busy_step_records);
    const bool damage = connection.result_code() == SQLITE_CORRUPT || is_sqlite_success(connection.result_code());
    if (!filled.ok() && !damage) return connection.error(Operation::indexing);
    if (!(filled.ok() ? connection.commit() : connection.rollback())) return connection.error(Operation::indexing);
    if (auto set = connection.set_commit_sync(true); !set.ok()) return set;
    m_last_late_step = LogActivity::Clock::now();
    m_late = !filled.ok() ? Late::broken : m_archive.late().unread() ? Late::unread : Late::known;
    return base::Ok{};
}

base::Result<> ReferenceCleaner::prepare(Connection& connection) {
    auto references = OldReferences::prepare(connection);
    if (!references.ok()) return references.error();
    m_references = std::move(*references);
    return base::Ok{};
}

LogActivity::Time ReferenceCleaner::due_at(const LogActivity& log) const {
    if (m_references.gone()) return LogActivity::never;
    const auto spaced = m_last_step + step_spacing;
    return std::max(log.settled_at, log.queue_empty ? std::min(log.quiet_at, spaced) : spaced);
}

base::Result<> ReferenceCleaner::step(WriteConnection& connection) {
    const VfsShim::CheckpointScope scope;
    if (auto set = connection.set_commit_sync(false); !set.ok()) return set;
    if (!connection.begin() || !m_references.step(connection, removed_rows) || !connection.commit())
        return connection.error(Operation::indexing);
    m_last_step = LogActivity::Clock::now();
    return connection.set_commit_sync(true);
}

base::Result<> RecordPacker::prepare(Connection& connection, const LogOptions& options) {
    auto packing = Packing::prepare(connection, options.block_records);
    if (!packing.ok()) return packing.error();
    m_packing = std::move(*packing);
    m_unpacked_records = std::max<std::uint64_t>(options.unpacked_records, 1);
    m_lag_records = options.packing_lag_records;
    return base::Ok{};
}

std::uint64_t RecordPacker::packable_lsn(const LogActivity& log) const {
    return log.synced_lsn - std::min(log.synced_lsn, m_unpacked_records);
}

LogActivity::Time RecordPacker::due_at(const LogActivity& log) const {
    const std::uint64_t until = packable_lsn(log);
    if (m_broken || until < packed_lsn() + m_packing.block_records()) return LogActivity::never;
    // Under load, records are packed at most twice as fast as new ones arrive, however large the backlog is.
    const bool in_turn = log.synced_lsn - m_synced_at_last_step >= m_packing.block_records() / 2;
    return in_turn && until - packed_lsn() > m_lag_records ? log.settled_at : std::max(log.settled_at, log.quiet_at);
}

base::Result<> RecordPacker::step(WriteConnection& connection, const LogActivity& log) {
    const VfsShim::CheckpointScope scope;
    bool packed = m_packing.make(packable_lsn(log));
    if (packed) {
        if (auto set = connection.set_commit_sync(false); !set.ok()) return set;
        if (!connection.begin()) return connection.error(Operation::packing);
        packed = m_packing.put();
        // Damaged records stay unpacked; the damage is reported when they are read.
        if (!packed && connection.result_code() != SQLITE_CORRUPT) return connection.error(Operation::packing);
        if (!(packed ? connection.commit() : connection.rollback())) return connection.error(Operation::packing);
        if (auto set = connection.set_commit_sync(true); !set.ok()) return set;
    }
    if (packed) m_packing.committed();
    m_synced_at_last_step = log.synced_lsn;
    m_broken = !packed;
    return base::Ok{};
}

}  // namespace indoubt::storage
