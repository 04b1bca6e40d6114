// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/record_stream.h"

#include <zstd.h>

#include "base/check.h"
#include "storage/tables/record_columns.h"
#include "storage/tables/schema.h"

namespace indoubt::storage {

const char* const chunk_table =
    "CREATE TABLE IF NOT EXISTS chunks(last_lsn INTEGER PRIMARY KEY, stream_lsn INTEGER NOT NULL, count INTEGER NOT NULL, "
    "checksum INTEGER NOT NULL, bytes BLOB NOT NULL);";

namespace {

// Both are sizes before compression. SQLite does not split a small row between pages, so larger chunks would leave much of each page empty.
constexpr std::size_t chunk_bytes = 2048, stream_bytes = std::size_t{128} * 1024;

// Appends the chunk's content to `plain`.
bool decompress(ZSTD_DCtx* context, std::string_view chunk, std::string& plain) {
    ZSTD_inBuffer in{chunk.data(), chunk.size(), 0};
    for (;;) {
        const std::size_t used = plain.size();
        plain.resize(std::max(2 * used, 2 * chunk_bytes));
        ZSTD_outBuffer out{plain.data(), plain.size(), used};
        const bool failed = ZSTD_isError(ZSTD_decompressStream(context, &out, &in)) != 0;
        plain.resize(out.pos);
        if (failed || (in.pos == in.size && out.pos < out.size)) return !failed;
    }
}

bool split(std::string_view plain, std::uint64_t count, std::vector<std::string_view>& events) {
    events.clear();
    for (std::uint64_t size = 0; take_varint(plain, size) && size <= plain.size(); plain.remove_prefix(size))
        events.push_back(plain.substr(0, size));
    return plain.empty() && events.size() == count;
}

}  // namespace

base::Result<StreamWriter> StreamWriter::prepare(Connection& connection, std::uint64_t stream_records) {
    StreamWriter writer;
    if (auto done = prepare_all(connection, {{&writer.m_insert, "INSERT INTO chunks VALUES(?1, ?2, ?3, ?4, ?5)"}}); !done)
        return done.error();
    writer.m_stream_records = stream_records;
    writer.m_compressor.reset(ZSTD_createCCtx(), ZSTD_freeCCtx);
    // Small tables stay in the processor's cache, and are cleared quickly for the next stream.
    for (const auto& [parameter, value] :
         {std::pair{ZSTD_c_compressionLevel, -1}, {ZSTD_c_windowLog, 17}, {ZSTD_c_hashLog, 13}, {ZSTD_c_minMatch, 5}})
        ZSTD_CCtx_setParameter(writer.m_compressor.get(), parameter, value);
    return writer;
}

bool StreamWriter::add(std::uint64_t lsn, std::string_view event) {
    if (m_stream_lsn == 0 || lsn - m_stream_lsn >= m_stream_records || m_stream_bytes >= stream_bytes) {
        if (!flush()) return false;
        ZSTD_CCtx_reset(m_compressor.get(), ZSTD_reset_session_only);
        m_stream_lsn = lsn;
        m_stream_bytes = 0;
    }
    put_varint(m_pending, event.size());
    m_pending += event;
    m_stream_bytes += event.size();
    m_last_lsn = lsn;
    ++m_pending_records;
    return m_pending.size() < chunk_bytes || flush();
}

bool StreamWriter::flush() {
    if (m_pending_records == 0) return true;
    m_chunk.resize(ZSTD_compressBound(m_pending.size()));
    ZSTD_inBuffer in{m_pending.data(), m_pending.size(), 0};
    ZSTD_outBuffer out{m_chunk.data(), m_chunk.size(), 0};
    INDOUBT_CHECK(ZSTD_compressStream2(m_compressor.get(), &out, &in, ZSTD_e_flush) == 0, "a chunk fits into the bound of its size");
    m_chunk.resize(out.pos);
    m_pending.clear();
    m_insert.bind(1, static_cast<std::int64_t>(m_last_lsn));
    m_insert.bind(2, static_cast<std::int64_t>(m_stream_lsn));
    m_insert.bind(3, static_cast<std::int64_t>(std::exchange(m_pending_records, 0)));
    m_insert.bind(4, std::int64_t{record_checksum(m_last_lsn, m_chunk)});
    m_insert.bind(5, m_chunk);
    return m_insert.run();
}

base::Result<ReadStream> read_stream(Connection& connection, Statement& rows, std::uint64_t stream_lsn) {
    thread_local const std::unique_ptr<ZSTD_DCtx, std::size_t (*)(ZSTD_DCtx*)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
    ZSTD_DCtx_reset(context.get(), ZSTD_reset_session_only);
    ReadStream stream;
    std::string plain;
    std::vector<std::string_view> events;
    rows.bind(1, static_cast<std::int64_t>(stream_lsn));
    auto step = rows.step();
    for (; step == Statement::Step::row && static_cast<std::uint64_t>(rows.number(1)) == stream_lsn; step = rows.step()) {
        stream.last_lsn = static_cast<std::uint64_t>(rows.number(0));
        if (!stream.damage.empty()) continue;
        const auto count = static_cast<std::uint64_t>(rows.number(2));
        std::uint64_t lsn = stream_lsn + stream.records.size();
        plain.clear();
        if (stream.last_lsn + 1 - count != lsn)
            stream.damage = msg("a record is missing");
        else if (record_checksum(stream.last_lsn, rows.bytes(4)) != rows.number(3))
            stream.damage = msg("the checksum of their block is wrong");
        else if (!decompress(context.get(), rows.bytes(4), plain) || !split(plain, count, events))
            stream.damage = msg("an event is missing");
        else
            for (const std::string_view event : events) stream.records.add(lsn++, event);
    }
    const base::Result<> read = step == Statement::Step::error ? base::Result<>(connection.error(Operation::read)) : base::Ok{};
    rows.reset();
    // The chunks before a damaged page stay readable.
    if (!read && stream.records.size() == 0) return read.error();
    return stream;
}

}  // namespace indoubt::storage
