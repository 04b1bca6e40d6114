// SPDX-License-Identifier: GPL-3.0-or-later
// Moves old records into blocks, where they take about an eighth of the space. One transaction writes a block and removes its records from
// the table, so each record is always in exactly one place. A block is written only after unpacking it has reproduced every byte. The
// newest record always stays in the table, where it marks the end of the log. Internal to storage/; only the writer thread uses it.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

extern const char* const block_tables;  // as part of schema version 5

class Packing {
  public:
    // `records` is the number of records per block. A block of long records has fewer.
    static base::Result<Packing> prepare(Connection& connection, std::size_t records);
    std::uint64_t packed_lsn() const { return m_packed; }  // the records up to and including this one are in blocks
    std::size_t block_records() const { return m_records; }

    // Reads and packs the next block, of records up to `until`, outside a transaction. False: they cannot be read.
    bool make(std::uint64_t until);
    // Replaces the records with the block, inside the caller's transaction. If it returns false, the connection has the error.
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
