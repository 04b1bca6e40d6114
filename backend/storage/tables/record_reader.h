// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a log's records from the table `chunks` (record_stream.h). A log that began before schema version 8 has its oldest records in
// `blocks` (record_block.h), and the next ones in `records`, one in each row. All reads of records go through this class. One thread, with
// the given connection. Internal to storage/.
#pragma once
#include <functional>
#include <memory>

#include "storage/tables/record_block.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// A cache of the streams and blocks that a connection has unpacked last. The next record of a payment is likely to be in one of them.
class UnpackedBlocks {
  public:
    struct Block {
        std::uint64_t first_lsn = 0, last_lsn = 0;
        UnpackedRecords records;
    };
    using Ptr = std::shared_ptr<Block>;
    Ptr of(std::uint64_t lsn) const;  // null: it is in none of these
    void keep(Ptr block);

  private:
    std::vector<Ptr> m_blocks;  // the newest last
};

class RecordReader {
  public:
    using Take = std::function<bool(const StoredRecord&)>;  // false: stop
    struct Range {
        std::uint64_t first_lsn = 0, last_lsn = 0;
    };

    RecordReader() = default;
    explicit RecordReader(Connection& connection) : m_connection(&connection) {}

    // Reads the record with this LSN, and returns false if there is none. `record` is valid until the next call. Only its block is
    // verified.
    base::Result<bool> at(std::uint64_t lsn, StoredRecord& record);
    base::Result<events::Event> event_at(std::uint64_t lsn);  // verified and decoded; DATA_LOSS if it is missing or damaged
    // Visits the records from that LSN on, in order. Missing records are skipped silently; the caller can detect them by counting.
    base::Result<> each(std::uint64_t from_lsn, const Take& take);
    // The records of the damaged block that caused the last error; 0 if the error had another cause.
    Range lost() const { return m_lost; }

  private:
    // These return the stream or block that contains this LSN, or else the next one. Null if there is none.
    base::Result<UnpackedBlocks::Ptr> stream_from(std::uint64_t lsn);
    base::Result<UnpackedBlocks::Ptr> block_from(std::uint64_t lsn);
    base::Result<std::uint64_t> first_chunked();  // The records from this LSN on are in chunks.
    base::Result<> each_older(std::uint64_t from_lsn, const Take& take);
    base::Error damaged(const Range& records, const base::Error& why);
    base::Result<> prepare(Statement& statement, const char* sql);

    Connection* m_connection = nullptr;
    Statement m_one, m_rows, m_block, m_chunk, m_stream;
    std::uint64_t m_first_chunked = 0;  // 0: there was no chunk yet
    std::string m_bytes;                // of the record that was asked for last
    Range m_lost;
};

base::Result<std::uint64_t> first_record(Connection& connection);                      // 0: there is none
base::Result<std::uint64_t> last_record(Connection& connection);                       // 0: there is none
base::Result<std::uint64_t> records_after(Connection& connection, std::uint64_t lsn);  // their number

}  // namespace indoubt::storage
