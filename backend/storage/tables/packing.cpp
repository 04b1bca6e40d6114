// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/packing.h"

#include <algorithm>

#include "storage/tables/record_block.h"
#include "wire/checksum.h"

namespace indoubt::storage {

// Blocks are in log order, with gaps only where records are missing. The bytes are the last column, so that a query for a block's range
// does not read them.
const char* const block_tables =
    "CREATE TABLE IF NOT EXISTS blocks(last_lsn INTEGER PRIMARY KEY, first_lsn INTEGER NOT NULL, count INTEGER NOT NULL, checksum INTEGER "
    "NOT NULL, "
    "bytes BLOB NOT NULL);";

namespace {

constexpr std::size_t block_bytes_most = 512 * 1024;  // of unpacked records; a longer record gets its own block

struct CopiedRecord {
    StoredRecord record;
    std::string xid, event;
};

bool gives_back(std::string_view block, const std::vector<StoredRecord>& records) {
    const auto unpacked = UnpackedRecords::of(block);
    if (!unpacked.ok() || unpacked->size() != records.size()) return false;
    for (std::size_t i = 0; i < records.size(); ++i) {
        const StoredRecord again = (*unpacked)[i], &record = records[i];
        if (again.lsn != record.lsn || again.kind != record.kind || again.xid != record.xid || again.event != record.event ||
            again.checksum != record.checksum)
            return false;
    }
    return true;
}

}  // namespace

base::Result<Packing> Packing::prepare(Connection& connection, std::size_t records) {
    Packing packing;
    packing.m_records = std::max<std::size_t>(records, 1);
    const auto prepared = prepare_all(
        connection, {{&packing.m_select, "SELECT lsn, kind, xid, event, checksum FROM records WHERE lsn <= ?1 ORDER BY lsn LIMIT ?2"},
                     {&packing.m_insert, "INSERT INTO blocks(last_lsn, first_lsn, count, checksum, bytes) VALUES(?1, ?2, ?3, ?4, ?5)"},
                     {&packing.m_remove, "DELETE FROM records WHERE lsn <= ?1"}});
    if (!prepared.ok()) return prepared.error();
    const auto packed = connection.number("SELECT max(last_lsn) FROM blocks");
    if (!packed.ok()) return packed.error();
    packing.m_packed = static_cast<std::uint64_t>(*packed);
    return packing;
}

bool Packing::make(std::uint64_t until) {
    std::vector<CopiedRecord> copied;
    std::size_t bytes = 0;
    m_select.bind(1, static_cast<std::int64_t>(until));
    m_select.bind(2, static_cast<std::int64_t>(m_records));
    auto step = m_select.step();
    for (; step == Statement::Step::row; step = m_select.step()) {
        copied.push_back(
            {{static_cast<std::uint64_t>(m_select.number(0)), m_select.number(1), {}, {}, static_cast<std::uint32_t>(m_select.number(4))},
             std::string(m_select.bytes(2)),
             std::string(m_select.bytes(3))});
        bytes += copied.back().event.size();
        if (bytes >= block_bytes_most) break;
    }
    m_select.reset();
    if (step == Statement::Step::error || copied.empty()) return false;
    std::vector<StoredRecord> records;
    records.reserve(copied.size());
    for (const CopiedRecord& one : copied) records.push_back({one.record.lsn, one.record.kind, one.xid, one.event, one.record.checksum});
    m_block = pack_records(records);
    m_first = records.front().lsn;
    m_last = records.back().lsn;
    m_count = static_cast<std::int64_t>(records.size());
    return gives_back(m_block, records);
}

bool Packing::put() {
    m_insert.bind(1, static_cast<std::int64_t>(m_last));
    m_insert.bind(2, static_cast<std::int64_t>(m_first));
    m_insert.bind(3, m_count);
    m_insert.bind(4, static_cast<std::int64_t>(wire::crc32c(m_block)));
    m_insert.bind(5, m_block);
    m_remove.bind(1, static_cast<std::int64_t>(m_last));
    return m_insert.run() && m_remove.run();
}

}  // namespace indoubt::storage
