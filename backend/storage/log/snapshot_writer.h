// SPDX-License-Identifier: GPL-3.0-or-later
// Encodes and writes a snapshot one part per transaction, so that no commit waits for the whole, and then removes older snapshots.
// Internal to storage/; only the writer thread uses it.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "events/event.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

class SnapshotWriter {
  public:
    base::Result<> prepare(Connection& connection);
    void begin(std::uint64_t lsn, std::vector<events::RecordPtr> records);
    bool writing() const { return m_job.has_value(); }
    bool busy() const { return writing() || m_drop_older; }
    bool step(Connection& connection);                     // Inside the caller's transaction. Returns false if the disk failed.
    std::uint64_t last_lsn() const { return m_last_lsn; }  // Of the last snapshot that this object has completed.

  private:
    struct Job {
        std::uint64_t lsn = 0;
        std::vector<events::RecordPtr> records;
        std::size_t next_record = 0;
        std::string pending;  // Encoded, but not written yet.
        std::int64_t parts = 0, bytes = 0;
        std::uint32_t checksum = 0;
    };
    bool write_part(Job& job);

    Statement m_part, m_done, m_drop_part, m_drop_snapshots;
    std::optional<Job> m_job;
    std::uint64_t m_last_lsn = 0;
    bool m_drop_older = false;
};

}  // namespace indoubt::storage
