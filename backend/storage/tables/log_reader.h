// SPDX-License-Identifier: GPL-3.0-or-later
// A node's log for whoever only looks: to verify it, to copy it, or to judge it before it is opened. Not a byte of its files changes and
// none is added, also where a write-ahead log lies beside the database. One thread at a time.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "events/event.h"

namespace indoubt::storage {

// As it lies in the table.
struct StoredRecord {
    std::uint64_t lsn = 0;
    std::int64_t kind = 0;
    std::string_view xid, event;  // xid: empty where it has none; both until the next one is read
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
        nobody,   // no process has the log open, and none opens it meanwhile: whoever asks has made sure of that
        the_node  // it may run, stop and start meanwhile: records are only ever added
    };
    // Errors: NOT_FOUND; PERMISSION_DENIED; FAILED_PRECONDITION: no log of ours, of a newer version, or of one that has to be migrated
    // first; DATA_LOSS: damaged.
    static base::Result<LogReader> open(const std::string& path, Beside beside);
    LogReader(LogReader&&) noexcept;
    LogReader& operator=(LogReader&&) noexcept;
    ~LogReader();

    const std::string& path() const;
    base::Result<std::uint64_t> last_lsn();  // 0: it is empty
    // What the file beside the log remembers and the log does not show, in words; empty: nothing is missing that it knows of.
    base::Result<std::string> missing();
    // Records from `from` on, at most `most` of them, each checked as at a start: its place, its checksum, its content. Fewer: these were
    // all. Errors: DATA_LOSS names the record.
    base::Result<std::vector<events::Event>> read(std::uint64_t from, std::size_t most);
    // The same without decoding them, until `take` says false; checked are place and checksum.
    base::Result<> each(std::uint64_t from, const std::function<bool(const StoredRecord&)>& take);
    base::Result<StoredSnapshot> snapshot();

  private:
    struct Parts;
    explicit LogReader(std::unique_ptr<Parts> parts);
    std::unique_ptr<Parts> m_parts;
};

}  // namespace indoubt::storage
