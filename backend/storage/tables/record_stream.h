// SPDX-License-Identifier: GPL-3.0-or-later
// The form in which records are stored: zstd streams of a few hundred records, each written in chunks. A group commit flushes the stream
// and inserts what came out, so a record is written once, and is compressed against those before it even if it is alone in its group.
//
// A row of the table `chunks` has the LSN of its last record, the LSN at which its stream begins, its number of records, a checksum, and
// the compressed bytes. Each record is a varint length and an encoded event. A damaged chunk makes the rest of its stream unreadable.
// Internal to storage/; one thread for each object.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "storage/tables/record_block.h"
#include "storage/tables/sqlite.h"

struct ZSTD_CCtx_s;

namespace indoubt::storage {

extern const char* const chunk_table;  // as part of schema version 8

// Its calls run inside the caller's transaction. If one returns false, the connection has the error, and the writer must not be used again.
class StreamWriter {
  public:
    static base::Result<StreamWriter> prepare(Connection& connection, std::uint64_t stream_records);
    bool add(std::uint64_t lsn, std::string_view event);  // The LSNs are consecutive.
    bool flush();                                         // Inserts the records that add() still holds.

  private:
    std::shared_ptr<ZSTD_CCtx_s> m_compressor;
    Statement m_insert;
    std::string m_pending, m_chunk;
    std::uint64_t m_stream_records = 0, m_stream_lsn = 0, m_last_lsn = 0, m_pending_records = 0;
    std::size_t m_stream_bytes = 0;
};

struct ReadStream {
    UnpackedRecords records;     // from the beginning of the stream up to its end, or up to a damaged chunk
    std::uint64_t last_lsn = 0;  // of the stream
    Text damage;                 // why the records after `records` cannot be read; empty if there are none
};
// `rows` selects last_lsn, stream_lsn, count, checksum and bytes, in order, from the LSN in its one parameter on.
base::Result<ReadStream> read_stream(Connection& connection, Statement& rows, std::uint64_t stream_lsn);

}  // namespace indoubt::storage
