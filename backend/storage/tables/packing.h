// SPDX-License-Identifier: GPL-3.0-or-later
// Moves old records into blocks, where they take about an eighth of the room. A block is written and its records leave the table in one
// transaction, so each is in one place at any time; and only if the block was unpacked again and gave every byte back. The newest record
// always stays in the table: that is how far the log goes. Internal to storage/; the writer's thread.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

extern const char* const block_tables;  // as part of schema version 5

class Packing {
  public:
    // `records`: so many make a block, or fewer, if they are long.
    static base::Result<Packing> prepare(Connection& connection, std::size_t records);
    std::uint64_t packed_lsn() const { return m_packed; }  // older ones lie in blocks, and this one
    std::size_t block_records() const { return m_records; }

    // Reads and packs the next block, of records up to `until`, outside a transaction. False: they cannot be read.
    bool make(std::uint64_t until);
    // Puts it in their place, inside the caller's transaction. False: the database says why.
    bool put();
    void committed() { m_packed = m_last; }

  private:
    Statement m_select, m_insert, m_remove;
    std::size_t m_records = 0;
    std::uint64_t m_packed = 0, m_first = 0, m_last = 0;
    std::int64_t m_count = 0;
    std::string m_block;
};

}  // namespace indoubt::storage
