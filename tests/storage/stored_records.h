// SPDX-License-Identifier: GPL-3.0-or-later
// Rewrites and damages the records of a closed log.
#pragma once
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "storage/tables/index_file.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/record_stream.h"

namespace indoubt::tests {

// Writes the log again as streams of one chunk with at most that many records, so that SQL on `chunks` can reach a chosen record.
inline bool rewrite_records(const std::string& file, std::uint64_t stream_records = 1) {
    auto log = storage::Connection::open(file, storage::Connection::Mode::existing, nullptr);
    std::vector<std::string> events;
    const auto keep = [&](const storage::StoredRecord& record) { return events.emplace_back(record.event), true; };
    if (!log || !storage::RecordReader(*log).each(1, keep)) return false;
    auto writer = storage::StreamWriter::prepare(*log, stream_records);
    bool good = writer && log->execute("BEGIN; DELETE FROM records; DELETE FROM blocks; DELETE FROM chunks");
    for (std::size_t i = 0; good && i < events.size(); ++i) good = writer->add(i + 1, events[i]);
    return good && writer->flush() && log->execute("COMMIT");
}

// Makes this record unreadable, and no other.
inline bool damage_record(const std::string& file, std::uint64_t lsn) {
    if (lsn == 0 || !rewrite_records(file)) return false;
    auto log = storage::Connection::open(file, storage::Connection::Mode::existing, nullptr);
    return log && log->execute(("UPDATE chunks SET bytes = x'00' WHERE last_lsn = " + std::to_string(lsn)).c_str());
}

// The LSNs of the records that satisfy the condition.
inline std::vector<std::uint64_t> find_records(const std::string& file, const std::function<bool(const events::Event&)>& fits) {
    auto log = storage::Connection::open(file, storage::Connection::Mode::existing, nullptr).value();
    storage::RecordReader records(log);
    std::vector<std::uint64_t> found;
    for (std::uint64_t lsn = 1, last = storage::last_record(log).value(); lsn <= last; ++lsn)
        if (fits(records.event_at(lsn).value())) found.push_back(lsn);
    return found;
}

inline bool remove_index(const std::string& file) {
    const std::string index = storage::IndexFile::path_for(file);
    for (const char* suffix : {"-wal", "-shm"}) std::filesystem::remove(index + suffix);
    return std::filesystem::remove(index);
}

}  // namespace indoubt::tests
