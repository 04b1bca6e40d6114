// SPDX-License-Identifier: GPL-3.0-or-later
// Writes a snapshot one part per transaction, so that no commit waits for the whole, and then removes older snapshots. Internal to
// storage/; only the writer thread uses it.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/ports/ports.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// One RecordBatch, cut into parts.
struct EncodedSnapshot {
    std::uint64_t lsn = 0;
    std::vector<std::string> parts;
    std::int64_t bytes = 0;
    std::uint32_t checksum = 0;
};
EncodedSnapshot encode_snapshot(std::uint64_t lsn, const ports::Snapshot& snapshot);  // Any thread.

class SnapshotWriter {
  public:
    base::Result<> prepare(Connection& connection);
    void begin(EncodedSnapshot snapshot);
    bool writing() const { return m_snapshot.has_value(); }
    bool busy() const { return writing() || m_drop_older; }
    bool step(Connection& connection);                     // Inside the caller's transaction. Returns false if the disk failed.
    std::uint64_t last_lsn() const { return m_last_lsn; }  // Of the last snapshot that this object has completed.

  private:
    bool write_part(const EncodedSnapshot& snapshot);

    Statement m_part, m_done, m_drop_part, m_drop_snapshots;
    std::optional<EncodedSnapshot> m_snapshot;
    std::size_t m_next_part = 0;
    std::uint64_t m_last_lsn = 0;
    bool m_drop_older = false;
};

}  // namespace indoubt::storage
