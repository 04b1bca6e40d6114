// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the blocks in which schema versions 5 to 7 stored older records: by column, with numbers as deltas, and compressed with zstd.
// Pure functions; any thread. Internal to storage/.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "storage/tables/log_reader.h"

namespace indoubt::storage {

// Reassembles only the requested record and skips those before it, because reassembly is the slowest part of unpacking.
class UnpackedRecords {
  public:
    UnpackedRecords();
    UnpackedRecords(UnpackedRecords&&) noexcept;
    UnpackedRecords& operator=(UnpackedRecords&&) noexcept;
    ~UnpackedRecords();
    // Unpacks all records at once, or none yet. These functions and those below fail with DATA_LOSS if the bytes are damaged.
    static base::Result<UnpackedRecords> of(std::string_view packed);
    static base::Result<UnpackedRecords> none_yet(std::string_view packed);
    // Finds the record with this LSN, and returns false if there is none. Ask in ascending order: going back to a skipped record unpacks
    // the block again from its start, and then skips nothing. `record` is valid until this object is destroyed, is moved or unpacks more.
    base::Result<bool> find(std::uint64_t lsn, StoredRecord& record);
    base::Result<> all();
    void add(std::uint64_t lsn, std::string_view event);  // to an empty object, for the records of a stream (record_stream.h)

    bool holds_none() const { return m_places.empty() && !m_rest; }
    std::size_t size() const { return m_places.size(); }  // after all()
    StoredRecord operator[](std::size_t i) const;         // after all(); valid as long as a result of find()

  private:
    struct Place {
        std::uint64_t lsn = 0;
        std::int64_t kind = 0;
        std::uint32_t checksum = 0;
        std::size_t begin = 0, xid = 0, event = 0;  // the offset in m_bytes, and the two sizes
    };
    struct Rest;
    base::Result<> next(std::uint64_t wanted);
    void begin_anew();
    std::vector<Place> m_places;  // of the reassembled records, in order
    std::string m_bytes;
    std::unique_ptr<Rest> m_rest;  // null: nothing is left, and nothing was skipped
};

}  // namespace indoubt::storage
