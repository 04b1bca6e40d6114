// SPDX-License-Identifier: GPL-3.0-or-later
// Many records as a few bytes. Those of one node resemble each other, so each field stands beside the same field of the others, numbers as
// steps from the one before, and zstd does the rest. Every record comes back byte for byte, whatever it holds. Pure functions: any thread.
// Internal to storage/.
#pragma once
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "storage/tables/log_reader.h"

namespace indoubt::storage {

std::string pack_records(std::span<const StoredRecord> records);

// Whoever wants one record gets that one: to put records together takes longer than all else, so those before it are passed over.
class UnpackedRecords {
  public:
    UnpackedRecords();
    UnpackedRecords(UnpackedRecords&&) noexcept;
    UnpackedRecords& operator=(UnpackedRecords&&) noexcept;
    ~UnpackedRecords();
    // All of them, or none yet. Errors, here and below: DATA_LOSS: these are not the bytes that pack_records made.
    static base::Result<UnpackedRecords> of(std::string_view packed);
    static base::Result<UnpackedRecords> none_yet(std::string_view packed);
    // The record of this place; false: there is none. Ask in ascending order: going back to a skipped record unpacks the block again from
    // its start, and then skips nothing. `record` is valid as long as this lives, is not moved and unpacks no more.
    base::Result<bool> find(std::uint64_t lsn, StoredRecord& record);
    base::Result<> all();

    bool holds_none() const { return m_places.empty() && !m_rest; }
    std::size_t size() const { return m_places.size(); }  // after all()
    StoredRecord operator[](std::size_t i) const;         // likewise; valid like that of find()

  private:
    struct Place {
        std::uint64_t lsn = 0;
        std::int64_t kind = 0;
        std::uint32_t checksum = 0;
        std::size_t begin = 0, xid = 0, event = 0;  // in m_bytes, and the sizes there
    };
    struct Rest;
    base::Result<> next(std::uint64_t wanted);
    void begin_anew();
    std::vector<Place> m_places;  // of those that were put together, in their order
    std::string m_bytes;
    std::unique_ptr<Rest> m_rest;  // null: nothing is left, and nothing was passed over
};

}  // namespace indoubt::storage
