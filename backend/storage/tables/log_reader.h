// SPDX-License-Identifier: GPL-3.0-or-later
// Read-only access to a node's log, to verify it, copy it, or check it before it is opened. No file is changed or created, even if the
// database has a write-ahead log. One thread at a time.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "events/event.h"

namespace indoubt::storage {

// A record before it is decoded. Only schema versions up to 7 store its kind and XID beside the event.
struct StoredRecord {
    static constexpr std::int64_t unknown_kind = -1;
    std::uint64_t lsn = 0;
    std::int64_t kind = 0;
    std::string_view xid, event;  // valid until the next record is read; xid is empty if there is none
    std::uint32_t checksum = 0;
};

struct StoredSnapshot {
    std::uint64_t lsn = 0;  // 0: there is none
    std::vector<events::RecordPtr> records;
    std::string problem;  // why it cannot be read; a start replays the whole log instead
};

class LogReader {
  public:
    enum class Beside : std::uint8_t {
        nobody,   // the caller guarantees that no process has the log open, or opens it meanwhile
        the_node  // the node may run, stop and start meanwhile; records are only appended
    };
    // Errors: NOT_FOUND; PERMISSION_DENIED; FAILED_PRECONDITION if it is not an Indoubt log, is from a newer version, or must be migrated
    // first; DATA_LOSS if it is damaged.
    static base::Result<LogReader> open(const std::string& path, Beside beside);
    LogReader(LogReader&&) noexcept;
    LogReader& operator=(LogReader&&) noexcept;
    ~LogReader();

    const std::string& path() const;
    base::Result<std::uint64_t> last_lsn();  // 0: it is empty
    // Describes what the file beside the log records but the log lacks. Empty if nothing is known to be missing.
    base::Result<std::string> missing();
    // Reads at most `most` records starting at `from`, and fewer only at the end of the log. As at startup, each record's LSN, checksum and
    // content are verified. A DATA_LOSS error names the record.
    base::Result<std::vector<events::Event>> read(std::uint64_t from, std::size_t most);
    // The same without decoding, until `take` returns false. Only the LSN and the checksum are verified.
    base::Result<> each(std::uint64_t from, const std::function<bool(const StoredRecord&)>& take);
    base::Result<StoredSnapshot> snapshot();
    base::Result<bool> has_intact_paid_keys();

  private:
    struct Parts;
    explicit LogReader(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> m_parts;
};

}  // namespace indoubt::storage
