// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/record_reader.h"

#include <algorithm>
#include <limits>

#include "base/text.h"
#include "wire/checksum.h"

namespace indoubt::storage {

namespace {

constexpr std::size_t unpacked_blocks_most = 8;  // some 200 KB each

StoredRecord record_of_row(const Statement& row) {
    return {static_cast<std::uint64_t>(row.number(0)), row.number(1), row.bytes(2), row.bytes(3),
            static_cast<std::uint32_t>(row.number(4))};
}

// A log from before version 5 that is opened read-only has no table of blocks.
base::Result<bool> has_blocks(Connection& connection) {
    const auto there = connection.number("SELECT count(*) FROM sqlite_schema WHERE type = 'table' AND name = 'blocks'");
    if (!there.ok()) return there.error();
    return *there > 0;
}

}  // namespace

UnpackedBlocks::Ptr UnpackedBlocks::of(std::uint64_t lsn) const {
    for (auto block = m_blocks.rbegin(); block != m_blocks.rend(); ++block)
        if ((*block)->first_lsn <= lsn && lsn <= (*block)->last_lsn) return *block;
    return nullptr;
}

void UnpackedBlocks::keep(Ptr block) {
    if (m_blocks.size() == unpacked_blocks_most) m_blocks.erase(m_blocks.begin());
    m_blocks.push_back(std::move(block));
}

base::Result<> RecordReader::prepare(Statement& statement, const char* sql) {
    if (statement.is_prepared()) return base::Ok{};
    auto prepared = Statement::prepare(*m_connection, sql);
    if (!prepared.ok()) return prepared.error();
    statement = std::move(*prepared);
    return base::Ok{};
}

base::Error RecordReader::damaged(const UnpackedBlocks::Block& block, const base::Error& why) {
    m_lost = {block.first_lsn, block.last_lsn};
    return base::data_loss(
        msg("records %1 to %2 of %3 cannot be read: %4", m_lost.first_lsn, m_lost.last_lsn, m_connection->path(), why.message));
}

base::Result<UnpackedBlocks::Ptr> RecordReader::block_from(std::uint64_t lsn) {
    if (auto known = m_connection->unpacked().of(lsn)) return known;
    if (!m_block.is_prepared()) {
        const auto there = has_blocks(*m_connection);
        if (!there.ok()) return there.error();
        if (!*there) return UnpackedBlocks::Ptr();
        constexpr const char* next =
            "SELECT first_lsn, last_lsn, checksum, bytes FROM blocks WHERE last_lsn >= ?1 ORDER BY last_lsn LIMIT 1";
        if (auto prepared = prepare(m_block, next); !prepared.ok()) return prepared.error();
    }
    m_block.bind(1, static_cast<std::int64_t>(lsn));
    const auto step = m_block.step();
    if (step != Statement::Step::row) {
        m_block.reset();
        return step == Statement::Step::done ? base::Result<UnpackedBlocks::Ptr>(nullptr) : m_connection->error(Operation::read);
    }
    auto block = std::make_shared<UnpackedBlocks::Block>();
    block->first_lsn = static_cast<std::uint64_t>(m_block.number(0));
    block->last_lsn = static_cast<std::uint64_t>(m_block.number(1));
    const std::string_view bytes = m_block.bytes(3);
    auto records = wire::crc32c(bytes) == static_cast<std::uint32_t>(m_block.number(2))
                       ? UnpackedRecords::none_yet(bytes)
                       : base::Result<UnpackedRecords>(base::data_loss(msg("the checksum of their block is wrong")));
    m_block.reset();
    if (records.ok() && records->holds_none()) records = base::data_loss(msg("their block is empty"));
    if (!records.ok()) return damaged(*block, records.error());
    block->records = std::move(*records);
    m_connection->unpacked().keep(block);
    return UnpackedBlocks::Ptr(std::move(block));
}

base::Result<bool> RecordReader::at(std::uint64_t lsn, StoredRecord& record) {
    m_lost = {};
    const auto copy = [&](const StoredRecord& found) {  // another user of the connection may unpack more, or evict the block
        record = found;
        m_bytes.assign(found.xid).append(found.event);
        const std::string_view bytes = m_bytes;
        record.event = bytes.substr(found.xid.size());
        record.xid = bytes.substr(0, found.xid.size());
    };
    if (!m_connection->unpacked().of(lsn)) {
        constexpr const char* one = "SELECT lsn, kind, xid, event, checksum FROM records WHERE lsn = ?1";
        if (auto prepared = prepare(m_one, one); !prepared.ok()) return prepared.error();
        m_one.bind(1, static_cast<std::int64_t>(lsn));
        const auto step = m_one.step();
        if (step == Statement::Step::row) copy(record_of_row(m_one));
        m_one.reset();
        if (step == Statement::Step::error) return m_connection->error(Operation::read);
        if (step == Statement::Step::row) return true;
    }
    const auto block = block_from(lsn);
    if (!block.ok()) return block.error();
    if (!*block || lsn < (*block)->first_lsn) return false;
    StoredRecord found;
    const auto there = (*block)->records.find(lsn, found);
    if (!there.ok()) return damaged(**block, there.error());
    if (*there) copy(found);
    return *there;
}

base::Result<> RecordReader::each(std::uint64_t from_lsn, const Take& take) {
    constexpr const char* all = "SELECT lsn, kind, xid, event, checksum FROM records WHERE lsn >= ?1 ORDER BY lsn";
    if (auto prepared = prepare(m_rows, all); !prepared.ok()) return prepared.error();
    m_lost = {};
    for (std::uint64_t next = from_lsn;;) {
        m_rows.bind(1, static_cast<std::int64_t>(next));
        auto step = m_rows.step();
        const auto row =
            step == Statement::Step::row ? static_cast<std::uint64_t>(m_rows.number(0)) : std::numeric_limits<std::uint64_t>::max();
        if (step != Statement::Step::error && row != next) {
            auto block = block_from(next);
            if (block.ok() && *block)
                if (auto done = (*block)->records.all(); !done.ok()) block = damaged(**block, done.error());
            if (!block.ok() || (*block && (*block)->first_lsn < row)) m_rows.reset();
            if (!block.ok()) return block.error();
            if (*block && (*block)->first_lsn < row) {
                const UnpackedRecords& records = (*block)->records;
                for (std::size_t i = 0; i < records.size(); ++i)
                    if (const StoredRecord record = records[i]; record.lsn >= next && !take(record)) return base::Ok{};
                next = (*block)->last_lsn + 1;
                continue;
            }
        }
        while (step == Statement::Step::row && take(record_of_row(m_rows))) step = m_rows.step();
        m_rows.reset();
        return step == Statement::Step::error ? base::Result<>(m_connection->error(Operation::read)) : base::Ok{};
    }
}

base::Result<std::uint64_t> first_record(Connection& connection) {
    auto first = connection.number("SELECT min(lsn) FROM records");
    if (first.ok() && *first != 1) {
        const auto there = has_blocks(connection);
        if (!there.ok()) return there.error();
        const auto packed = *there ? connection.number("SELECT first_lsn FROM blocks ORDER BY last_lsn LIMIT 1") : first;
        if (!packed.ok() || *packed != 0) first = packed;
    }
    if (!first.ok()) return first.error();
    return static_cast<std::uint64_t>(*first);
}

base::Result<std::uint64_t> records_after(Connection& connection, std::uint64_t lsn) {
    const auto there = has_blocks(connection);
    if (!there.ok()) return there.error();
    const std::string after = std::to_string(lsn);
    const std::string packed = "(SELECT coalesce(sum(min(count, last_lsn - " + after + ")), 0) FROM blocks WHERE last_lsn > " + after + ")";
    const auto records = connection.number(("SELECT count(*) + " + (*there ? packed : "0") + " FROM records WHERE lsn > " + after).c_str());
    if (!records.ok()) return records.error();
    return static_cast<std::uint64_t>(*records);
}

}  // namespace indoubt::storage
