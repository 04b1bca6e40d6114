// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the index of committed payments (engine/ports/paid.h) between records, a few milliseconds at a time, so that no commit waits long.
// Entries are sorted by key, which greatly reduces page writes. Internal to storage/; only the writer thread uses it.
#pragma once
#include <deque>

#include "engine/ports/paid.h"
#include "storage/tables/paid_table.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

struct PaidJob {
    std::vector<ports::Paid> sorted;
    std::vector<ports::PaidList> lists;  // its sources; empty if it was read from old records
    std::uint64_t read_until = 0;        // if not 0, the last old record; none is left unread
    bool clears = false;                 // the table is damaged; the writer empties it, and sets `read_until` to the last record
};

class PaidWriter {
  public:
    static base::Result<PaidWriter> prepare(Connection& connection);
    void add(PaidJob&& job) { m_jobs.push_back(std::move(job)); }
    bool busy() const { return !m_jobs.empty(); }
    // Inside the caller's transaction. False: the disk failed.
    bool step(Connection& connection);
    // The jobs that are complete once that transaction is committed.
    std::vector<PaidJob> take_done() { return std::exchange(m_done, {}); }

  private:
    PaidInserter m_inserter;
    std::deque<PaidJob> m_jobs;
    std::size_t m_next = 0;  // the next entry of the first job
    std::vector<PaidJob> m_done;
};

}  // namespace indoubt::storage
