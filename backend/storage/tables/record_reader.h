// SPDX-License-Identifier: GPL-3.0-or-later
// The records of a log, wherever they lie: the newer ones in the table `records`, the older ones packed in `blocks` (packing.h). A record
// moves from one to the other in one transaction and never back, so the table is asked first. Everybody who wants a record asks here.
// One thread, with the connection it is given. Internal to storage/.
#pragma once
#include <functional>
#include <memory>

#include "storage/tables/record_block.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// The blocks that a connection has unpacked last: the next record of a payment is likely to lie in one of them.
class UnpackedBlocks {
  public:
    struct Block {
        std::uint64_t first_lsn = 0, last_lsn = 0;
        UnpackedRecords records;
    };
    using Ptr = std::shared_ptr<Block>;
    Ptr of(std::uint64_t lsn) const;  // null: none of these
    void keep(Ptr block);

  private:
    std::vector<Ptr> m_blocks;  // the newest last
};

class RecordReader {
  public:
    using Take = std::function<bool(const StoredRecord&)>;  // false: no more
    struct Range {
        std::uint64_t first_lsn = 0, last_lsn = 0;
    };

    RecordReader() = default;
    explicit RecordReader(Connection& connection) : m_connection(&connection) {}

    // The record of this place; `record` holds until the next call. False: there is none. Nothing of it is judged but its block.
    base::Result<bool> at(std::uint64_t lsn, StoredRecord& record);
    // From there on, in order. Records that are missing are passed over without a word: whoever counts them sees it.
    base::Result<> each(std::uint64_t from_lsn, const Take& take);
    // What the block holds whose damage was the last error; 0: it was another.
    Range lost() const { return m_lost; }

  private:
    // That has it, or else the next one; null: there is none.
    base::Result<UnpackedBlocks::Ptr> block_from(std::uint64_t lsn);
    base::Error damaged(const UnpackedBlocks::Block& block, const base::Error& why);
    base::Result<> prepare(Statement& statement, const char* sql);

    Connection* m_connection = nullptr;
    Statement m_one, m_rows, m_block;
    bool m_looked = false;  // whether there is a table of blocks
    std::string m_bytes;    // of the record that was asked for last
    Range m_lost;
};

base::Result<std::uint64_t> first_record(Connection& connection);                      // 0: there is none
base::Result<std::uint64_t> records_after(Connection& connection, std::uint64_t lsn);  // so many

}  // namespace indoubt::storage
