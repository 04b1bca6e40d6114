// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/examine.h"

#include <sys/stat.h>

#include <cstring>
#include <filesystem>
#include <fstream>

#include "base/text.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/recovery.h"
#include "storage/tables/schema.h"

namespace indoubt::storage {

namespace {

bool holds_something(const std::string& path) {
    struct stat status {};
    return ::stat(path.c_str(), &status) == 0 && status.st_size > 0;
}

base::Error strangers(const std::string& path, const Text& why) {
    return base::data_loss(msg("the database %1 and its write-ahead log %1-wal do not match: %2; %3", path, why, put_back(path)));
}

std::int64_t size_of(const std::string& path) {
    struct stat status {};
    return ::stat(path.c_str(), &status) == 0 ? static_cast<std::int64_t>(status.st_size) : 0;
}

// After the current frames, the file may have stale ones from before its last restart. They have another salt, and are never read.
std::int64_t frames_of(const std::string& path, std::int64_t page) {
    constexpr std::size_t header = 32, frame_header = 24, salt = 8;
    constexpr std::streamoff salt_in_header = 16, salt_in_frame = 8;
    std::ifstream log(path + "-wal", std::ios::binary);
    char wanted[salt] = {}, found[salt] = {};
    if (!log.seekg(salt_in_header).read(wanted, salt)) return 0;
    const auto size = static_cast<std::streamoff>(frame_header) + page;
    for (std::int64_t frames = 0;; ++frames)
        if (!log.seekg(static_cast<std::streamoff>(header) + frames * size + salt_in_frame).read(found, salt) ||
            std::memcmp(found, wanted, salt) != 0)
            return frames;
}

// Every page that the log refers to must be in the database or in a frame of its write-ahead log. SQLite checks that only at a checkpoint.
base::Result<> check_pages(const std::string& path, Connection& together) {
    const auto pages = together.number("PRAGMA page_count"), page = together.number("PRAGMA page_size");
    if (!pages.ok() || !page.ok() || *page <= 0) return base::Ok{};
    const std::int64_t there = size_of(path) / *page, frames = frames_of(path, *page);
    if (*pages <= there + frames) return base::Ok{};
    return strangers(path, msg("%1 pages are missing from the database, but the write-ahead log has at most %2", *pages - there, frames));
}

// The records in the database alone must be a prefix of those that it has with its own write-ahead log, which adds records without a gap. A
// power failure during a checkpoint leaves a database that is unreadable alone; then only the records themselves can be checked.
base::Result<> check_pair(const std::string& path, Connection& together) {
    if (auto complete = check_pages(path, together); !complete.ok()) return complete;
    auto alone = Connection::open(path, Connection::Mode::alone, nullptr);
    if (!alone.ok()) return base::Ok{};
    const auto before = last_record(*alone);
    if (!before.ok()) return base::Ok{};
    const auto after = last_record(together);
    if (!after.ok()) return strangers(path, msg("no records are readable with the write-ahead log, and %1 without it", *before));
    if (*before > *after) {
        const auto newest = read_records(*alone, *before, 1);
        if (!newest.ok() || newest->empty()) return base::Ok{};
        return strangers(path, msg("applying it would revert the database from record %1 to record %2", *before, *after));
    }
    const auto added = records_after(together, *before);
    if (!added.ok()) return strangers(path, msg("the database %1 has a malformed page", path));
    if (*added == *after - *before) return base::Ok{};
    return strangers(
        path, msg("records are missing between the end of the database (record %1) and the end of the write-ahead log (record %2)", *before,
                  *after));
}

// The records can be intact while other pages are from a different time. SQLite detects that at a checkpoint, which changes the files, so
// it is tried on copies first. If the file beside the log knows the database, they most likely belong together, and only a small database
// is worth checking: that file may have been restored too.
constexpr std::int64_t small_enough_to_try = 64 << 20;
base::Result<> fold(const std::string& path) {
    auto log = Connection::open(path, Connection::Mode::existing, nullptr);
    if (!log.ok()) return log.error();
    auto schema = prepare_schema(*log);
    if (!schema.ok()) return schema.error();
    for (const char* step :
         {"PRAGMA wal_checkpoint(RESTART)", "SELECT count(*) FROM records", "SELECT count(*) FROM blocks", "SELECT count(*) FROM chunks"})
        if (auto done = log->number(step); !done.ok()) return done.error();
    log->close(false);
    return base::Ok{};
}
base::Result<> check_folding(const std::string& path, bool remembered, const std::string& trial) {
    namespace fs = std::filesystem;
    if (trial.empty()) return base::Ok{};
    const auto remove_trial = [&trial] {
        std::error_code ignored;
        for (const char* end : {"", "-wal", "-shm"}) fs::remove(trial + end, ignored);
    };
    remove_trial();
    std::error_code error;
    if (fs::copy_file(path, trial, error)) fs::copy_file(path + "-wal", trial + "-wal", error);
    base::Result<> folded = error ? base::Result<>(base::unavailable(base::verbatim(error.message()))) : fold(trial);
    remove_trial();
    if (folded.ok()) return folded;
    if (folded.error().code == base::ErrorCode::data_loss) return strangers(path, msg("its pages do not match those of the database"));
    if (remembered) return base::Ok{};  // an error such as a full disk says nothing about these files
    return base::unavailable(msg("cannot check on a copy whether %1 matches its write-ahead log: %2", path, folded.error().message));
}

}  // namespace

Text put_back(const std::string& path) {
    const std::string name = std::filesystem::path(path).filename().string();
    return msg("nothing was changed. %1, %1-wal and %1.lock belong together, so if you replace them, take all from a single copy", name);
}

Text what_is_lost(const std::string& path, bool was_made) {
    if (!was_made) return {};
    struct stat status {};
    const bool there = ::stat(path.c_str(), &status) == 0;
    if (!there) return msg("the database %1 is missing, but this node has written records", path);
    return status.st_size > 0 ? Text() : msg("the database %1 is empty, but this node has written records", path);
}

Text what_is_older(const std::string& path, std::uint64_t last, std::uint64_t durable) {
    if (last >= durable) return {};
    return msg(
        "the database %1 ends at record %2, but record %3 was durable: its write-ahead log %1-wal was removed, truncated or damaged, or an "
        "old copy was restored",
        path, last, durable);
}

Text what_is_copied(const std::string& path, std::uint64_t last, std::uint64_t durable) {
    if (last >= durable) return {};
    return msg(
        "the files of %1 were copied while the node was writing them: the log ends at record %2, but record %3 was written before the copy "
        "finished. The logs in such a copy are inconsistent: a payment can be booked at one node and unknown at another. Use `indoubtctl "
        "backup` for consistent copies",
        path, last, durable);
}

base::Result<Examined> examine(const std::string& path, bool remembered, const std::string& trial) {
    Examined found;
    const bool logged = found.logged = holds_something(path + "-wal");
    if (!holds_something(path)) {
        if (!logged) return found;
        return base::data_loss(
            msg("the database %1 is missing or empty, but its write-ahead log %1-wal contains records; %2", path, put_back(path)));
    }
    if (holds_something(path + "-journal")) return found;  // the node stopped while creating it; SQLite rolls that back
    auto connection = Connection::open(path, Connection::Mode::untouched, nullptr);
    if (!connection.ok()) return connection.error();
    const auto version = connection->number("PRAGMA user_version");
    if (!version.ok()) return version.error();
    if (*version == 0) return found;  // new, from another program, or without checksums; the schema setup distinguishes these
    if (auto known = check_schema(*connection); !known.ok()) return known.error();
    if (logged)
        if (auto fits = check_pair(path, *connection); !fits.ok()) return fits.error();
    auto recovered = recover(*connection, found.remarks);
    if (!recovered.ok()) return recovered.error();
    if (logged && (!remembered || size_of(path) + size_of(path + "-wal") <= small_enough_to_try))
        if (auto whole = check_folding(path, remembered, trial); !whole.ok()) return whole.error();
    found.recovered = std::move(*recovered);
    found.read = true;
    return found;
}

}  // namespace indoubt::storage
