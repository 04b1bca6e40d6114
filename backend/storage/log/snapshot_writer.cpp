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

EncodedSnapshot encode_snapshot(std::uint64_t lsn, const ports::Snapshot& snapshot) {
    constexpr std::size_t part_bytes = std::size_t{128} * 1024;
    std::string whole;
    snapshot.each([&whole](const events::RecordPtr& record) { wire::add_record_to_batch(whole, *record); });
    EncodedSnapshot encoded{lsn, {}, std::ssize(whole), wire::crc32c(whole)};
    for (std::size_t at = 0; at < whole.size(); at += part_bytes) encoded.parts.push_back(whole.substr(at, part_bytes));
    return encoded;
}

void SnapshotWriter::begin(EncodedSnapshot snapshot) {
    m_snapshot = std::move(snapshot);
    m_next_part = 0;
}

bool SnapshotWriter::write_part(const EncodedSnapshot& snapshot) {
    if (m_next_part < snapshot.parts.size()) {
        m_part.bind(1, static_cast<std::int64_t>(snapshot.lsn));
        m_part.bind(2, static_cast<std::int64_t>(m_next_part));
        m_part.bind(3, snapshot.parts[m_next_part++]);
        if (!m_part.run()) return false;
    }
    if (m_next_part < snapshot.parts.size()) return true;
    m_done.bind(1, static_cast<std::int64_t>(snapshot.lsn));
    m_done.bind(2, std::ssize(snapshot.parts));
    m_done.bind(3, snapshot.bytes);
    m_done.bind(4, static_cast<std::int64_t>(snapshot.checksum));
    if (!m_done.run()) return false;
    m_last_lsn = snapshot.lsn;
    m_snapshot.reset();
    m_drop_older = true;
    return true;
}

bool SnapshotWriter::step(Connection& connection) {
    if (m_snapshot) return write_part(*m_snapshot);
    m_drop_snapshots.bind(1, static_cast<std::int64_t>(m_last_lsn));
    m_drop_part.bind(1, static_cast<std::int64_t>(m_last_lsn));
    if (!m_drop_snapshots.run() || !m_drop_part.run()) return false;
    m_drop_older = sqlite3_changes(connection.get()) > 0;
    return true;
}

}  // namespace indoubt::storage
