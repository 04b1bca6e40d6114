// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/record_reader.h"

#include <algorithm>
#include <limits>

#include "base/text.h"
#include "storage/tables/record_stream.h"
#include "storage/tables/schema.h"
#include "wire/checksum.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

constexpr std::size_t unpacked_blocks_most = 8;  // some 200 KB each

StoredRecord record_of_row(const Statement& row) {
    return {static_cast<std::uint64_t>(row.number(0)), row.number(1), row.bytes(2), row.bytes(3),
            static_cast<std::uint32_t>(row.number(4))};
}

// A log of an older version that is opened read-only lacks the later tables.
base::Result<bool> has_table(Connection& connection, const std::string& name) {
    const auto there = connection.number(("SELECT count(*) FROM sqlite_schema WHERE type = 'table' AND name = '" + name + "'").c_str());
    if (!there.ok()) return there.error();
    return *there > 0;
}

// The result of the query, or 0 if the log lacks the table.
base::Result<std::uint64_t> number_in(Connection& connection, const std::string& table, const std::string& sql) {
    const auto there = has_table(connection, table);
    if (!there.ok()) return there.error();
    const auto number = *there ? connection.number(sql.c_str()) : base::Result<std::int64_t>(0);
    if (!number.ok()) return number.error();
    return static_cast<std::uint64_t>(*number);
}

constexpr const char* first_in_chunks = "SELECT last_lsn - count + 1 FROM chunks ORDER BY last_lsn LIMIT 1";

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

base::Error RecordReader::damaged(const Range& records, const base::Error& why) {
    m_lost = records;
    return base::data_loss(
        msg("records %1 to %2 of %3 cannot be read: %4", m_lost.first_lsn, m_lost.last_lsn, m_connection->path(), why.message));
}

base::Result<std::uint64_t> RecordReader::first_chunked() {
    if (m_first_chunked != 0) return m_first_chunked;
    const auto first = number_in(*m_connection, "chunks", first_in_chunks);
    if (!first.ok()) return first.error();
    m_first_chunked = *first;
    return *first == 0 ? std::numeric_limits<std::uint64_t>::max() : *first;
}

base::Result<UnpackedBlocks::Ptr> RecordReader::stream_from(std::uint64_t lsn) {
    if (auto known = m_connection->unpacked().of(lsn)) return known;
    if (auto done = prepare(m_chunk, "SELECT last_lsn, stream_lsn FROM chunks WHERE last_lsn >= ?1 ORDER BY last_lsn LIMIT 1"); !done.ok())
        return done.error();
    if (auto done =
            prepare(m_stream, "SELECT last_lsn, stream_lsn, count, checksum, bytes FROM chunks WHERE last_lsn >= ?1 ORDER BY last_lsn");
        !done.ok())
        return done.error();
    m_chunk.bind(1, static_cast<std::int64_t>(lsn));
    const auto step = m_chunk.step();
    const bool found = step == Statement::Step::row;
    const auto chunk_lsn = static_cast<std::uint64_t>(found ? m_chunk.number(0) : 0),
               first_lsn = static_cast<std::uint64_t>(found ? m_chunk.number(1) : 0);
    m_chunk.reset();
    if (step == Statement::Step::error) return m_connection->error(Operation::read);
    if (!found) return UnpackedBlocks::Ptr();
    auto stream = read_stream(*m_connection, m_stream, first_lsn);
    if (!stream.ok()) return stream.error();
    const std::uint64_t unread = first_lsn + stream->records.size();
    if (unread <= chunk_lsn || stream->records.size() == 0)
        return damaged({std::min(unread, lsn), std::max(stream->last_lsn, chunk_lsn)},
                       base::data_loss(stream->damage.empty() ? msg("a record is missing") : stream->damage));
    auto block = std::make_shared<UnpackedBlocks::Block>(UnpackedBlocks::Block{first_lsn, unread - 1, std::move(stream->records)});
    m_connection->unpacked().keep(block);
    return block;
}

base::Result<UnpackedBlocks::Ptr> RecordReader::block_from(std::uint64_t lsn) {
    if (auto known = m_connection->unpacked().of(lsn)) return known;
    if (!m_block.is_prepared()) {
        const auto there = has_table(*m_connection, "blocks");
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
    if (!records.ok()) return damaged({block->first_lsn, block->last_lsn}, records.error());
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
    const auto chunked = first_chunked();
    if (!chunked.ok()) return chunked.error();
    if (lsn < *chunked && !m_connection->unpacked().of(lsn)) {
        constexpr const char* one = "SELECT lsn, kind, xid, event, checksum FROM records WHERE lsn = ?1";
        if (auto prepared = prepare(m_one, one); !prepared.ok()) return prepared.error();
        m_one.bind(1, static_cast<std::int64_t>(lsn));
        const auto step = m_one.step();
        if (step == Statement::Step::row) copy(record_of_row(m_one));
        m_one.reset();
        if (step == Statement::Step::error) return m_connection->error(Operation::read);
        if (step == Statement::Step::row) return true;
    }
    const auto block = lsn < *chunked ? block_from(lsn) : stream_from(lsn);
    if (!block.ok()) return block.error();
    if (!*block || lsn < (*block)->first_lsn) return false;
    StoredRecord found;
    const auto there = (*block)->records.find(lsn, found);
    if (!there.ok()) return damaged({(*block)->first_lsn, (*block)->last_lsn}, there.error());
    if (*there) copy(found);
    return *there;
}

base::Result<events::Event> RecordReader::event_at(std::uint64_t lsn) {
    StoredRecord record;
    const auto there = at(lsn, record);
    if (!there.ok()) return there.error();
    if (!*there) return base::data_loss(msg("record %1 of %2 cannot be read", lsn, m_connection->path()));
    auto event = wire::decode_event(record.event, wire::Origin::own);
    if (!event.ok() || !event->record() || record_checksum(lsn, record.event) != record.checksum)
        return base::data_loss(msg("record %1 of %2 is damaged", lsn, m_connection->path()));
    return event;
}

base::Result<> RecordReader::each(std::uint64_t from_lsn, const Take& take) {
    m_lost = {};
    const auto chunked = first_chunked();
    if (!chunked.ok()) return chunked.error();
    bool wanted = true;
    if (from_lsn < *chunked)
        if (auto read = each_older(from_lsn, [&](const StoredRecord& record) { return wanted = take(record); }); !read.ok()) return read;
    for (std::uint64_t next = std::max(from_lsn, *chunked); wanted && m_first_chunked != 0;) {
        const auto stream = stream_from(next);
        if (!stream.ok()) return stream.error();
        if (!*stream) break;
        const UnpackedRecords& records = (*stream)->records;
        for (std::size_t i = next - std::min(next, (*stream)->first_lsn); wanted && i < records.size(); ++i) wanted = take(records[i]);
        next = (*stream)->last_lsn + 1;
    }
    return base::Ok{};
}

base::Result<> RecordReader::each_older(std::uint64_t from_lsn, const Take& take) {
    constexpr const char* all = "SELECT lsn, kind, xid, event, checksum FROM records WHERE lsn >= ?1 ORDER BY lsn";
    if (auto prepared = prepare(m_rows, all); !prepared.ok()) return prepared.error();
    for (std::uint64_t next = from_lsn;;) {
        m_rows.bind(1, static_cast<std::int64_t>(next));
        auto step = m_rows.step();
        const auto row =
            step == Statement::Step::row ? static_cast<std::uint64_t>(m_rows.number(0)) : std::numeric_limits<std::uint64_t>::max();
        if (step != Statement::Step::error && row != next) {
            auto block = block_from(next);
            if (block.ok() && *block)
                if (auto done = (*block)->records.all(); !done.ok())
                    block = damaged({(*block)->first_lsn, (*block)->last_lsn}, done.error());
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
    auto chunked = number_in(connection, "chunks", first_in_chunks);
    if (!chunked.ok() || *chunked == 1) return chunked;  // Then damage to the empty older tables does not matter.
    auto first = number_in(connection, "blocks", "SELECT first_lsn FROM blocks ORDER BY last_lsn LIMIT 1");
    if (first.ok() && *first == 0) first = number_in(connection, "records", "SELECT min(lsn) FROM records");
    return first.ok() && *first == 0 ? chunked : first;
}

// Older versions always kept their newest record in `records`.
base::Result<std::uint64_t> last_record(Connection& connection) {
    auto last = number_in(connection, "chunks", "SELECT max(last_lsn) FROM chunks");
    if (!last.ok() || *last != 0) return last;
    const auto older = connection.number("SELECT max(lsn) FROM records");
    if (!older.ok()) return older.error();
    return static_cast<std::uint64_t>(*older);
}

base::Result<std::uint64_t> records_after(Connection& connection, std::uint64_t lsn) {
    const std::string after = std::to_string(lsn), packed = "SELECT sum(min(count, last_lsn - " + after + ")) FROM ",
                      later = " WHERE last_lsn > " + after;
    std::uint64_t sum = 0;
    for (const auto& count :
         {number_in(connection, "records", "SELECT count(*) FROM records WHERE lsn > " + after),
          number_in(connection, "blocks", packed + "blocks" + later), number_in(connection, "chunks", packed + "chunks" + later)}) {
        if (!count.ok()) return count.error();
        sum += *count;
    }
    return sum;
}

}  // namespace indoubt::storage
