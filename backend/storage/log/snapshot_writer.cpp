// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/snapshot_writer.h"

#include <sqlite3.h>

#include <utility>

#include "wire/checksum.h"
#include "wire/codec.h"

namespace indoubt::storage {

base::Result<> SnapshotWriter::prepare(Connection& connection) {
    return prepare_all(connection,
                       {{&m_part, "INSERT OR REPLACE INTO snapshot_part(lsn, part, bytes) VALUES(?1, ?2, ?3)"},
                        {&m_done, "INSERT OR REPLACE INTO snapshot(lsn, parts, bytes, checksum) VALUES(?1, ?2, ?3, ?4)"},
                        {&m_drop_part, "DELETE FROM snapshot_part WHERE rowid IN (SELECT rowid FROM snapshot_part WHERE lsn < ?1 LIMIT 4)"},
                        {&m_drop_snapshots, "DELETE FROM snapshot WHERE lsn < ?1"}});
}

void SnapshotWriter::begin(std::uint64_t lsn, std::vector<events::RecordPtr> records) {
    m_job = Job{};
    m_job->lsn = lsn;
    m_job->records = std::move(records);
}

bool SnapshotWriter::write_part(Job& job) {
    constexpr std::size_t snapshot_part_bytes = std::size_t{128} * 1024;
    while (job.pending.size() < snapshot_part_bytes && job.next_record < job.records.size()) {
        const std::size_t before = job.pending.size();
        wire::add_record_to_batch(job.pending, *job.records[job.next_record]);
        job.records[job.next_record++].reset();
        job.checksum = wire::crc32c(std::string_view(job.pending).substr(before), job.checksum);
    }
    const std::string_view part = std::string_view(job.pending).substr(0, snapshot_part_bytes);
    if (!part.empty()) {
        m_part.bind(1, static_cast<std::int64_t>(job.lsn));
        m_part.bind(2, job.parts++);
        m_part.bind(3, part);
        if (!m_part.run()) return false;
        job.bytes += static_cast<std::int64_t>(part.size());
        job.pending.erase(0, part.size());
    }
    if (!job.pending.empty() || job.next_record < job.records.size()) return true;
    m_done.bind(1, static_cast<std::int64_t>(job.lsn));
    m_done.bind(2, job.parts);
    m_done.bind(3, job.bytes);
    m_done.bind(4, static_cast<std::int64_t>(job.checksum));
    if (!m_done.run()) return false;
    m_last_lsn = job.lsn;
    m_job.reset();
    m_drop_older = true;
    return true;
}

bool SnapshotWriter::step(Connection& connection) {
    if (m_job) return write_part(*m_job);
    m_drop_snapshots.bind(1, static_cast<std::int64_t>(m_last_lsn));
    m_drop_part.bind(1, static_cast<std::int64_t>(m_last_lsn));
    if (!m_drop_snapshots.run() || !m_drop_part.run()) return false;
    m_drop_older = sqlite3_changes(connection.get()) > 0;
    return true;
}

}  // namespace indoubt::storage
