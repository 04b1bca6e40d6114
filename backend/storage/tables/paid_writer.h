// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the index of what was paid (engine/ports/paid.h), some milliseconds at a time between the records, so that no commit waits long
// for it. A list is sorted by key, or the table's pages would be written far more often. Internal to storage/; the writer's thread.
#pragma once
#include <deque>

#include "engine/ports/paid.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// As part of schema version 4. paid_unread: records up to `lsn` were written before there was an index, and are still to be read for it;
// up to `searchable` the indexes of that version know which payments bear a text.
extern const char* const paid_tables;
// A statement: all records that are there now are still to be read.
extern const char* const all_unread;

struct PaidJob {
    std::vector<ports::Paid> sorted;
    std::vector<ports::PaidList> lists;  // that it is made of; none: read from old records
    std::uint64_t read_until = 0;        // not 0: the last of those; there is nothing unread any more
};

class PaidWriter {
  public:
    static base::Result<PaidWriter> prepare(Connection& connection);
    void add(PaidJob&& job) { m_jobs.push_back(std::move(job)); }
    bool busy() const { return !m_jobs.empty(); }
    // Inside the caller's transaction. False: the disk failed.
    bool step(Connection& connection);
    // What is whole, once that transaction is committed.
    std::vector<PaidJob> take_done() { return std::exchange(m_done, {}); }

  private:
    Statement m_insert;
    std::deque<PaidJob> m_jobs;
    std::size_t m_next = 0;  // of the first
    std::vector<PaidJob> m_done;
};

}  // namespace indoubt::storage
